format: 2
scenario: seal-gaps
description: Each stack has exactly one reason for which its approval covers the project's files, or none, and its name says which. The hash changes if that reason is overlooked. The states are written into a backend in the repo.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:aeef745816f463cc1ad16393074fb13fb22793ee7ab8ee7afb9430cb56f39683
scenario_digest: sha256:9d4b00e2f344eb9172fcf82a896475ed
steps:
- preview: none
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/lab/none.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:none::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "id-of-the-explicit-provider", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "inputs": {"zone": "old"}},
        {"urn": "urn:pulumi:none::lab::lab:index:Desk::updated", "type": "lab:index:Desk", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "inputs": {"size": "old"}},
        {"urn": "urn:pulumi:none::lab::shelf:index:Item::protected", "type": "shelf:index:Item", "custom": true, "id": "protected-1", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}
    backend/.pulumi/stacks/lab/secret-in-replacement.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider", "inputs": {"escaped": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}, "merged": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}, "issued": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}}},
        {"urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced", "type": "shelf:index:Item", "custom": true, "id": "replaced-1", "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement", "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"shelf": "north", "token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}, "outputs": {"shelf": "north", "token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}}
      ]}}}
    backend/.pulumi/stacks/lab/unexplained-replace.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered", "type": "shelf:index:Item", "custom": true, "id": "triggered-1", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "replacementTrigger": "1", "retainOnDelete": true, "initErrors": ["timed out"]},
        {"urn": "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained", "type": "lab:index:Desk", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "deletedWith": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered", "retainOnDelete": true},
        {"urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover", "type": "shelf:index:Item", "custom": true, "id": "dropped-leftover-1", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "delete": true}
      ]}}}
    backend/.pulumi/stacks/lab/unexplained-update.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready", "type": "shelf:index:Item", "custom": true, "id": "not-ready-1", "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update", "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "initErrors": ["timed out"]}
      ]}}}
    backend/.pulumi/stacks/lab/unknown-beside-the-row.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source", "type": "shelf:index:Item", "custom": true, "id": "source-1", "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"text": "old"}, "outputs": {"text": "old"}},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged", "type": "shelf:index:Crate", "custom": true, "id": "unchanged-1", "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "dependencies": ["urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"], "propertyDependencies": {"length": ["urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"]}}
      ]}}}
    backend/.pulumi/stacks/outputs/no-plan-and-no-change.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change", "type": "pulumi:pulumi:Stack", "outputs": {"region": "south"}}
      ]}}}
    backend/.pulumi/stacks/outputs/no-plan.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan", "type": "pulumi:pulumi:Stack", "outputs": {"region": "north"}}
      ]}}}
    backend/.pulumi/stacks/outputs/secret-not-in-plan.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan", "type": "pulumi:pulumi:Stack", "outputs": {"region": "north", "_token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}}
      ]}}}
    backend/.pulumi/stacks/outputs/upstream.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:upstream::outputs::pulumi:pulumi:Stack::outputs-upstream", "type": "pulumi:pulumi:Stack", "outputs": {"unset": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "null"}, "password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-upstream\""}}}
      ]}}}
    backend/.pulumi/stacks/plugged/none.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none", "type": "pulumi:pulumi:Stack"}
      ]}}}
    backend/.pulumi/stacks/shelf/unhashed-asset.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset", "type": "pulumi:pulumi:Stack"}
      ]}}}
    lab/Pulumi.none.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.secret-in-replacement.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        "shelf:\x65scaped": &secret {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}
        <<: {'shelf:merged': *secret, "shelf:\x69ssued": *secret, "desk:\x6bept": *secret}
    lab/Pulumi.unexplained-replace.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.unexplained-update.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.unknown-beside-the-row.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'pulumi:autonaming': {pattern: '${name}'}}
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import os

      import pulumi
      from shelf import STACK, crate, declare, item

      def component(name, options=None, kind="lab:index:Desk", **inputs):
          return declare(pulumi.ComponentResource, kind, name, options, inputs)

      if STACK == "none":
          # No object is overwritten either, so `autoDeploy` needs no refresh.
          declare(pulumi.ProviderResource, "shelf", "explicit", None, {"zone": "new"})
          desk = component("updated", size="new")
          item("protected", {"protect": True})
          component("reference::hashed-asset", owner=desk, boxes=[pulumi.FileAsset("asset.txt")])
          # Nor does it take a second preview to see that these names are fixed.
          crate("default-web", name="my-default-web", imageId="1a2b3c4")
      if STACK == "unknown-beside-the-row":
          # The provider ignores `length`.
          crate("unchanged", length=item("source", text="new").revision)
          crate("Web-App", name="WEB-app")
      if STACK == "unexplained-update":
          item("not-ready")
      if STACK == "unexplained-replace":
          item("triggered", {"retain_on_delete": True, "replacement_trigger": "2"})
      if STACK == "secret-in-replacement":
          item("replaced", shelf="south", token=pulumi.Output.secret("CANARY-credentials-kept"))
          # The seal covers what is read, without the checkout's path.
          component("component", kind="desk:index:Desk")
          item("read-with-secret", {"id": "spare-1"})
          pulumi.StackReference("without-secrets", "organization/outputs/no-plan")
          pulumi.StackReference("with-null-secret", "organization/outputs/upstream")
          pulumi.export("directory", os.getcwd())
    lab/asset.txt: |-
      x
    lab/shelf.py: |
      """Declares resources one after the other, without dependencies between them."""

      import hashlib
      import os
      from pathlib import Path

      import pulumi

      EDITED = False
      STACK = pulumi.get_stack()

      _declared = []


      def change(old: object, new: object) -> object:
          """Return ``old`` until the scenario has edited this file."""
          return new if EDITED else old


      async def _wait_for(resources: list) -> None:
          for resource in resources:
              await resource.urn.future()


      def declare(base: type, kind: str, name: str, options: dict | None, properties: dict) -> pulumi.Resource:
          """Declare a resource. An input that turns out to be None makes it wait, and is not sent."""
          properties = {**properties, "after": _wait_for(_declared[-1:])}
          _declared.append(base(kind, name, properties, pulumi.ResourceOptions(**options or {})))
          return _declared[-1]


      def item(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
          """Declare an item."""
          return declare(pulumi.CustomResource, "shelf:index:Item", name, options, {"revision": None, **properties})


      def crate(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
          """Declare a crate, which takes any property."""
          return declare(pulumi.CustomResource, "shelf:index:Crate", name, options, properties)


      def random_word() -> str:
          """Return seven hex digits that differ from call to call, also between two runs."""
          calls = Path(os.environ["SHELF_DIR"]).with_name(f"calls-{STACK}")
          with calls.open("a") as stream:
              stream.write(".")
          return hashlib.sha256(calls.read_bytes()).hexdigest()[:7]
    outputs/Pulumi.no-plan-and-no-change.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    outputs/Pulumi.no-plan.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    outputs/Pulumi.secret-not-in-plan.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    outputs/Pulumi.yaml: |
      name: outputs
      runtime: yaml
      outputs: {region: south, _token: {fn::secret: CANARY-credentials-kept}}
    plugged/Pulumi.none.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    plugged/Pulumi.yaml: |-
      {name: plugged, runtime: yaml, plugins: {providers: [{name: unused, path: plugin}]}, outputs: {region: south}}
    plugged/plugin/main.go: |-
      x
    site/Pulumi.unhashed-asset.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {password: {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}}
    site/Pulumi.yaml: |-
      {name: shelf, runtime: yaml, main: program}
    site/program/Main.yaml: |
      resources:
        page:
          type: shelf:Item
          properties:
            text: compared
            box: {fn::assetArchive: {page: {fn::fileAsset: page.html}}}
    site/program/page.html: |-
      x
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: none
        tool: pulumi
        autoDeploy:
        - op: update
      - path: lab
        name: unknown-beside-the-row
        tool: pulumi
      - path: lab
        name: unexplained-update
        tool: pulumi
        autoDeploy:
        - op: update
      - path: lab
        name: unexplained-replace
        tool: pulumi
        autoDeploy:
        - op: update
        protect:
        - '*::deleted-with-*'
      - path: lab
        name: secret-in-replacement
        tool: pulumi
      - path: site
        name: unhashed-asset
        tool: pulumi
      - path: outputs
        name: secret-not-in-plan
        tool: pulumi
      - path: outputs
        name: no-plan
        tool: pulumi
        autoDeploy:
        - op: update
        options:
          exactPlan: false
      - path: outputs
        name: no-plan-and-no-change
        tool: pulumi
        autoDeploy:
        - op: update
        options:
          exactPlan: false
      - path: plugged
        name: none
        tool: pulumi
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=none --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset",
                  "newState": {
                      "urn": "urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "boxes": [
                              {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "hash": "2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881",
                                  "path": "asset.txt"
                              }
                          ],
                          "owner": {
                              "4dabf18193072939515e22adb298388d": "5cf8f73096256a8f31e491e813e4eb8e",
                              "packageVersion": "",
                              "urn": "urn:pulumi:none::lab::lab:index:Desk::updated"
                          }
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "propertyDependencies": {
                          "boxes": [],
                          "owner": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:none::lab::shelf:index:Crate::default-web",
                  "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "newState": {
                      "urn": "urn:pulumi:none::lab::shelf:index:Crate::default-web",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "imageId": "1a2b3c4",
                          "name": "my-default-web"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "imageId": [],
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                  "oldState": {
                      "urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:none::lab::shelf:index:Item::protected",
                  "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:none::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:none::lab::shelf:index:Item::protected",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": true,
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:none::lab::lab:index:Desk::updated",
                  "oldState": {
                      "urn": "urn:pulumi:none::lab::lab:index:Desk::updated",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none"
                  },
                  "newState": {
                      "urn": "urn:pulumi:none::lab::lab:index:Desk::updated",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "new"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "propertyDependencies": {
                          "size": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit",
                  "oldState": {
                      "urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit",
                      "custom": true,
                      "id": "id-of-the-explicit-provider",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "old"
                      },
                      "outputs": {
                          "zone": "old"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none"
                  },
                  "newState": {
                      "urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "new"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "propertyDependencies": {
                          "zone": []
                      },
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": {}
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2,
              "same": 2,
              "update": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"boxes":[{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","hash":"2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881","path":"asset.txt"}],"owner":{"4dabf18193072939515e22adb298388d":"5cf8f73096256a8f31e491e813e4eb8e","packageVersion":"","urn":"urn:pulumi:none::lab::lab:index:Desk::updated"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"boxes":[{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","hash":"2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881","path":"asset.txt"}],"owner":{"4dabf18193072939515e22adb298388d":"5cf8f73096256a8f31e491e813e4eb8e","packageVersion":"","urn":"urn:pulumi:none::lab::lab:index:Desk::updated"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:none::lab::shelf:index:Crate::default-web","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:none::lab::shelf:index:Crate::default-web","custom":true,"id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"imageId":"1a2b3c4","name":"my-default-web"},"outputs":{},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:none::lab::shelf:index:Crate::default-web","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:none::lab::shelf:index:Crate::default-web","custom":true,"id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"imageId":"1a2b3c4","name":"my-default-web"},"outputs":{"imageId":"1a2b3c4","length":0,"name":"my-default-web","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{},"outputs":{},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","custom":true,"id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{},"outputs":{},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:none::lab::shelf:index:Item::protected","custom":true,"id":"protected-1","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:none::lab::lab:index:Desk::updated","id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","custom":true,"id":"id-of-the-explicit-provider","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","custom":true,"id":"","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"zone":"new"},"outputs":{},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","custom":true,"id":"id-of-the-explicit-provider","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:none::lab::pulumi:providers:shelf::explicit","custom":true,"id":"id-of-the-explicit-provider","parent":"urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none","inputs":{"zone":"new"},"outputs":{"zone":"new"},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2,"same":2,"update":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:none::lab::lab:index:Desk::reference::hashed-asset": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "reference::hashed-asset",
                      "custom": false,
                      "inputDiff": {
                          "adds": {
                              "boxes": [
                                  {
                                      "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                      "hash": "2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881",
                                      "path": "asset.txt"
                                  }
                              ],
                              "owner": {
                                  "4dabf18193072939515e22adb298388d": "5cf8f73096256a8f31e491e813e4eb8e",
                                  "packageVersion": "",
                                  "urn": "urn:pulumi:none::lab::lab:index:Desk::updated"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": false,
                      "propertyDependencies": {
                          "boxes": [],
                          "owner": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::lab:index:Desk::updated": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "updated",
                      "custom": false,
                      "inputDiff": {
                          "updates": {
                              "size": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": false,
                      "propertyDependencies": {
                          "size": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::pulumi:providers:shelf::explicit": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "explicit",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "zone": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": false,
                      "propertyDependencies": {
                          "zone": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "zone": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-none",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::shelf:index:Crate::default-web": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "default-web",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "imageId": "1a2b3c4",
                              "name": "my-default-web"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": false,
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "imageId": [],
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "imageId": "1a2b3c4",
                      "length": 0,
                      "name": "my-default-web",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:none::lab::shelf:index:Item::protected": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "protected",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "protect": true,
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=none
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=none
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:none::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit",
                      "custom": true,
                      "id": "id-of-the-explicit-provider",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "old"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none"
                  },
                  {
                      "urn": "urn:pulumi:none::lab::lab:index:Desk::updated",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none"
                  },
                  {
                      "urn": "urn:pulumi:none::lab::shelf:index:Item::protected",
                      "custom": true,
                      "id": "protected-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none",
                      "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
- preview: unknown-beside-the-row
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=unknown-beside-the-row --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "pulumi:autonaming": "{\"pattern\":\"${name}\"}"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App",
                  "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "newState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "name": "WEB-app"
                      },
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                  "oldState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged",
                  "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Crate",
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "dependencies": [
                          "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "length": [
                              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "dependencies": [
                          "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "length": [
                              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source",
                  "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "text": "old"
                      },
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "text": []
                      }
                  },
                  "diffReasons": [
                      "text"
                  ],
                  "detailedDiff": {
                      "text": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1,
              "same": 2,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"pulumi:autonaming":"{\"pattern\":\"${name}\"}"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"name":"WEB-app"},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App","custom":true,"id":"","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"name":"WEB-app"},"outputs":{"length":0,"name":"WEB-app","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","custom":true,"id":"","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"length":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged","custom":true,"id":"unchanged-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"length":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"text":"old"},"outputs":{"text":"old"},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"text":"old"},"outputs":{"text":"old"},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source","custom":true,"id":"source-1","parent":"urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":2,"update":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "pulumi:autonaming": {
                  "pattern": "${name}"
              }
          },
          "resourcePlans": {
              "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "deleteBeforeReplace": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-unknown-beside-the-row",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::Web-App": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "Web-App",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "WEB-app"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "protect": false,
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "name": []
                      },
                      "deleteBeforeReplace": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "name": "WEB-app",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unchanged",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "length": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "length": [
                              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                          ]
                      },
                      "deleteBeforeReplace": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "source",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "protect": false,
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "text": []
                      },
                      "deleteBeforeReplace": true,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=unknown-beside-the-row
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "pulumi:autonaming": {
          "value": "{\"pattern\":\"${name}\"}",
          "objectValue": {
            "pattern": "${name}"
          },
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=unknown-beside-the-row
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source",
                      "custom": true,
                      "id": "source-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "text": "old"
                      },
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  {
                      "urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged",
                      "custom": true,
                      "id": "unchanged-1",
                      "type": "shelf:index:Crate",
                      "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row",
                      "dependencies": [
                          "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                      ],
                      "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "length": [
                              "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"
                          ]
                      }
                  }
              ],
              "metadata": {}
          }
      }
- preview: unexplained-update
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=unexplained-update --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready",
                  "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready",
                      "custom": true,
                      "id": "not-ready-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": {}
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1,
              "update": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":{},"logical":true,"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1,"update":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-unexplained-update",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "not-ready",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "protect": false,
                      "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=unexplained-update
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=unexplained-update
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready",
                      "custom": true,
                      "id": "not-ready-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=unexplained-update
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"detailedDiff":null,"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready","custom":true,"id":"not-ready-1","parent":"urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: unexplained-replace
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=unexplained-replace --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                  "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "id": "triggered-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "replacementTrigger": "1"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "replacementTrigger": "2"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete",
                  "urn": "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover",
                  "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover",
                      "custom": true,
                      "delete": true,
                      "id": "dropped-leftover-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                  "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "delete": true,
                      "id": "triggered-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "replacementTrigger": "1"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                  "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "delete": true,
                      "id": "triggered-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "replacementTrigger": "1"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "2"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                  "oldState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "delete": 1,
              "replace": 1,
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"delete":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"delete":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"delete":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"delete":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"delete":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","custom":true,"delete":true,"id":"dropped-leftover-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","custom":true,"delete":true,"id":"dropped-leftover-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"replace":1,"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-unexplained-replace",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover": {
                  "steps": [
                      "delete-replaced"
                  ],
                  "state": null
              },
              "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "triggered",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "protect": false,
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=unexplained-replace
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=unexplained-replace
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered",
                      "custom": true,
                      "id": "triggered-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "initErrors": [
                          "timed out"
                      ],
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "retainOnDelete": true,
                      "replacementTrigger": "1"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered"
                  },
                  {
                      "urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover",
                      "custom": true,
                      "delete": true,
                      "id": "dropped-leftover-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace",
                      "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi refresh --preview-only --json --non-interactive --color=never --stack=unexplained-replace
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"error: ","message":"preview failed\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained","id":"","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","custom":true,"delete":true,"id":"dropped-leftover-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","custom":true,"delete":true,"id":"dropped-leftover-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover","custom":true,"delete":true,"id":"dropped-leftover-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"refresh","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","custom":true,"id":"triggered-1","parent":"urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace","retainOnDelete":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider","initErrors":["timed out"]},"detailedDiff":null,"provider":"urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered","prefix":"error: ","message":"Preview failed: Unexpected <class 'Exception'>: [Errno 21] Is a directory: '<tmp>/state/shelf/triggered-1.json':\n\n","color":"never","severity":"error"}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1,"same":2},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: secret-in-replacement
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=secret-in-replacement --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "desk:kept": "[secret]",
              "shelf:escaped": "[secret]",
              "shelf:issued": "[secret]",
              "shelf:merged": "[secret]"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component",
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component",
                      "custom": false,
                      "type": "desk:index:Desk",
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "shelf": [],
                          "token": []
                      }
                  },
                  "diffReasons": [
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret",
                      "custom": true,
                      "id": "organization/outputs/upstream",
                      "type": "pulumi:pulumi:StackReference",
                      "inputs": {
                          "name": "organization/outputs/upstream"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "external": true,
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets",
                      "custom": true,
                      "id": "organization/outputs/no-plan",
                      "type": "pulumi:pulumi:StackReference",
                      "inputs": {
                          "name": "organization/outputs/no-plan"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "external": true,
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "external": true,
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                  "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "shelf": "north",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "shelf": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf": {
                          "kind": "update-replace",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                  "oldState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1,
              "replace": 1,
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"desk:kept":"[secret]","shelf:escaped":"[secret]","shelf:issued":"[secret]","shelf:merged":"[secret]"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component","type":"desk:index:Desk","old":null,"new":{"type":"desk:index:Desk","urn":"urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component","id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component","type":"desk:index:Desk","old":null,"new":{"type":"desk:index:Desk","urn":"urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component","id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"id":"","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced","custom":true,"delete":true,"id":"replaced-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","inputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"shelf":"north","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret","custom":true,"id":"organization/outputs/upstream","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{"name":"organization/outputs/upstream"},"outputs":{},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::with-null-secret","custom":true,"id":"organization/outputs/upstream","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{"name":"organization/outputs/upstream"},"outputs":{"name":"organization/outputs/upstream","outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"unset":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"secretOutputNames":["password","unset"]},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets","custom":true,"id":"organization/outputs/no-plan","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{"name":"organization/outputs/no-plan"},"outputs":{},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:StackReference::without-secrets","custom":true,"id":"organization/outputs/no-plan","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{"name":"organization/outputs/no-plan"},"outputs":{"name":"organization/outputs/no-plan","outputs":{"region":"north"},"secretOutputNames":[]},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret","custom":true,"id":"spare-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:secret-in-replacement::lab::shelf:index:Item::read-with-secret","custom":true,"id":"spare-1","parent":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","external":true,"inputs":{},"outputs":{"revision":1,"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"escaped":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"issued":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"merged":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement","id":"","parent":"","inputs":{},"outputs":{"directory":"<root>/lab"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"replace":1,"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "desk:kept": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              },
              "shelf:escaped": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              },
              "shelf:issued": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              },
              "shelf:merged": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:secret-in-replacement::lab::desk:index:Desk::component": {
                  "goal": {
                      "type": "desk:index:Desk",
                      "name": "component",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:secret-in-replacement::lab::pulumi:providers:pulumi::default": {
                  "goal": {
                      "type": "pulumi:providers:pulumi",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "escaped": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "issued": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "merged": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-secret-in-replacement",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "directory": "<root>/lab"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "directory": "<root>/lab"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "protect": false,
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "propertyDependencies": {
                          "shelf": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=secret-in-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "desk:kept": {
          "value": "CANARY-credentials-password",
          "secret": true
        },
        "shelf:escaped": {
          "value": "CANARY-credentials-password",
          "secret": true
        },
        "shelf:issued": {
          "value": "CANARY-credentials-password",
          "secret": true
        },
        "shelf:merged": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=secret-in-replacement
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "escaped": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-password\""
                          },
                          "issued": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-password\""
                          },
                          "merged": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-password\""
                          }
                      }
                  },
                  {
                      "urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced",
                      "custom": true,
                      "id": "replaced-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-kept\""
                          }
                      },
                      "outputs": {
                          "shelf": "north",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-kept\""
                          }
                      },
                      "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement",
                      "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=organization/outputs/upstream
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:upstream::outputs::pulumi:pulumi:Stack::outputs-upstream",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-upstream\""
                          },
                          "unset": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "null"
                          }
                      }
                  }
              ],
              "metadata": {}
          }
      }
