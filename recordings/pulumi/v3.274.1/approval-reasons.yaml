format: 2
scenario: approval-reasons
description: What an approval covers besides the row. The first two stacks have no reason to cover the project's files, the third has a new secret, and the last has all that an approval can't cover.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:6817e8917bd173afe3c9da815afb7fda46660a0c477edf52b9fbe7a39679a2d9
scenario_digest: sha256:578238c275de800d28588d5c9daf3590
steps:
- preview: preview
  files:
    '.git/HEAD': |
      ref: refs/heads/main
    '.gitignore': |
      *.txt
      *.json
      run.sh
      WORD
    lab/Pulumi.all-stated.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.kept-secret.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.limits.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.new-secret.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        shelf:token:
          secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        shelf:config:older:
          secure: v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/WORD: |-
      x
    lab/__main__.py: |
      import os

      import pulumi
      from shelf import STACK, change, crate, declare, item

      secret, text = pulumi.Output.secret, change("old", "new")

      if STACK == "all-stated":
          # The project does not count, but the files that these inputs name do.
          here = os.getcwd()
          item("names-files", tags=["sh run.sh --fast", "charts/web", f"{here}/absolute.txt", "./", "../shared/"])
          item("names-no-file", tags=["/rooted.txt", "*.json", "node_modules/", "WORD", "../..", f"{here}/absent.txt", "/"])
          declare(pulumi.ProviderResource, "shelf", "file-of-a-provider", None, {"credentials": "login.json"})
          item("read", {"id": "spare-1"})
          crate("nested", nested={"list": ["nested.txt"], "number": 1})
      if STACK == "kept-secret":
          item("updated", text=text, token=secret("CANARY-credentials-kept"))
          item("only-protected", {"protect": change(False, True)}, text="run.sh", token=secret("CANARY-credentials-kept"))
          crate("reports-names", style="names", text=text)
          crate("reports-only-replaces", style="replaces", shelf=text)
          declare(pulumi.ComponentResource, "lab:index:Desk", "component", None, {"size": text})
          declare(pulumi.ProviderResource, "shelf", "provider", None, {"zone": text})
          pulumi.export("kept", secret("CANARY-credentials-kept"))
          pulumi.export("plain", text)
      if STACK == "new-secret":
          pulumi.StackReference("upstream", "organization/upstream/open")
          item("created", token=secret("CANARY-credentials-new"), labels=secret({"inner": secret("CANARY-credentials-inner")}))
          item("read", {"id": "spare-1"})
      if STACK == "limits":
          pulumi.StackReference("unreadable", "organization/upstream/closed")
          item("unknown-trigger", {"replacement_trigger": item("source").revision})
          # The names are written backwards, so that the source does not name these files.
          item("text-is-no-path", box=pulumi.StringAsset("txt.txet-ni"[::-1]))
          item("file", box=pulumi.FileAsset("txt.tessa-ni"[::-1]))
          item("archive", box=pulumi.AssetArchive({"web": pulumi.FileArchive("charts/web")}))
          item("remote", box=pulumi.RemoteAsset("file:///dev/null"))
    lab/absolute.txt: |-
      x
    lab/charts/web/Chart.txt: |-
      x
    lab/in-asset.txt: |-
      x
    lab/in-text.txt: |-
      x
    lab/login.json: |-
      x
    lab/nested.txt: |-
      x
    lab/node_modules/x.txt: |-
      x
    lab/rooted.txt: |-
      x
    lab/run.sh: |-
      x
    lab/shelf.py: |
      """Declares resources one after the other, without dependencies between them."""

      import hashlib
      import os
      from pathlib import Path

      import pulumi

      EDITED = True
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
    shared/x.txt: |-
      x
  commands:
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false ls-files -z --stage -v
    stdout: "\
      H 100644 5cfe478283de1be74a9a7eae1b0c935d3996448a 0\t.gitignore\u0000H 100644 1235980b15ccba1d0a1e47a97e4c7acb0315e984 0\tlab/Pulumi.all-stated.yaml\u0000H 100644 1235980b15ccba1d0a1e47a97e4c7acb0315e984 0\tlab/Pulumi.kept-secret.yaml\u0000H 100644 1235980b15ccba1d0a1e47a97e4c7acb0315e984 0\tlab/Pulumi.limits.yaml\u0000H 100644 3ca26a400e6cc57be03920eee37c9186ef28d64b 0\tlab/Pulumi.new-secret.yaml\u0000H 100644 7353c8632cb26c1ac04355bb60e57f8eb4fe4fe8 0\tlab/Pulumi.yaml\u0000H 100644 abc847c474eb717891a5f56d414f6f197da31ff1 0\tlab/__main__.py\u0000H 100644 9796ccc19a97d89b9c2b32ca5f504ae5e5aba7a6 0\tlab/shelf.py\u0000"
  - run: git --no-optional-locks -c safe.directory=<root> -c core.fsmonitor=false status --porcelain -z --untracked-files=no --no-renames --ignore-submodules=untracked
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi preview --json --non-interactive --color=never --stack=all-stated --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "credentials": "login.json"
                      },
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "propertyDependencies": {
                          "credentials": []
                      },
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:all-stated::lab::shelf:index:Crate::nested",
                  "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::shelf:index:Crate::nested",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "nested": {
                              "list": [
                                  "nested.txt"
                              ],
                              "number": 1
                          }
                      },
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "nested": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::names-files",
                  "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::names-files",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "sh run.sh --fast",
                              "charts/web",
                              "<root>/lab/absolute.txt",
                              "./",
                              "../shared/"
                          ]
                      },
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file",
                  "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "tags": [
                              "/rooted.txt",
                              "*.json",
                              "node_modules/",
                              "WORD",
                              "../..",
                              "<root>/lab/absent.txt",
                              "/"
                          ]
                      },
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::read",
                  "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:all-stated::lab::shelf:index:Item::read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "external": true,
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 5
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"credentials":"login.json"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"credentials":"login.json"},"outputs":{"credentials":"login.json"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Crate::nested","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:all-stated::lab::shelf:index:Crate::nested","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"nested":{"list":["nested.txt"],"number":1}},"outputs":{},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Crate::nested","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:all-stated::lab::shelf:index:Crate::nested","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"nested":{"list":["nested.txt"],"number":1}},"outputs":{"length":0,"nested":{"list":["nested.txt"],"number":1},"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-files","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-files","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"tags":["sh run.sh --fast","charts/web","<root>/lab/absolute.txt","./","../shared/"]},"outputs":{},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-files","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-files","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"tags":["sh run.sh --fast","charts/web","<root>/lab/absolute.txt","./","../shared/"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["sh run.sh --fast","charts/web","<root>/lab/absolute.txt","./","../shared/"]},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"tags":["/rooted.txt","*.json","node_modules/","WORD","../..","<root>/lab/absent.txt","/"]},"outputs":{},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file","custom":true,"id":"","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","inputs":{"tags":["/rooted.txt","*.json","node_modules/","WORD","../..","<root>/lab/absent.txt","/"]},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["/rooted.txt","*.json","node_modules/","WORD","../..","<root>/lab/absent.txt","/"]},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::read","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::read","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:all-stated::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":5},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:all-stated::lab::pulumi:providers:shelf::file-of-a-provider": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "file-of-a-provider",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "credentials": "login.json"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "protect": false,
                      "propertyDependencies": {
                          "credentials": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "credentials": "login.json"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-all-stated",
                      "custom": false,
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
              "urn:pulumi:all-stated::lab::shelf:index:Crate::nested": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "nested",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "nested": {
                                  "list": [
                                      "nested.txt"
                                  ],
                                  "number": 1
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "protect": false,
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "nested": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "nested": {
                          "list": [
                              "nested.txt"
                          ],
                          "number": 1
                      },
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:all-stated::lab::shelf:index:Item::names-files": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "names-files",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "tags": [
                                  "sh run.sh --fast",
                                  "charts/web",
                                  "<root>/lab/absolute.txt",
                                  "./",
                                  "../shared/"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "protect": false,
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "sh run.sh --fast",
                          "charts/web",
                          "<root>/lab/absolute.txt",
                          "./",
                          "../shared/"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:all-stated::lab::shelf:index:Item::names-no-file": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "names-no-file",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "tags": [
                                  "/rooted.txt",
                                  "*.json",
                                  "node_modules/",
                                  "WORD",
                                  "../..",
                                  "<root>/lab/absent.txt",
                                  "/"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:all-stated::lab::pulumi:pulumi:Stack::lab-all-stated",
                      "protect": false,
                      "provider": "urn:pulumi:all-stated::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "tags": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "/rooted.txt",
                          "*.json",
                          "node_modules/",
                          "WORD",
                          "../..",
                          "<root>/lab/absent.txt",
                          "/"
                      ]
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=all-stated
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
  - run: pulumi stack export --non-interactive --color=never --stack=all-stated
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
                  "version": "v3.274.1"
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=kept-secret --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "new",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "delete": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "delete": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "new",
                          "style": "replaces"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "new",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "kept": "[secret]",
                          "plain": "old"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected",
                      "custom": true,
                      "id": "only-protected-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "run.sh",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 6,
                          "revision": 1,
                          "text": "run.sh",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "run.sh",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "protect": true,
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:kept-secret::lab::lab:index:Desk::component",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "new"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "old"
                      },
                      "outputs": {
                          "zone": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "zone": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "new"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "zone": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": {}
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "id": "reports-names-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "names",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "text"
                  ],
                  "detailedDiff": {}
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::updated",
                  "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old",
                          "token": "[secret]"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::updated",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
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
              "replace": 1,
              "same": 2,
              "update": 4
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"new","style":"replaces"},"outputs":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"new","style":"replaces"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"new","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"new","style":"replaces"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"new","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"new","style":"replaces"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"new","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces","custom":true,"delete":true,"id":"reports-only-replaces-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"shelf":"old","style":"replaces"},"outputs":{"length":0,"revision":1,"shelf":"old","style":"replaces"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{"kept":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{"kept":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{"kept":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{"kept":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"old"},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","id":"","parent":"","inputs":{},"outputs":{"kept":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"plain":"new"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":6,"revision":1,"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","protect":true,"inputs":{"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":6,"revision":1,"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","protect":true,"inputs":{"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":6,"revision":1,"text":"run.sh","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:kept-secret::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","custom":true,"id":"<id-2>","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"zone":"new"},"outputs":{},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","custom":true,"id":"<id-2>","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider","custom":true,"id":"<id-2>","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"zone":"new"},"outputs":{"zone":"new"},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"style":"names","text":"old"},"outputs":{"length":3,"revision":1,"style":"names","text":"old"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"style":"names","text":"new"},"outputs":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"style":"names","text":"old"},"outputs":{"length":3,"revision":1,"style":"names","text":"old"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names","custom":true,"id":"reports-names-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"style":"names","text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"names","text":"new"},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"old","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":3,"revision":1,"text":"old","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","custom":true,"id":"","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"new","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"old","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":3,"revision":1,"text":"old","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:kept-secret::lab::shelf:index:Item::updated","custom":true,"id":"updated-1","parent":"urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret","inputs":{"text":"new","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"replace":1,"same":2,"update":4},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:kept-secret::lab::lab:index:Desk::component": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "component",
                      "custom": false,
                      "inputDiff": {
                          "updates": {
                              "size": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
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
              "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "provider",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "zone": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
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
              "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-kept-secret",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {
                          "updates": {
                              "plain": "new"
                          }
                      },
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "kept": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "plain": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-names",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "protect": false,
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "names",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-only-replaces",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "protect": false,
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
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
                      "shelf": "new",
                      "style": "replaces"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "only-protected",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "protect": true,
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 6,
                      "revision": 1,
                      "text": "run.sh",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:kept-secret::lab::shelf:index:Item::updated": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "updated",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "protect": false,
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=kept-secret
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=kept-secret
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 3,
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
                  "version": "v3.274.1"
              },
              "secrets_providers": {
                  "type": "passphrase",
                  "state": {
                      "salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="
                  }
              },
              "resources": [
                  {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "outputs": {
                          "kept": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          },
                          "plain": "old"
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::updated",
                      "custom": true,
                      "id": "updated-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Item::only-protected",
                      "custom": true,
                      "id": "only-protected-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "run.sh",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "outputs": {
                          "length": 6,
                          "revision": 1,
                          "text": "run.sh",
                          "token": {
                              "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                              "ciphertext": "<ciphertext>"
                          }
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [],
                          "token": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-names",
                      "custom": true,
                      "id": "reports-names-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "style": "names",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "style": "names",
                          "text": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "style": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::shelf:index:Crate::reports-only-replaces",
                      "custom": true,
                      "id": "reports-only-replaces-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "old",
                          "style": "replaces"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "provider": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:kept-secret::lab::pulumi:providers:shelf::provider",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "old"
                      },
                      "outputs": {
                          "zone": "old"
                      },
                      "parent": "urn:pulumi:kept-secret::lab::pulumi:pulumi:Stack::lab-kept-secret",
                      "propertyDependencies": {
                          "zone": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=limits --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::archive",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::archive",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                              "assets": {
                                  "web": {
                                      "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                      "path": "charts/web"
                                  }
                              }
                          }
                      },
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::file",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::file",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                              "path": "in-asset.txt"
                          }
                      },
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::remote",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::remote",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                              "uri": "file:///dev/null"
                          }
                      },
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::source",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::source",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                              "text": "in-text.txt"
                          }
                      },
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "replacementTrigger": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable",
                  "provider": "urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable",
                      "custom": true,
                      "id": "organization/upstream/closed",
                      "type": "pulumi:pulumi:StackReference",
                      "inputs": {
                          "name": "organization/upstream/closed"
                      },
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "external": true,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              }
          ],
          "diagnostics": [
              {
                  "message": "eliding undecryptable secrets for stack reference 'organization/upstream/closed'\n",
                  "severity": "info"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 7
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"eliding undecryptable secrets for stack reference 'organization/upstream/closed'\n","color":"never","severity":"info"}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"prefix":"debug: ","message":"stack reference 'organization/upstream/closed' decryption error: failed to decrypt: incorrect passphrase, please set PULUMI_CONFIG_PASSPHRASE to the correct passphrase or set PULUMI_CONFIG_PASSPHRASE_FILE to a file containing the passphrase\n","color":"never","severity":"debug"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:limits::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:limits::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::archive","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::archive","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"web":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","path":"charts/web"}}}},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::archive","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::archive","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","assets":{"web":{"4dabf18193072939515e22adb298388d":"0def7320c3a5731c473e5ecbe6d01bc7","path":"charts/web"}}}},"outputs":{"box":{"web":{"Chart.txt":"x"}},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::file","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"in-asset.txt"}},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::file","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::file","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","path":"in-asset.txt"}},"outputs":{"box":"x","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::remote","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::remote","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","uri":"file:///dev/null"}},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::remote","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::remote","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","uri":"file:///dev/null"}},"outputs":{"box":"file:///dev/null","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::source","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::source","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::source","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","text":"<contents elided>"}},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","text":"<contents elided>"}},"outputs":{"box":"in-text.txt","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable","custom":true,"id":"organization/upstream/closed","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","external":true,"inputs":{"name":"organization/upstream/closed"},"outputs":{},"provider":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:limits::lab::pulumi:pulumi:StackReference::unreadable","custom":true,"id":"organization/upstream/closed","parent":"urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits","external":true,"inputs":{"name":"organization/upstream/closed"},"outputs":{"name":"organization/upstream/closed","outputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"secretOutputNames":["login"]},"provider":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:limits::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":7},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "resourcePlans": {
              "urn:pulumi:limits::lab::pulumi:providers:pulumi::default": {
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
              "urn:pulumi:limits::lab::pulumi:providers:shelf::default": {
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
              "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-limits",
                      "custom": false,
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
              "urn:pulumi:limits::lab::shelf:index:Item::archive": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "archive",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                  "assets": {
                                      "web": {
                                          "4dabf18193072939515e22adb298388d": "0def7320c3a5731c473e5ecbe6d01bc7",
                                          "path": "charts/web"
                                      }
                                  }
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": {
                          "web": {
                              "Chart.txt": "x"
                          }
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:limits::lab::shelf:index:Item::file": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "file",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "path": "in-asset.txt"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": "x",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:limits::lab::shelf:index:Item::remote": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "remote",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "uri": "file:///dev/null"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": "file:///dev/null",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:limits::lab::shelf:index:Item::source": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "source",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:limits::lab::shelf:index:Item::text-is-no-path": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "text-is-no-path",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "text": "in-text.txt"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "box": "in-text.txt",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:limits::lab::shelf:index:Item::unknown-trigger": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unknown-trigger",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:limits::lab::pulumi:pulumi:Stack::lab-limits",
                      "protect": false,
                      "provider": "urn:pulumi:limits::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=limits
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=limits
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=limits
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --show-secrets --non-interactive --color=never --stack=organization/upstream/closed
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 1
    stderr: |
      error: could not deserialize deployment: failed to decrypt: incorrect passphrase, please set PULUMI_CONFIG_PASSPHRASE to the correct passphrase or set PULUMI_CONFIG_PASSPHRASE_FILE to a file containing the passphrase
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi preview --json --non-interactive --color=never --stack=new-secret --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "shelf:older": "[secret]",
              "shelf:token": "[secret]"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                  "newState": {
                      "urn": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:new-secret::lab::shelf:index:Item::created",
                  "provider": "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:new-secret::lab::shelf:index:Item::created",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "labels": "[secret]",
                          "token": "[secret]"
                      },
                      "parent": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                      "provider": "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "labels": [],
                          "token": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream",
                  "provider": "urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream",
                      "custom": true,
                      "id": "organization/upstream/open",
                      "type": "pulumi:pulumi:StackReference",
                      "inputs": {
                          "name": "organization/upstream/open"
                      },
                      "parent": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                      "external": true,
                      "provider": "urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:new-secret::lab::shelf:index:Item::read",
                  "provider": "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "newState": {
                      "urn": "urn:pulumi:new-secret::lab::shelf:index:Item::read",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                      "external": true,
                      "provider": "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 2
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shelf:older":"[secret]","shelf:token":"[secret]"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default","custom":true,"id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default","type":"pulumi:providers:pulumi","old":null,"new":{"type":"pulumi:providers:pulumi","urn":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{"older":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{"older":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"older":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","type":"pulumi:pulumi:Stack","old":null,"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::created","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::created","custom":true,"id":"","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::created","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::created","custom":true,"id":"","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","inputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"outputs":{"labels":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","token":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream","custom":true,"id":"organization/upstream/open","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","external":true,"inputs":{"name":"organization/upstream/open"},"outputs":{},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream","type":"pulumi:pulumi:StackReference","old":null,"new":{"type":"pulumi:pulumi:StackReference","urn":"urn:pulumi:new-secret::lab::pulumi:pulumi:StackReference::upstream","custom":true,"id":"organization/upstream/open","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","external":true,"inputs":{"name":"organization/upstream/open"},"outputs":{"name":"organization/upstream/open","outputs":{"login":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"},"region":"north"},"secretOutputNames":["login"]},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::read","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::read","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:new-secret::lab::shelf:index:Item::read","custom":true,"id":"spare-1","parent":"urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret","external":true,"inputs":{},"outputs":{"revision":1,"text":"spare"},"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":2},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "shelf:older": {
                  "secure": "v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs"
              },
              "shelf:token": {
                  "secure": "v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=="
              }
          },
          "resourcePlans": {
              "urn:pulumi:new-secret::lab::pulumi:providers:pulumi::default": {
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
              "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "older": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "token": {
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
                      "older": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-new-secret",
                      "custom": false,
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
              "urn:pulumi:new-secret::lab::shelf:index:Item::created": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "created",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "labels": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              },
                              "token": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:new-secret::lab::pulumi:pulumi:Stack::lab-new-secret",
                      "protect": false,
                      "provider": "urn:pulumi:new-secret::lab::pulumi:providers:shelf::default::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "propertyDependencies": {
                          "labels": [],
                          "token": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "labels": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "token": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=new-secret
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "shelf:older": {
          "value": "CANARY-credentials-rotated",
          "secret": true
        },
        "shelf:token": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=new-secret
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=new-secret --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "{\"inner\":\"CANARY-credentials-inner\"}",
          "secret": true
        },
        "sluiceway:secret1": {
          "value": "\"CANARY-credentials-new\"",
          "secret": true
        }
      }
