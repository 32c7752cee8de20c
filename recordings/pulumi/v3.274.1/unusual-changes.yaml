format: 2
scenario: unusual-changes
description: Changes that providers report in unusual ways, and values that must be hidden although Pulumi does not mark them. Each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:44b572fe836296817203f110c5d6942cd4d09a3952217a72ef72d0b07cefb046
scenario_digest: sha256:a7908ddd71c1e16c18dbbdcd3c3788aa
steps:
- preview: preview
  files:
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import json

      import pulumi
      from shelf import EDITED, change, crate, declare, item

      secret, text = pulumi.Output.secret, change("old", "new")
      hooks = pulumi.ResourceHookBinding(after_update=[pulumi.ResourceHook("log", lambda _: None)])

      def component(name, kind="lab:index:Desk", **inputs):
          return declare(pulumi.ComponentResource, kind, name, None, inputs)

      source = item("default", text=text, name="fixed")
      unknown = source.revision

      # Providers, imports and options.
      first, second = (declare(pulumi.ProviderResource, "shelf", name, None, {}) for name in ("first", "second"))
      item("other-provider", {"provider": change(first, second)})
      item("unchanged-with-other-default-provider", change({}, {"version": "1.0.0"}))
      item("replaced-by-import", change({}, {"import_": "spare-1", "protect": True}))
      item("replaced-by-read", change({}, {"id": "spare-2"}))
      item("unknown-trigger", {"replacement_trigger": change("1", unknown)})
      alias = change({}, {"aliases": [pulumi.Alias("a-old-name")]})
      moved = declare(pulumi.ComponentResource, "lab:index:Desk", change("a-old-name", "z-new-name"), alias, {})
      crate("unchanged-with-references", {"replace_with": [moved, component("kept")]}, **dict.fromkeys("abcde", source.name))

      # No code runs for these, except for the delete. The provider ignores `length` and `revision`.
      crate("only-protected", {"protect": EDITED, "hooks": hooks}, length=change(1, 2), revision=unknown, __provider="code")
      crate("let-go", change({"hooks": hooks}, {"id": "let-go-1"}), __provider="code")
      component("component", size=text, __provider="code")
      if not EDITED:
          crate("deleted", __provider="code")

      # Paths as providers report them.
      crate("added-after-dot", style="dotted", labels=change({"a": "1"}, {"a": "1", "b.c": "2"}))
      crate("replaced-by-nested-key", shelf={"row": text}, __defaults=["title"], title=change("old", "replaced-by-1a2b3c4"))
      crate("reports-outputs", reports=["length", "revision"], text=change("short", "much longer"))
      crate("reports-new-inputs", reports=["length", "revision"], length=change(None, 5), revision=change(None, 7))
      # One at a time, because a plan lists removed inputs in any order.
      crate("reports-removed-input", reports=["length"], length=change(5, None))
      crate("reports-removed-input-of-unknown-output", reports=["revision"], revision=change(7, None))
      crate("reports-equal-inputs", reports=["length", "revision.a"], text="abc", length=1, revision={"a": 1})
      crate(
          "reports-odd-paths",
          reports=["labels", "labels.a", "tags.[0]", "absent.key", "limits.size", "was[0]", "becomes[0]"],
          labels={"a": text},
          tags=[text],
          limits=change({"size": 1}, unknown),
          was=change(["a"], 1),
          becomes=change(1, ["a"]),
      )
      crate(
          "lists",
          noShorter=change(["a", "b"], ["b", "c"]),
          middle=change([*"abc"], [*"axbc"]),
          nested=[{"ports": change([1, 2], [0, 1, 2])}],
          grows=change([*"abcdefg"], [*"axbcdefgy"]),
          shrinks=change([*"axbcdefgy"], [*"abcdefg"]),
      )

      # Secrets without a mark.
      crate(
          "loses-marks",
          labels={"key": change(secret("CANARY-secret-old"), "CANARY-secret-in-map")},
          rules=[{"key": change(secret("CANARY-secret-old"), "CANARY-secret-in-item")}, secret("CANARY-secret-kept")],
          copy=change("old", "CANARY-secret-in-map"),
          beside={"CANARY-secret-in-map": "1", "plain": text},
      )
      if EDITED:
          signature = {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270"}
          settings = json.dumps({"login": {**signature, "value": "CANARY-secret-in-json"}})
          crate("marks-in-strings", settings=settings, arn="arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp")
          item("secret-output", {"additional_secret_outputs": ["text"]}, text="CANARY-secret-output")
          component("secret", "kubernetes:core/v1:Secret", data={"a": "CANARY-secret-1"}, stringData={"a": "CANARY-secret-2"})
          component("patch", "kubernetes:core/v1:SecretPatch", data={"a": "CANARY-secret-3"}, stringData={"a": "CANARY-secret-4"})
          component("hashed-asset", box=pulumi.StringAsset("CANARY-secret-text"))
          pulumi.log.info("this is progress, and is not logged", ephemeral=True)
          pulumi.log.info(" ")
      pulumi.export("nothing", None)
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
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: dev
        tool: pulumi
        set:
          shelf:zone: north
          passwords:
            value:
            - CANARY-secret-in-list
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.274.1
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "lab:passwords": {
          "value": "[\"CANARY-secret-in-list\"]",
          "objectValue": [
            "CANARY-secret-in-list"
          ],
          "secret": false
        },
        "shelf:zone": {
          "value": "north",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "version": 4,
          "features": [
              "hooks",
              "replaceWith"
          ],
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
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "<id-1>",
                      "type": "pulumi:providers:shelf",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::default",
                      "custom": true,
                      "id": "default-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "fixed",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "fixed",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::first",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::second",
                      "custom": true,
                      "id": "<id-3>",
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-provider",
                      "custom": true,
                      "id": "other-provider-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::first::<id-2>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider",
                      "custom": true,
                      "id": "unchanged-with-other-default-provider-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                      "custom": true,
                      "id": "replaced-by-import-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "id": "replaced-by-read-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "id": "unknown-trigger-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "1"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::a-old-name",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::kept",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references",
                      "custom": true,
                      "id": "unchanged-with-references-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "a": "fixed",
                          "b": "fixed",
                          "c": "fixed",
                          "d": "fixed",
                          "e": "fixed"
                      },
                      "outputs": {
                          "a": "fixed",
                          "b": "fixed",
                          "c": "fixed",
                          "d": "fixed",
                          "e": "fixed",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "a": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "b": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "c": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "d": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "e": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "replaceWith": [
                          "urn:pulumi:dev::lab::lab:index:Desk::a-old-name",
                          "urn:pulumi:dev::lab::lab:index:Desk::kept"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::only-protected",
                      "custom": true,
                      "id": "only-protected-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code",
                          "length": 1,
                          "revision": 1
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": [],
                          "length": [],
                          "revision": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code"
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "__provider": "code",
                          "size": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "__provider": [],
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code"
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot",
                      "custom": true,
                      "id": "added-after-dot-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "id": "replaced-by-nested-key-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "outputs": {
                          "__defaults": [
                              "title"
                          ],
                          "length": 0,
                          "revision": 1,
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs",
                      "custom": true,
                      "id": "reports-outputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "text": "short"
                      },
                      "outputs": {
                          "length": 5,
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "revision": 1,
                          "text": "short"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs",
                      "custom": true,
                      "id": "reports-new-inputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length",
                              "revision"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input",
                      "custom": true,
                      "id": "reports-removed-input-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 5,
                          "reports": [
                              "length"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "length"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output",
                      "custom": true,
                      "id": "reports-removed-input-of-unknown-output-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "revision"
                          ],
                          "revision": 7
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "revision"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "revision": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs",
                      "custom": true,
                      "id": "reports-equal-inputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 1,
                          "reports": [
                              "length",
                              "revision.a"
                          ],
                          "revision": {
                              "a": 1
                          },
                          "text": "abc"
                      },
                      "outputs": {
                          "length": 3,
                          "reports": [
                              "length",
                              "revision.a"
                          ],
                          "revision": 1,
                          "text": "abc"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths",
                      "custom": true,
                      "id": "reports-odd-paths-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "becomes": 1,
                          "labels": {
                              "a": "old"
                          },
                          "limits": {
                              "size": 1
                          },
                          "reports": [
                              "labels",
                              "labels.a",
                              "tags.[0]",
                              "absent.key",
                              "limits.size",
                              "was[0]",
                              "becomes[0]"
                          ],
                          "tags": [
                              "old"
                          ],
                          "was": [
                              "a"
                          ]
                      },
                      "outputs": {
                          "becomes": 1,
                          "labels": {
                              "a": "old"
                          },
                          "length": 0,
                          "limits": {
                              "size": 1
                          },
                          "reports": [
                              "labels",
                              "labels.a",
                              "tags.[0]",
                              "absent.key",
                              "limits.size",
                              "was[0]",
                              "becomes[0]"
                          ],
                          "revision": 1,
                          "tags": [
                              "old"
                          ],
                          "was": [
                              "a"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "becomes": [],
                          "labels": [],
                          "limits": [],
                          "reports": [],
                          "tags": [],
                          "was": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::lists",
                      "custom": true,
                      "id": "lists-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "grows": [
                              "a",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g"
                          ],
                          "middle": [
                              "a",
                              "b",
                              "c"
                          ],
                          "nested": [
                              {
                                  "ports": [
                                      1,
                                      2
                                  ]
                              }
                          ],
                          "noShorter": [
                              "a",
                              "b"
                          ],
                          "shrinks": [
                              "a",
                              "x",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g",
                              "y"
                          ]
                      },
                      "outputs": {
                          "grows": [
                              "a",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g"
                          ],
                          "length": 0,
                          "middle": [
                              "a",
                              "b",
                              "c"
                          ],
                          "nested": [
                              {
                                  "ports": [
                                      1,
                                      2
                                  ]
                              }
                          ],
                          "noShorter": [
                              "a",
                              "b"
                          ],
                          "revision": 1,
                          "shrinks": [
                              "a",
                              "x",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g",
                              "y"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "grows": [],
                          "middle": [],
                          "nested": [],
                          "noShorter": [],
                          "shrinks": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::loses-marks",
                      "custom": true,
                      "id": "loses-marks-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "beside": {
                              "CANARY-secret-in-map": "1",
                              "plain": "old"
                          },
                          "copy": "old",
                          "labels": {
                              "key": {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          },
                          "rules": [
                              {
                                  "key": {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              },
                              {
                                  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                  "ciphertext": "<ciphertext>"
                              }
                          ]
                      },
                      "outputs": {
                          "beside": {
                              "CANARY-secret-in-map": "1",
                              "plain": "old"
                          },
                          "copy": "old",
                          "labels": {
                              "key": "CANARY-secret-old"
                          },
                          "length": 0,
                          "revision": 1,
                          "rules": [
                              {
                                  "key": "CANARY-secret-old"
                              },
                              "CANARY-secret-kept"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "beside": [],
                          "copy": [],
                          "labels": [],
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --config-file=<stack.yaml> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "lab:passwords": "[\"CANARY-secret-in-list\"]",
              "shelf:zone": "north"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret",
                      "custom": false,
                      "type": "kubernetes:core/v1:Secret",
                      "inputs": {
                          "data": {
                              "a": "CANARY-secret-1"
                          },
                          "stringData": {
                              "a": "CANARY-secret-2"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "data": [],
                          "stringData": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch",
                      "custom": false,
                      "type": "kubernetes:core/v1:SecretPatch",
                      "inputs": {
                          "data": {
                              "a": "CANARY-secret-3"
                          },
                          "stringData": {
                              "a": "CANARY-secret-4"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "data": [],
                          "stringData": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::hashed-asset",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::hashed-asset",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "box": {
                              "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                              "hash": "ffd90860da2f2b9607a59030b6b6028b2f305ed9a6643ece786709a5870eea54",
                              "text": "CANARY-secret-text"
                          }
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "box": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "arn": "arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp",
                          "settings": "{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "arn": [],
                          "settings": []
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-output",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::secret-output",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "CANARY-secret-output"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ]
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "id": "replaced-by-nested-key-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "outputs": {
                          "__defaults": [
                              "title"
                          ],
                          "length": 0,
                          "revision": 1,
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "new"
                          },
                          "title": "replaced-by-1a2b3c4"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "title"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf.row": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "title": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "id": "unknown-trigger-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "1"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::deleted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::deleted",
                      "custom": true,
                      "id": "deleted-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code"
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-nested-key-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "outputs": {
                          "__defaults": [
                              "title"
                          ],
                          "length": 0,
                          "revision": 1,
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-import-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-read-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "delete": true,
                      "id": "unknown-trigger-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "1"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "import-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "importID": "spare-1",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::let-go",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code"
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::let-go",
                      "custom": true,
                      "id": "let-go-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "read-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "id": "replaced-by-read-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "id": "spare-2",
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-nested-key-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "outputs": {
                          "__defaults": [
                              "title"
                          ],
                          "length": 0,
                          "revision": 1,
                          "shelf": {
                              "row": "old"
                          },
                          "title": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__defaults": [
                              "title"
                          ],
                          "shelf": {
                              "row": "new"
                          },
                          "title": "replaced-by-1a2b3c4"
                      },
                      "outputs": {
                          "__defaults": [
                              "title"
                          ],
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": {
                              "row": "new"
                          },
                          "title": "replaced-by-1a2b3c4"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "shelf",
                      "title"
                  ],
                  "replaceReasons": [
                      "shelf"
                  ],
                  "detailedDiff": {
                      "shelf.row": {
                          "kind": "update-replace",
                          "inputDiff": false
                      },
                      "title": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-import-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import",
                      "custom": true,
                      "id": "spare-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "importID": "spare-1",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-by-read-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read",
                      "custom": true,
                      "id": "spare-2",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "external": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "delete": true,
                      "id": "unknown-trigger-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "1"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "replacementTrigger": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::kept",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::kept",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::kept",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::z-new-name",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::a-old-name",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::z-new-name",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "aliases": [
                          "urn:pulumi:dev::lab::lab:index:Desk::a-old-name"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::first",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::first",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::first",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::second",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::second",
                      "custom": true,
                      "id": "<id-3>",
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::second",
                      "custom": true,
                      "type": "pulumi:providers:shelf",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::only-protected",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::only-protected",
                      "custom": true,
                      "id": "only-protected-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code",
                          "length": 1,
                          "revision": 1
                      },
                      "outputs": {
                          "__provider": "code",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": [],
                          "length": [],
                          "revision": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::only-protected",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "__provider": "code",
                          "length": 2,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": [],
                          "length": [],
                          "revision": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references",
                      "custom": true,
                      "id": "unchanged-with-references-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "a": "fixed",
                          "b": "fixed",
                          "c": "fixed",
                          "d": "fixed",
                          "e": "fixed"
                      },
                      "outputs": {
                          "a": "fixed",
                          "b": "fixed",
                          "c": "fixed",
                          "d": "fixed",
                          "e": "fixed",
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "a": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "b": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "c": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "d": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "e": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "replaceWith": [
                          "urn:pulumi:dev::lab::lab:index:Desk::z-new-name",
                          "urn:pulumi:dev::lab::lab:index:Desk::kept"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "a": "fixed",
                          "b": "fixed",
                          "c": "fixed",
                          "d": "fixed",
                          "e": "fixed"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "a": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "b": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "c": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "d": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "e": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "replaceWith": [
                          "urn:pulumi:dev::lab::lab:index:Desk::z-new-name",
                          "urn:pulumi:dev::lab::lab:index:Desk::kept"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-provider",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-provider",
                      "custom": true,
                      "id": "other-provider-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::first::<id-2>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-provider",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider",
                      "custom": true,
                      "id": "unchanged-with-other-default-provider-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::component",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "__provider": "code",
                          "size": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "__provider": [],
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "__provider": "code",
                          "size": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "__provider": [],
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot",
                      "custom": true,
                      "id": "added-after-dot-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1"
                          },
                          "style": "dotted"
                      },
                      "outputs": {
                          "labels": {
                              "a": "1"
                          },
                          "length": 0,
                          "revision": 1,
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "labels": {
                              "a": "1",
                              "b.c": "2"
                          },
                          "style": "dotted"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "labels"
                  ],
                  "detailedDiff": {
                      "labels.[\"b.c\"]": {
                          "kind": "add",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::lists",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::lists",
                      "custom": true,
                      "id": "lists-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "grows": [
                              "a",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g"
                          ],
                          "middle": [
                              "a",
                              "b",
                              "c"
                          ],
                          "nested": [
                              {
                                  "ports": [
                                      1,
                                      2
                                  ]
                              }
                          ],
                          "noShorter": [
                              "a",
                              "b"
                          ],
                          "shrinks": [
                              "a",
                              "x",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g",
                              "y"
                          ]
                      },
                      "outputs": {
                          "grows": [
                              "a",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g"
                          ],
                          "length": 0,
                          "middle": [
                              "a",
                              "b",
                              "c"
                          ],
                          "nested": [
                              {
                                  "ports": [
                                      1,
                                      2
                                  ]
                              }
                          ],
                          "noShorter": [
                              "a",
                              "b"
                          ],
                          "revision": 1,
                          "shrinks": [
                              "a",
                              "x",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g",
                              "y"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "grows": [],
                          "middle": [],
                          "nested": [],
                          "noShorter": [],
                          "shrinks": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::lists",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "grows": [
                              "a",
                              "x",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g",
                              "y"
                          ],
                          "middle": [
                              "a",
                              "x",
                              "b",
                              "c"
                          ],
                          "nested": [
                              {
                                  "ports": [
                                      0,
                                      1,
                                      2
                                  ]
                              }
                          ],
                          "noShorter": [
                              "b",
                              "c"
                          ],
                          "shrinks": [
                              "a",
                              "b",
                              "c",
                              "d",
                              "e",
                              "f",
                              "g"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "grows": [],
                          "middle": [],
                          "nested": [],
                          "noShorter": [],
                          "shrinks": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "grows",
                      "middle",
                      "nested",
                      "noShorter",
                      "shrinks"
                  ],
                  "detailedDiff": {
                      "grows[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[2]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[3]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[4]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[5]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[6]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "grows[7]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "grows[8]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "middle[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "middle[2]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "middle[3]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "nested[0].ports[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "nested[0].ports[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "nested[0].ports[2]": {
                          "kind": "add",
                          "inputDiff": false
                      },
                      "noShorter[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "noShorter[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[1]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[2]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[3]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[4]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[5]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[6]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "shrinks[7]": {
                          "kind": "delete",
                          "inputDiff": false
                      },
                      "shrinks[8]": {
                          "kind": "delete",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::loses-marks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::loses-marks",
                      "custom": true,
                      "id": "loses-marks-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "beside": {
                              "CANARY-secret-in-map": "1",
                              "plain": "old"
                          },
                          "copy": "old",
                          "labels": {
                              "key": "[secret]"
                          },
                          "rules": [
                              {
                                  "key": "[secret]"
                              },
                              "[secret]"
                          ]
                      },
                      "outputs": {
                          "beside": {
                              "CANARY-secret-in-map": "1",
                              "plain": "old"
                          },
                          "copy": "old",
                          "labels": {
                              "key": "CANARY-secret-old"
                          },
                          "length": 0,
                          "revision": 1,
                          "rules": [
                              {
                                  "key": "CANARY-secret-old"
                              },
                              "CANARY-secret-kept"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "beside": [],
                          "copy": [],
                          "labels": [],
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::loses-marks",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "beside": {
                              "CANARY-secret-in-map": "1",
                              "plain": "new"
                          },
                          "copy": "CANARY-secret-in-map",
                          "labels": {
                              "key": "CANARY-secret-in-map"
                          },
                          "rules": [
                              {
                                  "key": "CANARY-secret-in-item"
                              },
                              "[secret]"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "beside": [],
                          "copy": [],
                          "labels": [],
                          "rules": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "beside",
                      "copy",
                      "labels",
                      "rules"
                  ],
                  "detailedDiff": {
                      "beside.plain": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "copy": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.key": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "rules[0].key": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs",
                      "custom": true,
                      "id": "reports-equal-inputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 1,
                          "reports": [
                              "length",
                              "revision.a"
                          ],
                          "revision": {
                              "a": 1
                          },
                          "text": "abc"
                      },
                      "outputs": {
                          "length": 3,
                          "reports": [
                              "length",
                              "revision.a"
                          ],
                          "revision": 1,
                          "text": "abc"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 1,
                          "reports": [
                              "length",
                              "revision.a"
                          ],
                          "revision": {
                              "a": 1
                          },
                          "text": "abc"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": {
                      "length": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "revision.a": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs",
                      "custom": true,
                      "id": "reports-new-inputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length",
                              "revision"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 5,
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "revision": 7
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": {
                      "length": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "revision": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths",
                      "custom": true,
                      "id": "reports-odd-paths-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "becomes": 1,
                          "labels": {
                              "a": "old"
                          },
                          "limits": {
                              "size": 1
                          },
                          "reports": [
                              "labels",
                              "labels.a",
                              "tags.[0]",
                              "absent.key",
                              "limits.size",
                              "was[0]",
                              "becomes[0]"
                          ],
                          "tags": [
                              "old"
                          ],
                          "was": [
                              "a"
                          ]
                      },
                      "outputs": {
                          "becomes": 1,
                          "labels": {
                              "a": "old"
                          },
                          "length": 0,
                          "limits": {
                              "size": 1
                          },
                          "reports": [
                              "labels",
                              "labels.a",
                              "tags.[0]",
                              "absent.key",
                              "limits.size",
                              "was[0]",
                              "becomes[0]"
                          ],
                          "revision": 1,
                          "tags": [
                              "old"
                          ],
                          "was": [
                              "a"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "becomes": [],
                          "labels": [],
                          "limits": [],
                          "reports": [],
                          "tags": [],
                          "was": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "becomes": [
                              "a"
                          ],
                          "labels": {
                              "a": "new"
                          },
                          "limits": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "reports": [
                              "labels",
                              "labels.a",
                              "tags.[0]",
                              "absent.key",
                              "limits.size",
                              "was[0]",
                              "becomes[0]"
                          ],
                          "tags": [
                              "new"
                          ],
                          "was": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "becomes": [],
                          "labels": [],
                          "limits": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "reports": [],
                          "tags": [],
                          "was": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "becomes",
                      "labels",
                      "limits",
                      "tags",
                      "was"
                  ],
                  "detailedDiff": {
                      "absent.key": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "becomes[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "labels.a": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "limits.size": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "tags.[0]": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "was[0]": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs",
                      "custom": true,
                      "id": "reports-outputs-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "text": "short"
                      },
                      "outputs": {
                          "length": 5,
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "revision": 1,
                          "text": "short"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length",
                              "revision"
                          ],
                          "text": "much longer"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "diffReasons": [
                      "text"
                  ],
                  "detailedDiff": {
                      "length": {
                          "kind": "update",
                          "inputDiff": false
                      },
                      "revision": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input",
                      "custom": true,
                      "id": "reports-removed-input-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "length": 5,
                          "reports": [
                              "length"
                          ]
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "length"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "length"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": {
                      "length": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output",
                      "custom": true,
                      "id": "reports-removed-input-of-unknown-output-1",
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "revision"
                          ],
                          "revision": 7
                      },
                      "outputs": {
                          "length": 0,
                          "reports": [
                              "revision"
                          ],
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "revision": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output",
                      "custom": true,
                      "type": "shelf:index:Crate",
                      "inputs": {
                          "reports": [
                              "revision"
                          ]
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": {
                      "revision": {
                          "kind": "update",
                          "inputDiff": false
                      }
                  }
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::default",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::default",
                      "custom": true,
                      "id": "default-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "fixed",
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "name": "fixed",
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::default",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "name": "fixed",
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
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
          "diagnostics": [
              {
                  "message": " \n",
                  "severity": "info"
              }
          ],
          "duration": 0,
          "changeSummary": {
              "create": 5,
              "delete": 1,
              "replace": 4,
              "same": 9,
              "update": 11
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"lab:passwords":"[\"CANARY-secret-in-list\"]","shelf:zone":"north"}}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":"this is progress, and is not logged\n","color":"never","severity":"info","ephemeral":true}}
      {"sequence":0,"timestamp":0,"diagnosticEvent":{"message":" \n","color":"never","severity":"info"}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret","type":"kubernetes:core/v1:Secret","old":null,"new":{"type":"kubernetes:core/v1:Secret","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"data":{"a":"CANARY-secret-1"},"stringData":{"a":"CANARY-secret-2"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret","type":"kubernetes:core/v1:Secret","old":null,"new":{"type":"kubernetes:core/v1:Secret","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"data":{"a":"CANARY-secret-1"},"stringData":{"a":"CANARY-secret-2"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch","type":"kubernetes:core/v1:SecretPatch","old":null,"new":{"type":"kubernetes:core/v1:SecretPatch","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"data":{"a":"CANARY-secret-3"},"stringData":{"a":"CANARY-secret-4"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch","type":"kubernetes:core/v1:SecretPatch","old":null,"new":{"type":"kubernetes:core/v1:SecretPatch","urn":"urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"data":{"a":"CANARY-secret-3"},"stringData":{"a":"CANARY-secret-4"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::lab:index:Desk::hashed-asset","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::hashed-asset","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","hash":"ffd90860da2f2b9607a59030b6b6028b2f305ed9a6643ece786709a5870eea54","text":"<contents elided>"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::lab:index:Desk::hashed-asset","type":"lab:index:Desk","old":null,"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::hashed-asset","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"box":{"4dabf18193072939515e22adb298388d":"c44067f5952c0a294b673a41bacd8c17","hash":"ffd90860da2f2b9607a59030b6b6028b2f305ed9a6643ece786709a5870eea54","text":"<contents elided>"}},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0","custom":true,"id":"","parent":"","inputs":{"__internal":{},"version":"1.0.0","zone":"north"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0","type":"pulumi:providers:shelf","old":null,"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0","custom":true,"id":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","parent":"","inputs":{"__internal":{},"version":"1.0.0","zone":"north"},"outputs":{"version":"1.0.0","zone":"north"},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"arn":"arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp","settings":"{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings","type":"shelf:index:Crate","old":null,"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"arn":"arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp","settings":"{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"},"outputs":{"arn":"arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp","length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","settings":"{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-output","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-output","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-secret-output"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-output","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::secret-output","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"CANARY-secret-output"},"outputs":{"length":20,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","title"],"detailedDiff":{"shelf.row":{"diffKind":"update-replace","inputDiff":false},"title":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"delete":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"outputs":{"__defaults":["title"],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","title"],"detailedDiff":{"shelf.row":{"diffKind":"update-replace","inputDiff":false},"title":{"diffKind":"update","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"delete":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"outputs":{"__defaults":["title"],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","title"],"detailedDiff":{"shelf.row":{"diffKind":"update-replace","inputDiff":false},"title":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"delete":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"outputs":{"__defaults":["title"],"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":{"row":"new"},"title":"replaced-by-1a2b3c4"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf","title"],"detailedDiff":{"shelf.row":{"diffKind":"update-replace","inputDiff":false},"title":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"delete":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key","custom":true,"delete":true,"id":"replaced-by-nested-key-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__defaults":["title"],"shelf":{"row":"old"},"title":"old"},"outputs":{"__defaults":["title"],"length":0,"revision":1,"shelf":{"row":"old"},"title":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"delete":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"delete":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"delete":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"delete":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger","custom":true,"delete":true,"id":"unknown-trigger-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Crate::deleted","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Crate::deleted","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::deleted","custom":true,"id":"deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"import-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"import-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"delete":true,"id":"replaced-by-import-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"delete":true,"id":"replaced-by-import-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"id":"spare-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"delete":true,"id":"replaced-by-import-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import","custom":true,"delete":true,"id":"replaced-by-import-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"__provider":"code"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::let-go","custom":true,"id":"let-go-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{"__provider":"code"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"read-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"read-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"delete":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"delete":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"delete":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"id":"spare-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","external":true,"inputs":{},"outputs":{"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"delete":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read","custom":true,"delete":true,"id":"replaced-by-read-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::kept","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk::z-new-name","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::a-old-name","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::z-new-name","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk::z-new-name","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::a-old-name","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::z-new-name","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::first","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","custom":true,"id":"<id-3>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","custom":true,"id":"<id-3>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::second","custom":true,"id":"<id-3>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","length":1,"revision":1},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"__provider":"code","length":2,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","length":1,"revision":1},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::only-protected","custom":true,"id":"only-protected-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{"__provider":"code","length":2,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"outputs":{"__provider":"code","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","custom":true,"id":"unchanged-with-references-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed"},"outputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","custom":true,"id":"unchanged-with-references-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed"},"outputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references","custom":true,"id":"unchanged-with-references-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed"},"outputs":{"a":"fixed","b":"fixed","c":"fixed","d":"fixed","e":"fixed","length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","custom":true,"id":"other-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::first::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","custom":true,"id":"other-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::first::<id-2>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-provider","custom":true,"id":"other-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","custom":true,"id":"unchanged-with-other-default-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","custom":true,"id":"unchanged-with-other-default-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider","custom":true,"id":"unchanged-with-other-default-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"__provider":"code","size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{"zone":"north"},"outputs":{},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{"zone":"north"},"outputs":{"zone":"north"},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","custom":true,"id":"added-after-dot-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"dotted"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","b.c":"2"},"style":"dotted"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"b.c\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","custom":true,"id":"added-after-dot-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1"},"style":"dotted"},"outputs":{"labels":{"a":"1"},"length":0,"revision":1,"style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot","custom":true,"id":"added-after-dot-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"labels":{"a":"1","b.c":"2"},"style":"dotted"},"outputs":{"labels":{"a":"1","b.c":"2"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","style":"dotted"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["labels"],"detailedDiff":{"labels.[\"b.c\"]":{"diffKind":"add","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","custom":true,"id":"lists-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"grows":["a","b","c","d","e","f","g"],"middle":["a","b","c"],"nested":[{"ports":[1,2]}],"noShorter":["a","b"],"shrinks":["a","x","b","c","d","e","f","g","y"]},"outputs":{"grows":["a","b","c","d","e","f","g"],"length":0,"middle":["a","b","c"],"nested":[{"ports":[1,2]}],"noShorter":["a","b"],"revision":1,"shrinks":["a","x","b","c","d","e","f","g","y"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"grows":["a","x","b","c","d","e","f","g","y"],"middle":["a","x","b","c"],"nested":[{"ports":[0,1,2]}],"noShorter":["b","c"],"shrinks":["a","b","c","d","e","f","g"]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["grows","middle","nested","noShorter","shrinks"],"detailedDiff":{"grows[1]":{"diffKind":"update","inputDiff":false},"grows[2]":{"diffKind":"update","inputDiff":false},"grows[3]":{"diffKind":"update","inputDiff":false},"grows[4]":{"diffKind":"update","inputDiff":false},"grows[5]":{"diffKind":"update","inputDiff":false},"grows[6]":{"diffKind":"update","inputDiff":false},"grows[7]":{"diffKind":"add","inputDiff":false},"grows[8]":{"diffKind":"add","inputDiff":false},"middle[1]":{"diffKind":"update","inputDiff":false},"middle[2]":{"diffKind":"update","inputDiff":false},"middle[3]":{"diffKind":"add","inputDiff":false},"nested[0].ports[0]":{"diffKind":"update","inputDiff":false},"nested[0].ports[1]":{"diffKind":"update","inputDiff":false},"nested[0].ports[2]":{"diffKind":"add","inputDiff":false},"noShorter[0]":{"diffKind":"update","inputDiff":false},"noShorter[1]":{"diffKind":"update","inputDiff":false},"shrinks[1]":{"diffKind":"update","inputDiff":false},"shrinks[2]":{"diffKind":"update","inputDiff":false},"shrinks[3]":{"diffKind":"update","inputDiff":false},"shrinks[4]":{"diffKind":"update","inputDiff":false},"shrinks[5]":{"diffKind":"update","inputDiff":false},"shrinks[6]":{"diffKind":"update","inputDiff":false},"shrinks[7]":{"diffKind":"delete","inputDiff":false},"shrinks[8]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","custom":true,"id":"lists-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"grows":["a","b","c","d","e","f","g"],"middle":["a","b","c"],"nested":[{"ports":[1,2]}],"noShorter":["a","b"],"shrinks":["a","x","b","c","d","e","f","g","y"]},"outputs":{"grows":["a","b","c","d","e","f","g"],"length":0,"middle":["a","b","c"],"nested":[{"ports":[1,2]}],"noShorter":["a","b"],"revision":1,"shrinks":["a","x","b","c","d","e","f","g","y"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::lists","custom":true,"id":"lists-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"grows":["a","x","b","c","d","e","f","g","y"],"middle":["a","x","b","c"],"nested":[{"ports":[0,1,2]}],"noShorter":["b","c"],"shrinks":["a","b","c","d","e","f","g"]},"outputs":{"grows":["a","x","b","c","d","e","f","g","y"],"length":0,"middle":["a","x","b","c"],"nested":[{"ports":[0,1,2]}],"noShorter":["b","c"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shrinks":["a","b","c","d","e","f","g"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["grows","middle","nested","noShorter","shrinks"],"detailedDiff":{"grows[1]":{"diffKind":"update","inputDiff":false},"grows[2]":{"diffKind":"update","inputDiff":false},"grows[3]":{"diffKind":"update","inputDiff":false},"grows[4]":{"diffKind":"update","inputDiff":false},"grows[5]":{"diffKind":"update","inputDiff":false},"grows[6]":{"diffKind":"update","inputDiff":false},"grows[7]":{"diffKind":"add","inputDiff":false},"grows[8]":{"diffKind":"add","inputDiff":false},"middle[1]":{"diffKind":"update","inputDiff":false},"middle[2]":{"diffKind":"update","inputDiff":false},"middle[3]":{"diffKind":"add","inputDiff":false},"nested[0].ports[0]":{"diffKind":"update","inputDiff":false},"nested[0].ports[1]":{"diffKind":"update","inputDiff":false},"nested[0].ports[2]":{"diffKind":"add","inputDiff":false},"noShorter[0]":{"diffKind":"update","inputDiff":false},"noShorter[1]":{"diffKind":"update","inputDiff":false},"shrinks[1]":{"diffKind":"update","inputDiff":false},"shrinks[2]":{"diffKind":"update","inputDiff":false},"shrinks[3]":{"diffKind":"update","inputDiff":false},"shrinks[4]":{"diffKind":"update","inputDiff":false},"shrinks[5]":{"diffKind":"update","inputDiff":false},"shrinks[6]":{"diffKind":"update","inputDiff":false},"shrinks[7]":{"diffKind":"delete","inputDiff":false},"shrinks[8]":{"diffKind":"delete","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","custom":true,"id":"loses-marks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"beside":{"CANARY-secret-in-map":"1","plain":"old"},"copy":"old","labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"rules":[{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"beside":{"CANARY-secret-in-map":"1","plain":"old"},"copy":"old","labels":{"key":"CANARY-secret-old"},"length":0,"revision":1,"rules":[{"key":"CANARY-secret-old"},"CANARY-secret-kept"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"beside":{"CANARY-secret-in-map":"1","plain":"new"},"copy":"CANARY-secret-in-map","labels":{"key":"CANARY-secret-in-map"},"rules":[{"key":"CANARY-secret-in-item"},{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["beside","copy","labels","rules"],"detailedDiff":{"beside.plain":{"diffKind":"update","inputDiff":false},"copy":{"diffKind":"update","inputDiff":false},"labels.key":{"diffKind":"update","inputDiff":false},"rules[0].key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","custom":true,"id":"loses-marks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"beside":{"CANARY-secret-in-map":"1","plain":"old"},"copy":"old","labels":{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},"rules":[{"key":{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}},{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"beside":{"CANARY-secret-in-map":"1","plain":"old"},"copy":"old","labels":{"key":"CANARY-secret-old"},"length":0,"revision":1,"rules":[{"key":"CANARY-secret-old"},"CANARY-secret-kept"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::loses-marks","custom":true,"id":"loses-marks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"beside":{"CANARY-secret-in-map":"1","plain":"new"},"copy":"CANARY-secret-in-map","labels":{"key":"CANARY-secret-in-map"},"rules":[{"key":"CANARY-secret-in-item"},{"4dabf18193072939515e22adb298388d":"1b47061264138c4ac30d75fd1eb44270","ciphertext":"[secret]"}]},"outputs":{"beside":{"CANARY-secret-in-map":"1","plain":"new"},"copy":"CANARY-secret-in-map","labels":{"key":"CANARY-secret-in-map"},"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","rules":[{"key":"CANARY-secret-in-item"},"CANARY-secret-kept"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["beside","copy","labels","rules"],"detailedDiff":{"beside.plain":{"diffKind":"update","inputDiff":false},"copy":{"diffKind":"update","inputDiff":false},"labels.key":{"diffKind":"update","inputDiff":false},"rules[0].key":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","custom":true,"id":"reports-equal-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":1,"reports":["length","revision.a"],"revision":{"a":1},"text":"abc"},"outputs":{"length":3,"reports":["length","revision.a"],"revision":1,"text":"abc"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":1,"reports":["length","revision.a"],"revision":{"a":1},"text":"abc"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision.a":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","custom":true,"id":"reports-equal-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":1,"reports":["length","revision.a"],"revision":{"a":1},"text":"abc"},"outputs":{"length":3,"reports":["length","revision.a"],"revision":1,"text":"abc"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs","custom":true,"id":"reports-equal-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":1,"reports":["length","revision.a"],"revision":{"a":1},"text":"abc"},"outputs":{"length":3,"reports":["length","revision.a"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"abc"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision.a":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","custom":true,"id":"reports-new-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"]},"outputs":{"length":0,"reports":["length","revision"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":5,"reports":["length","revision"],"revision":7},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","custom":true,"id":"reports-new-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"]},"outputs":{"length":0,"reports":["length","revision"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs","custom":true,"id":"reports-new-inputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":5,"reports":["length","revision"],"revision":7},"outputs":{"length":0,"reports":["length","revision"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","custom":true,"id":"reports-odd-paths-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"becomes":1,"labels":{"a":"old"},"limits":{"size":1},"reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"tags":["old"],"was":["a"]},"outputs":{"becomes":1,"labels":{"a":"old"},"length":0,"limits":{"size":1},"reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"revision":1,"tags":["old"],"was":["a"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"becomes":["a"],"labels":{"a":"new"},"limits":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"tags":["new"],"was":1},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["becomes","labels","limits","tags","was"],"detailedDiff":{"absent.key":{"diffKind":"update","inputDiff":false},"becomes[0]":{"diffKind":"update","inputDiff":false},"labels":{"diffKind":"update","inputDiff":false},"labels.a":{"diffKind":"update","inputDiff":false},"limits.size":{"diffKind":"update","inputDiff":false},"tags.[0]":{"diffKind":"update","inputDiff":false},"was[0]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","custom":true,"id":"reports-odd-paths-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"becomes":1,"labels":{"a":"old"},"limits":{"size":1},"reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"tags":["old"],"was":["a"]},"outputs":{"becomes":1,"labels":{"a":"old"},"length":0,"limits":{"size":1},"reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"revision":1,"tags":["old"],"was":["a"]},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths","custom":true,"id":"reports-odd-paths-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"becomes":["a"],"labels":{"a":"new"},"limits":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"tags":["new"],"was":1},"outputs":{"becomes":["a"],"labels":{"a":"new"},"length":0,"limits":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","reports":["labels","labels.a","tags.[0]","absent.key","limits.size","was[0]","becomes[0]"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","tags":["new"],"was":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["becomes","labels","limits","tags","was"],"detailedDiff":{"absent.key":{"diffKind":"update","inputDiff":false},"becomes[0]":{"diffKind":"update","inputDiff":false},"labels":{"diffKind":"update","inputDiff":false},"labels.a":{"diffKind":"update","inputDiff":false},"limits.size":{"diffKind":"update","inputDiff":false},"tags.[0]":{"diffKind":"update","inputDiff":false},"was[0]":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","custom":true,"id":"reports-outputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"],"text":"short"},"outputs":{"length":5,"reports":["length","revision"],"revision":1,"text":"short"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"],"text":"much longer"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","custom":true,"id":"reports-outputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"],"text":"short"},"outputs":{"length":5,"reports":["length","revision"],"revision":1,"text":"short"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs","custom":true,"id":"reports-outputs-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length","revision"],"text":"much longer"},"outputs":{"length":11,"reports":["length","revision"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"much longer"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"length":{"diffKind":"update","inputDiff":false},"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","custom":true,"id":"reports-removed-input-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":5,"reports":["length"]},"outputs":{"length":0,"reports":["length"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length"]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","custom":true,"id":"reports-removed-input-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"length":5,"reports":["length"]},"outputs":{"length":0,"reports":["length"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input","custom":true,"id":"reports-removed-input-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["length"]},"outputs":{"length":0,"reports":["length"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"length":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","custom":true,"id":"reports-removed-input-of-unknown-output-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["revision"],"revision":7},"outputs":{"length":0,"reports":["revision"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["revision"]},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","type":"shelf:index:Crate","old":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","custom":true,"id":"reports-removed-input-of-unknown-output-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["revision"],"revision":7},"outputs":{"length":0,"reports":["revision"],"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Crate","urn":"urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output","custom":true,"id":"reports-removed-input-of-unknown-output-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"reports":["revision"]},"outputs":{"length":0,"reports":["revision"],"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":{"revision":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","custom":true,"id":"default-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"fixed","text":"old"},"outputs":{"length":3,"name":"fixed","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"fixed","text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","custom":true,"id":"default-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"fixed","text":"old"},"outputs":{"length":3,"name":"fixed","revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::default","custom":true,"id":"default-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"name":"fixed","text":"new"},"outputs":{"length":3,"name":"fixed","revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":5,"delete":1,"replace":4,"same":9,"update":11},"PolicyPacks":{},"isPreview":true,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "294a449188e3da4517a05ae33e5c1307bbafa419a82735db7986e01d5ec6b1c0",
              "version": "v3.274.1"
          },
          "config": {
              "lab:passwords": [
                  "CANARY-secret-in-list"
              ],
              "shelf:zone": "north"
          },
          "resourcePlans": {
              "urn:pulumi:dev::lab::kubernetes:core/v1:Secret::secret": {
                  "goal": {
                      "type": "kubernetes:core/v1:Secret",
                      "name": "secret",
                      "custom": false,
                      "inputDiff": {
                          "adds": {
                              "data": {
                                  "a": "CANARY-secret-1"
                              },
                              "stringData": {
                                  "a": "CANARY-secret-2"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "propertyDependencies": {
                          "data": [],
                          "stringData": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::kubernetes:core/v1:SecretPatch::patch": {
                  "goal": {
                      "type": "kubernetes:core/v1:SecretPatch",
                      "name": "patch",
                      "custom": false,
                      "inputDiff": {
                          "adds": {
                              "data": {
                                  "a": "CANARY-secret-3"
                              },
                              "stringData": {
                                  "a": "CANARY-secret-4"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "propertyDependencies": {
                          "data": [],
                          "stringData": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::lab:index:Desk::component": {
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
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "propertyDependencies": {
                          "__provider": [],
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
              "urn:pulumi:dev::lab::lab:index:Desk::hashed-asset": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "hashed-asset",
                      "custom": false,
                      "inputDiff": {
                          "adds": {
                              "box": {
                                  "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
                                  "hash": "ffd90860da2f2b9607a59030b6b6028b2f305ed9a6643ece786709a5870eea54",
                                  "text": "CANARY-secret-text"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "propertyDependencies": {
                          "box": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": null,
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::lab:index:Desk::kept": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "kept",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::lab:index:Desk::z-new-name": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "z-new-name",
                      "custom": false,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "structuredAliases": [
                          {
                              "URN": "",
                              "Name": "a-old-name",
                              "Type": "",
                              "Project": "",
                              "Stack": "",
                              "Parent": "",
                              "NoParent": false
                          }
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "zone": "north"
                          }
                      },
                      "outputDiff": {},
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "zone": "north"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default_1_0_0",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "version": "1.0.0",
                              "zone": "north"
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
                      "version": "1.0.0",
                      "zone": "north"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::first": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "first",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::second": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "second",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {},
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev": {
                  "goal": {
                      "type": "pulumi:pulumi:Stack",
                      "name": "lab-dev",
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
              "urn:pulumi:dev::lab::shelf:index:Crate::added-after-dot": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "added-after-dot",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "labels": {
                                  "a": "1",
                                  "b.c": "2"
                              }
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "labels": [],
                          "style": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "labels": {
                          "a": "1",
                          "b.c": "2"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "style": "dotted"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::deleted": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::lists": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "lists",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "grows": [
                                  "a",
                                  "x",
                                  "b",
                                  "c",
                                  "d",
                                  "e",
                                  "f",
                                  "g",
                                  "y"
                              ],
                              "middle": [
                                  "a",
                                  "x",
                                  "b",
                                  "c"
                              ],
                              "nested": [
                                  {
                                      "ports": [
                                          0,
                                          1,
                                          2
                                      ]
                                  }
                              ],
                              "noShorter": [
                                  "b",
                                  "c"
                              ],
                              "shrinks": [
                                  "a",
                                  "b",
                                  "c",
                                  "d",
                                  "e",
                                  "f",
                                  "g"
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "grows": [],
                          "middle": [],
                          "nested": [],
                          "noShorter": [],
                          "shrinks": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "grows": [
                          "a",
                          "x",
                          "b",
                          "c",
                          "d",
                          "e",
                          "f",
                          "g",
                          "y"
                      ],
                      "length": 0,
                      "middle": [
                          "a",
                          "x",
                          "b",
                          "c"
                      ],
                      "nested": [
                          {
                              "ports": [
                                  0,
                                  1,
                                  2
                              ]
                          }
                      ],
                      "noShorter": [
                          "b",
                          "c"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shrinks": [
                          "a",
                          "b",
                          "c",
                          "d",
                          "e",
                          "f",
                          "g"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::loses-marks": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "loses-marks",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "beside": {
                                  "CANARY-secret-in-map": "1",
                                  "plain": "new"
                              },
                              "copy": "CANARY-secret-in-map",
                              "labels": {
                                  "key": "CANARY-secret-in-map"
                              },
                              "rules": [
                                  {
                                      "key": "CANARY-secret-in-item"
                                  },
                                  {
                                      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                                      "ciphertext": "<ciphertext>"
                                  }
                              ]
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "beside": [],
                          "copy": [],
                          "labels": [],
                          "rules": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "beside": {
                          "CANARY-secret-in-map": "1",
                          "plain": "new"
                      },
                      "copy": "CANARY-secret-in-map",
                      "labels": {
                          "key": "CANARY-secret-in-map"
                      },
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "rules": [
                          {
                              "key": "CANARY-secret-in-item"
                          },
                          "CANARY-secret-kept"
                      ]
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::marks-in-strings": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "marks-in-strings",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "arn": "arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp",
                              "settings": "{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "arn": [],
                          "settings": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "arn": "arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp",
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "settings": "{\"login\": {\"4dabf18193072939515e22adb298388d\": \"1b47061264138c4ac30d75fd1eb44270\", \"value\": \"CANARY-secret-in-json\"}}"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::only-protected": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "only-protected",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "length": 2,
                              "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__provider": [],
                          "length": [],
                          "revision": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "__provider": "code",
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::replaced-by-nested-key": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "replaced-by-nested-key",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": {
                                  "row": "new"
                              },
                              "title": "replaced-by-1a2b3c4"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "__defaults": [],
                          "shelf": [],
                          "title": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "__defaults": [
                          "title"
                      ],
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": {
                          "row": "new"
                      },
                      "title": "replaced-by-1a2b3c4"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-equal-inputs": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-equal-inputs",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "reports": [
                          "length",
                          "revision.a"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "abc"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-new-inputs": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-new-inputs",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "length": 5,
                              "revision": 7
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "length": [],
                          "reports": [],
                          "revision": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "reports": [
                          "length",
                          "revision"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-odd-paths": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-odd-paths",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "becomes": [
                                  "a"
                              ],
                              "labels": {
                                  "a": "new"
                              },
                              "limits": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                              "tags": [
                                  "new"
                              ],
                              "was": 1
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "becomes": [],
                          "labels": [],
                          "limits": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "reports": [],
                          "tags": [],
                          "was": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "becomes": [
                          "a"
                      ],
                      "labels": {
                          "a": "new"
                      },
                      "length": 0,
                      "limits": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "reports": [
                          "labels",
                          "labels.a",
                          "tags.[0]",
                          "absent.key",
                          "limits.size",
                          "was[0]",
                          "becomes[0]"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "tags": [
                          "new"
                      ],
                      "was": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-outputs": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-outputs",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "much longer"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 11,
                      "reports": [
                          "length",
                          "revision"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "much longer"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-removed-input",
                      "custom": true,
                      "inputDiff": {
                          "deletes": [
                              "length"
                          ]
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "reports": [
                          "length"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::reports-removed-input-of-unknown-output": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "reports-removed-input-of-unknown-output",
                      "custom": true,
                      "inputDiff": {
                          "deletes": [
                              "revision"
                          ]
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "reports": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 0,
                      "reports": [
                          "revision"
                      ],
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Crate::unchanged-with-references": {
                  "goal": {
                      "type": "shelf:index:Crate",
                      "name": "unchanged-with-references",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::default"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "a": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "b": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "c": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "d": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ],
                          "e": [
                              "urn:pulumi:dev::lab::shelf:index:Item::default"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "a": "fixed",
                      "b": "fixed",
                      "c": "fixed",
                      "d": "fixed",
                      "e": "fixed",
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::default": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "name": [],
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "update"
                  ],
                  "state": {
                      "length": 3,
                      "name": "fixed",
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::other-provider": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "other-provider",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::second::<id-3>",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-import": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced-by-import",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "id": "spare-1",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "delete-replaced"
                  ],
                  "state": {
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-by-read": {
                  "steps": [
                      "delete-replaced"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::secret-output": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "secret-output",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "text": "CANARY-secret-output"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "additionalSecretOutputs": [
                          "text"
                      ],
                      "customTimeouts": {}
                  },
                  "steps": [
                      "create"
                  ],
                  "state": {
                      "length": 20,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "text": {
                          "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
                          "ciphertext": "<ciphertext>"
                      }
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-other-default-provider": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged-with-other-default-provider",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default_1_0_0::04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::unknown-trigger": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unknown-trigger",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev --config-file=<secrets.json>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "sluiceway:secret0": {
          "value": "\"CANARY-secret-kept\"",
          "secret": true
        }
      }
