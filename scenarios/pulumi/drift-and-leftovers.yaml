description: >-
  Drift beside changes of the code and old objects that wait to be deleted, and its repair. Each resource is a case, and
  its name says which.
example: pulumi-cases
repository: octo-org/shop
values: true
steps:
  - write: lab/__main__.py
    text: |
      import os

      import pulumi
      from shelf import change, crate, item

      text = change("old", "new")
      item("leaves-old-objects", shelf=os.environ.get("PLACE", "south"))
      item("drifted", labels={"kept": "1", "removed": "2"})
      item("drifted-and-changed", text=text, name="coded")
      item("drifted-to-the-new-value", text=text)
      item("gone", text="coded")
      item("only-read", {"id": "spare-1"})
      crate("reports-nothing", style="nothing", text="coded")
      item("read-back-unmarked", text=pulumi.Output.secret("CANARY-credentials-coded"))
  - outside: [shelf, set, spare-1, '{"text": "spare"}']
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
    environment: {PLACE: north}
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
    environment: {SHELF_KEEPS: 'true'}
    may_fail: true
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - outside: [shelf, set, leaves-old-objects-1, '{"text": "by hand"}']
  - outside: [shelf, set, drifted-1, '{"labels": {"added": "3", "kept": "1"}}']
  - outside: [shelf, set, drifted-and-changed-1, '{"name": "by hand"}']
  - outside: [shelf, set, drifted-to-the-new-value-1, '{"text": "new"}']
  - outside: [shelf, remove, gone-1]
  - outside: [shelf, set, spare-1, '{"text": "by hand"}']
  - outside: [shelf, set, reports-nothing-1, '{"text": "by hand"}']
  # Two objects of one URN would be refreshed in any order.
  - {deploy: recorded, repair_drift: true, environment: {PULUMI_PARALLEL: '1'}}