- deploy: unhashed-asset
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=unhashed-asset --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/site
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "shelf:password": "[secret]"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page",
                  "provider": "urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                              "assets": {
                                  "page": {
                                      "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                      "path": "page.html"
                                  }
                              }
                          },
                          "text": "compared"
                      },
                      "parent": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                      "provider": "urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                  "oldState": {
                      "urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 1,
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shelf:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [page]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","custom":true,"id":"","parent":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"text":"compared"},"outputs":{},"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","custom":true,"id":"","parent":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"text":"compared"},"outputs":{"box":{"page":"x"},"length":8,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"compared"},"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "shelf:password": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "password": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "password": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "shelf-unhashed-asset",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "page",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                  "assets": {
                                      "page": {
                                          "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                          "path": "page.html"
                                      }
                                  }
                              },
                              "text": "compared"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                      "protect": false,
                      "provider": "urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "token"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": {
                          "page": "x"
                      },
                      "length": 8,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "compared"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=unhashed-asset
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "shelf:password": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=unhashed-asset
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=unhashed-asset
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=unhashed-asset --plan=<plan>
    in: <root>/site
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shelf:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering config [password]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"Registering resource [page]\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","custom":true,"id":"","parent":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"text":"compared"},"outputs":{},"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:unhashed-asset::shelf::shelf:index:Item::page","custom":true,"id":"page-1","parent":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"text":"compared"},"outputs":{"box":{"page":"x"},"length":8,"revision":1,"text":"compared"},"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:unhashed-asset::shelf::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":1},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- preview: secret-not-in-plan
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=secret-not-in-plan --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/outputs
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan",
                  "oldState": {
                      "urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "_token": "[secret]",
                          "region": "north"
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{"_token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{"_token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{"_token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{"_token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan","id":"","parent":"","inputs":{},"outputs":{"_token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "outputs-secret-not-in-plan",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "region": "south"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "_token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "region": "south"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=secret-not-in-plan
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=secret-not-in-plan
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "_token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-kept\""
                          },
                          "region": "north"
                      }
                  }
              ],
              "metadata": {}
          }
      }
- preview: no-plan
  files:
    outputs/Pulumi.yaml: |-
      {name: outputs, runtime: yaml, outputs: {region: south}}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=no-plan --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/outputs
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan",
                  "oldState": {
                      "urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{"region":"north"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "outputs-no-plan",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "region": "south"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "region": "south"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=no-plan
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=no-plan
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "north"
                      }
                  }
              ],
              "metadata": {}
          }
      }
- preview: no-plan-and-no-change
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=no-plan-and-no-change --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/outputs
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change",
                  "oldState": {
                      "urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "south"
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "outputs-no-plan-and-no-change",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "region": "south"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=no-plan-and-no-change
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=no-plan-and-no-change
    in: <root>/outputs
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "region": "south"
                      }
                  }
              ],
              "metadata": {}
          }
      }
- preview: plugin-not-called
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=none --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/plugged
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "same",
                  "urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none",
                  "oldState": {
                      "urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "same": 1
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none","id":"","parent":"","inputs":{},"outputs":{"region":"south"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"same":1},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "resourcePlans": {
              "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "plugged-none",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "adds": {
                              "region": "south"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "region": "south"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=none
    in: <root>/plugged
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=none
    in: <root>/plugged
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "",
                  "version": ""
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
