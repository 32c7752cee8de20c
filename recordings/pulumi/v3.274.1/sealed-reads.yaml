format: 2
scenario: sealed-reads
description: Rare sources of what an approval covers. The hash or a note changes if one of them is overlooked. The states are written into a backend in the repo.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:2b762cd4d3f7072877c0454a228487a41a5718cef9b60a1603edb26aa5ba4cb9
scenario_digest: sha256:e5fa0c86e38896c70bca602f2a77f23e
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      tru?
      *-password
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/lab/asset.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset", "type": "pulumi:pulumi:Stack"}
      ]}}}
    backend/.pulumi/stacks/lab/reads.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:reads::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read", "type": "shelf:index:Item", "custom": true, "id": "now-read-1", "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads", "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}
    backend/.pulumi/stacks/lab/upstream.json: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:upstream::lab::pulumi:pulumi:Stack::lab-upstream", "type": "pulumi:pulumi:Stack", "outputs": {"password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-upstream\""}}}
      ]}}}
    lab/CANARY-credentials-password: |-
      x
    lab/Pulumi.asset.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.reads.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        lab:flag: 'true'
        lab:password: {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import pulumi
      from shelf import STACK, declare, item

      if STACK == "reads":
          # The stack has managed an item of this name so far.
          item("now-read", {"id": "spare-1"})
          # This reference is created, not read, so it has no id yet.
          declare(pulumi.CustomResource, "pulumi:pulumi:StackReference", "created", None, {"name": "organization/lab/upstream"})
      if STACK == "asset":
          # The plan has the asset's hash, so the row needs no note on what the approval can't cover.
          item("page", box=pulumi.AssetArchive({"page": pulumi.FileAsset("page.html")}), labels={"hash": "of-no-asset"})
    lab/page.html: |-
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
    lab/true: |-
      x
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: reads
        tool: pulumi
        options:
          exactPlan: false
      - path: lab
        name: asset
        tool: pulumi
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 2134956ef216c911f16d24eb3799dd7c1b6a32ce 0\t.gitignore\u0000H 100644 8cbe128061f546d5b654198fa8c262adb2a86795 0\tbackend/.pulumi/meta.yaml\u0000H 100644 97971322714b34b5ca7d6d407c94175efceadecb 0\tbackend/.pulumi/stacks/lab/asset.json\u0000H 100644 4750f8a04902a8d83bdff43fcea98853a8cdb4e7 0\tbackend/.pulumi/stacks/lab/reads.json\u0000H 100644 b3abc95bce31aee4d8936888dead8fb404f04f69 0\tbackend/.pulumi/stacks/lab/upstream.json\u0000H 100644 1235980b15ccba1d0a1e47a97e4c7acb0315e984 0\tlab/Pulumi.asset.yaml\u0000H 100644 a0056b549705157c42e0378c5f38b5d9f775f49e 0\tlab/Pulumi.reads.yaml\u0000H 100644 7353c8632cb26c1ac04355bb60e57f8eb4fe4fe8 0\tlab/Pulumi.yaml\u0000H 100644 0758db687ad012d1d41c7b014daff35cfbe8e4fd 0\tlab/__main__.py\u0000H 100644 c1b0730e0133447badcfd47fd144e254807b06e1 0\tlab/page.html\u0000H 100644 0bddff20755fe938709af4f7774bb530f1ecea40 0\tlab/shelf.py\u0000H 100644 506f0677d5c769443bfd818c05d935ec73adca8f 0\tsluiceway.yaml\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=asset --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:asset::lab::shelf:index:Item::page",
                  "provider": "urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:asset::lab::shelf:index:Item::page",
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
                          "labels": {
                              "hash": "of-no-asset"
                          }
                      },
                      "parent": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
                      "provider": "urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "labels": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
                  "oldState": {
                      "urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:asset::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:asset::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:asset::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:asset::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:asset::lab::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:asset::lab::shelf:index:Item::page","custom":true,"id":"","parent":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"labels":{"hash":"of-no-asset"}},"outputs":{},"provider":"urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:asset::lab::shelf:index:Item::page","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:asset::lab::shelf:index:Item::page","custom":true,"id":"","parent":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"page":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"page.html"}}},"labels":{"hash":"of-no-asset"}},"outputs":{"box":{"page":"x"},"labels":{"hash":"of-no-asset"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:asset::lab::pulumi:providers:shelf::default": {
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
                      "create"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-asset",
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
              "urn:pulumi:asset::lab::shelf:index:Item::page": {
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
                              "labels": {
                                  "hash": "of-no-asset"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
                      "protect": false,
                      "provider": "urn:pulumi:asset::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": [],
                          "labels": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": {
                          "page": "x"
                      },
                      "labels": {
                          "hash": "of-no-asset"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=asset
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=asset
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
                      "urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=reads --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:flag": "true",
              "lab:password": "[secret]"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created",
                  "provider": "urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created",
                      "custom": true,
                      "type": "pulumi:pulumi:StackReference",
                      "inputs": {
                          "name": "organization/lab/upstream"
                      },
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                  "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "delete": true,
                      "id": "now-read-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read-replacement",
                  "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                  "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "id": "now-read-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "external": true,
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                  "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                  "oldState": {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "delete": true,
                      "id": "now-read-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  },
                  "newState": {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1,
                          "text": "spare"
                      },
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "external": true,
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                  "oldState": {
                      "urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  "newState": {
                      "urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              }
          ],
          "diagnostics": [
              {
                  "urn": "urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created",
                  "message": "warning: The \"pulumi:pulumi:StackReference\" resource type is deprecated. Update your SDK or if already up to date raise an issue at https://github.com/pulumi/pulumi/issues.\n",
                  "severity": "warning"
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
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:flag":"true","lab:password":"[secret]"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"urn":"urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created","prefix":"warning: ","message":"The \"pulumi:pulumi:StackReference\" resource type is deprecated. Update your SDK or if already up to date raise an issue at https://github.com/pulumi/pulumi/issues.\n","color":"never","severity":"warning"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created","custom":true,"id":"","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{"name":"organization/lab/upstream"},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created","custom":true,"id":"","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{"name":"organization/lab/upstream"},"outputs":{"name":"organization/lab/upstream","outputs":{"password":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"secretOutputNames":["password"]},"provider":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:reads::lab::pulumi:providers:pulumi::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read-replacement","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"id":"spare-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read-replacement","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"delete":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"id":"spare-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"delete":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"id":"spare-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"delete":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"id":"spare-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"delete":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:reads::lab::shelf:index:Item::now-read","custom":true,"delete":true,"id":"now-read-1","parent":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","inputs":{},"outputs":{},"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:reads::lab::pulumi:providers:shelf::default","custom":true,"id":"random-id-of-the-provider","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"replace":1,"same":1},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "lab:flag": "true",
              "lab:password": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:reads::lab::pulumi:providers:pulumi::default": {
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
              "urn:pulumi:reads::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-reads",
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
              "urn:pulumi:reads::lab::pulumi:pulumi:StackReference::created": {
                  "goal": {
                      "type": "pulumi:pulumi:StackReference",
                      "name": "created",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "name": "organization/lab/upstream"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "protect": false,
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "name": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "name": "organization/lab/upstream",
                      "outputs": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "secretOutputNames": [
                          "password"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:reads::lab::shelf:index:Item::now-read": {
                  "steps": [
                      "delete-replaced"
                  ],
                  "state": null
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=reads
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "lab:flag": {
          "value": "true",
          "secret": false
        },
        "lab:password": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=reads
    in: <root>/lab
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
                      "urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:reads::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "random-id-of-the-provider",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read",
                      "custom": true,
                      "id": "now-read-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads",
                      "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=reads
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=organization/lab/upstream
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
                      "urn": "urn:pulumi:upstream::lab::pulumi:pulumi:Stack::lab-upstream",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "password": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "plaintext": "\"CANARY-credentials-upstream\""
                          }
                      }
                  }
              ],
              "metadata": {}
          }
      }
