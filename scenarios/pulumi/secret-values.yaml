description: >-
  Secrets in values, keys, documents, outputs and messages, of which the provider reads some back without their mark.
  Each resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
steps:
  - edit: lab/Pulumi.dev.yaml
    old: "==\n"
    new: |
      ==
      config:
        lab:database:
          users:
            - secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        lab:rotated:
          secure: v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs
        lab:region: not-a-secret
  - write: lab/__main__.py
    text: |
      import base64
      import json

      import pulumi
      from shelf import EDITED, change, crate, item

      secret = pulumi.Output.secret
      password = pulumi.Config().require_object("database")["users"][0]
      rotated = pulumi.Config().require("rotated")
      encoded = base64.b64encode(rotated.encode()).decode()
      in_state = "CANARY-credentials-in-state"
      age = change("old", "new")

      item("secret-map", labels=secret({f"CANARY-credentials-{age}-key": "1"}))
      item("secret-beside-plain", labels={"plain": age, "key": secret(f"CANARY-credentials-{age}")}, tags=[age, secret(age * 3)])
      item("secret-within-secret", labels=secret({"inner": secret(f"CANARY-credentials-{age}-inner")}))
      item("secret-added", labels=change({"a": "1"}, {"a": "1", "key": secret("CANARY-credentials-added")}))
      item("no-longer-secret", text=change(secret("CANARY-credentials-was"), "CANARY-credentials-was-too"))
      item("config-secret-in-text", text=f"{age} {rotated}")
      item("config-secret-encoded", text=f"{age} {encoded}")
      item("config-secret-as-key", labels=change({"a": "1"}, {"a": "1", encoded: "1"}))
      item("becomes-secret", text=change("CANARY-marked-later", secret("CANARY-marked-later")), token=secret(in_state))
      item("mark-moves-inward", labels=change(secret({"key": "CANARY-credentials-x"}), {"key": secret("CANARY-credentials-x")}))
      item("output-becomes-secret", change({}, {"additional_secret_outputs": ["text"]}), text="CANARY-output")
      item("read-back-unmarked", text=secret("CANARY-credentials-read-back"))
      crate("unquoted-path", style="unquoted", labels={"a.b": secret({"CANARY-credentials-key": age * 3})})
      crate("unquoted-path-without-secret", style="unquoted", labels={"a.b": age})
      crate("dot-before-bracket", style="dotted", labels={'a."b"': age, "c.d": secret(age * 3)})
      # Pulumi's diff takes these documents apart and cuts long lines, so the whole secret is not there to be masked.
      crate(
          "copies-in-documents",
          json=json.dumps({"user": f"{age}-in-json", "password": in_state}),
          yaml=f"user: {age}-in-yaml\nhosts:\n  - {age}-host\n  - {age}-port\nlogin:\n  password: {in_state}\n  user: {age}-name\n",
          text=f"{age} {'-' * 125} {in_state}",
          public=json.dumps({"user": f"{age}-and-public"}),
      )

      pulumi.export("changedSecret", secret(f"CANARY-credentials-{age}-output"))
      pulumi.export("unchangedSecret", secret("CANARY-credentials-output"))
      if EDITED:
          pulumi.log.warn(f"not-a-secret, {password}, {encoded}, {in_state}, CANARY-credentials-old-inner")
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - diff: recorded
  - outside: [shelf, set, read-back-unmarked-1, '{"text": "CANARY-credentials-by-hand"}']
  - outside: [shelf, set, secret-map-1, '{"labels": {"CANARY-credentials-by-hand-key": "1"}}']
  - drift: recorded
