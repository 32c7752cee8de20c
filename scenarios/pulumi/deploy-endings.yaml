description: Deploys that do not end as planned. Each stack is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import EDITED, STACK, change, item

      text = change("old", "new")
      unsteady = "CANARY-previewed" if pulumi.runtime.is_dry_run() else "CANARY-deployed"

      if STACK == "needless-replacement":
          source = item("source", text=text)
          item("stays", shelf=source.revision.apply(lambda _: "north"))
          item("only-updated", shelf=source.revision.apply(lambda _: "north"), text=text)
          secret = pulumi.Output.secret
          pulumi.export("sameSecretBesideUnknown", {"password": secret("CANARY-credentials-same"), "revision": source.revision})
          pulumi.export("newSecretBesideUnknown", {"password": secret(f"CANARY-credentials-{text}"), "revision": source.revision})
      if STACK == "other-outputs":
          pulumi.log.warn("this warning about an error is no reason for a failure")
          pulumi.log.info("a message", resource=item("goes-out"))
          pulumi.export("value", unsteady)
      if STACK == "other-inputs":
          item("goes-out", text="first", tags=["first"])
          item("violates", text=f"{unsteady}, ~~posing", name=unsteady, tags=[unsteady])
      if STACK == "renamed-and-deleted-first":
          item(text, change({}, {"aliases": [pulumi.Alias("old")]}), slot=text)
      if STACK == "stops-within-replacement":
          item("protected", {"protect": EDITED})
          item("unchanged", token=pulumi.Output.secret("CANARY-credentials-of-another-item"))
          item("updated", text=text)
          refused = {"text": "refused", "name": "CANARY-credentials-of-another-item"}
          item("deleted-first", slot=text, **change({}, refused))
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.needless-replacement.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - outside: [pulumi, stack, init, needless-replacement, --cwd=lab]
  - {write: lab/Pulumi.other-outputs.yaml, text: *salt}
  - outside: [pulumi, stack, init, other-outputs, --cwd=lab]
  - {write: lab/Pulumi.other-inputs.yaml, text: *salt}
  - outside: [pulumi, stack, init, other-inputs, --cwd=lab]
  - {write: lab/Pulumi.renamed-and-deleted-first.yaml, text: *salt}
  - outside: [pulumi, stack, init, renamed-and-deleted-first, --cwd=lab]
  - {write: lab/Pulumi.stops-within-replacement.yaml, text: *salt}
  - outside: [pulumi, stack, init, stops-within-replacement, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=needless-replacement, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=renamed-and-deleted-first, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=stops-within-replacement, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - deploy: recorded
