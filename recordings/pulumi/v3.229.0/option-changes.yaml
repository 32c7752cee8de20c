format: 2
scenario: option-changes
description: Changes of names, parents, providers, hooks and other options. Each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.229.0}
digest: sha256:99e1e7f337db2b56c27ec4e5c4ec1b2e7b7ecc87420bf2897a7fd75fab05c9f0
scenario_digest: sha256:0db277803e0522fb761ada44c4b59ab9
steps:
- deploy: deploy
  files:
    lab/Pulumi.dev.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'shelf:config:region': south, 'shelf:owner': same, 'shelf:zone': a}
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      import pulumi
      from shelf import EDITED, change, declare, item

      hook = [pulumi.ResourceHook("log", lambda _: None)]
      every_hook = pulumi.ResourceHookBinding(before_create=hook, after_update=hook, before_delete=hook)
      text, shelf = change("old", "new"), change("north", "south")


      def renamed(name, **properties):
          return item(change(f"{name}-before", name), change({}, {"aliases": [pulumi.Alias(f"{name}-before")]}), **properties)


      base = item("unchanged-with-hooks", {"hooks": every_hook}, text="same")
      desk = declare(pulumi.ComponentResource, "lab:index:Desk", "component-with-other-input", None, {"size": text})
      own = declare(pulumi.ProviderResource, "shelf", "default-by-name-only", None, {"zone": text})
      item("gets-own-provider", change({}, {"provider": own}))
      item("gets-parent", change({}, {"parent": desk, "aliases": [pulumi.Alias(parent=None)]}))
      item("protected-and-no-longer-retained", change({"retain_on_delete": True}, {"protect": True}))
      moved = renamed("renamed")
      renamed("renamed-and-replaced", shelf=shelf)
      item("unchanged-but-refers-to-renamed", {"depends_on": [moved], "deleted_with": moved, "replace_with": [moved]})
      item("unchanged-but-dependency-is-deleted", {} if EDITED else {"depends_on": [item("deleted-with-hooks", {"hooks": every_hook})]})
      item("gets-dependency", change({}, {"depends_on": [base]}))
      item("gets-dependency-of-a-property", {"depends_on": [base]}, text=change("same", base.text))
      item("updated-with-new-dependency", change({}, {"depends_on": [base]}), text=text)
      item("unchanged-but-reordered", {"ignore_changes": change(["tags", "text"], ["text", "tags"])})
      item(
          "other-options",
          change(
              {"ignore_changes": ["text"], "custom_timeouts": pulumi.CustomTimeouts(create="1m"), "replacement_trigger": "1"},
              {"hide_diffs": ["text"], "custom_timeouts": pulumi.CustomTimeouts(create="2m"), "replace_with": [base]},
          ),
      )
      item("updated-with-hooks", {"hooks": every_hook}, text=text)
      item("replaced-and-loses-hooks", change({"hooks": every_hook}, {}), shelf=shelf)
      item("replaced-with-other-timeout", {"custom_timeouts": pulumi.CustomTimeouts(create=change("1m", "2m"))}, shelf=shelf)
      if EDITED:
          item("created-with-hooks", {"hooks": every_hook})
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
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      v3.229.0
  - run: pulumi preview --json --non-interactive --color=never --stack=dev --save-plan=<plan> --event-log=<plan-events> --show-sames --show-replacement-steps
    in: <root>/lab
    env: {PULUMI_DEBUG_COMMANDS: 'true', PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'false', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
          "config": {
              "shelf:owner": "same",
              "shelf:region": "south",
              "shelf:zone": "a"
          },
          "steps": [
              {
                  "op": "create",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before",
                      "custom": true,
                      "id": "renamed-and-replaced-before-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "aliases": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before"
                      ],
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
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "id": "replaced-and-loses-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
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
                  "op": "create-replacement",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "id": "replaced-with-other-timeout-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 120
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
                  "op": "delete",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks",
                      "custom": true,
                      "id": "deleted-with-hooks-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before",
                      "custom": true,
                      "delete": true,
                      "id": "renamed-and-replaced-before-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-and-loses-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "delete-replaced",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-with-other-timeout-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before",
                      "custom": true,
                      "delete": true,
                      "id": "renamed-and-replaced-before-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "aliases": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before"
                      ],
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
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-and-loses-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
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
                  "op": "replace",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-with-other-timeout-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "south"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                          "shelf": "south"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 120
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
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-parent",
                      "custom": true,
                      "id": "gets-parent-1",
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
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "aliases": [
                          "urn:pulumi:dev::lab::shelf:index:Item::gets-parent"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency",
                      "custom": true,
                      "id": "gets-dependency-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property",
                      "custom": true,
                      "id": "gets-dependency-of-a-property-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "outputs": {
                          "length": 4,
                          "revision": 1,
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                          ]
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider",
                      "custom": true,
                      "id": "gets-own-provider-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-options",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-options",
                      "custom": true,
                      "id": "other-options-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "ignoreChanges": [
                          "text"
                      ],
                      "replacementTrigger": "1"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-options",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {
                          "create": 120
                      },
                      "replaceWith": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "created": "<time>",
                      "modified": "<time>",
                      "hideDiff": [
                          "text"
                      ]
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained",
                      "custom": true,
                      "id": "protected-and-no-longer-retained-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-before",
                      "custom": true,
                      "id": "renamed-before-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "aliases": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-before"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted",
                      "custom": true,
                      "id": "unchanged-but-dependency-is-deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed",
                      "custom": true,
                      "id": "unchanged-but-refers-to-renamed-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-before"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "deletedWith": "urn:pulumi:dev::lab::shelf:index:Item::renamed-before",
                      "replaceWith": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-before"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "deletedWith": "urn:pulumi:dev::lab::shelf:index:Item::renamed",
                      "replaceWith": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered",
                      "custom": true,
                      "id": "unchanged-but-reordered-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "ignoreChanges": [
                          "tags",
                          "text"
                      ]
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "ignoreChanges": [
                          "text",
                          "tags"
                      ]
                  },
                  "detailedDiff": null
              },
              {
                  "op": "same",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks",
                      "custom": true,
                      "id": "unchanged-with-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "outputs": {
                          "length": 4,
                          "revision": 1,
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "detailedDiff": null
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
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
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks",
                      "custom": true,
                      "id": "updated-with-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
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
              },
              {
                  "op": "update",
                  "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency",
                  "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                  "oldState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency",
                      "custom": true,
                      "id": "updated-with-new-dependency-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  "newState": {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency",
                      "custom": true,
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "new"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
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
          "duration": 0,
          "changeSummary": {
              "create": 1,
              "delete": 1,
              "replace": 3,
              "same": 12,
              "update": 3
          }
      }

      ==> file <==
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shelf:owner":"same","shelf:region":"south","shelf:zone":"a"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","custom":true,"id":"deleted-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","custom":true,"id":"deleted-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","custom":true,"id":"","parent":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>","hideDiffs":["text"]},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>","hideDiffs":["text"]},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-before","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-before","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{"owner":"same","region":"north","retries":"1"},"outputs":{"owner":"same","region":"north","retries":"1"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"","parent":"","inputs":{"owner":"same","region":"south","zone":"a"},"outputs":{},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{"owner":"same","region":"north","retries":"1"},"outputs":{"owner":"same","region":"north","retries":"1"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default","custom":true,"id":"<id-1>","parent":"","inputs":{"owner":"same","region":"south","zone":"a"},"outputs":{"owner":"same","region":"south","zone":"a"},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"zone":"new"},"outputs":{},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","type":"pulumi:providers:shelf","old":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"zone":"old"},"outputs":{"zone":"old"},"provider":""},"new":{"type":"pulumi:providers:shelf","urn":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only","custom":true,"id":"<id-2>","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"zone":"new"},"outputs":{"zone":"new"},"provider":""},"detailedDiff":{},"logical":true,"provider":""},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":"04da6b54-80e4-46f7-96ec-b56ff0331ba9","text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"planning":true}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"delete":1,"replace":3,"same":12,"update":3},"PolicyPacks":{},"isPreview":true}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}

      ==> file <==
      {
          "manifest": {
              "time": "<time>",
              "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
              "version": "v3.229.0"
          },
          "config": {
              "shelf:owner": "same",
              "shelf:region": "south",
              "shelf:zone": "a"
          },
          "resourcePlans": {
              "urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gets-parent",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "structuredAliases": [
                          {
                              "URN": "",
                              "Name": "",
                              "Type": "",
                              "Project": "",
                              "Stack": "",
                              "Parent": "",
                              "NoParent": true
                          }
                      ],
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
              "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input": {
                  "goal": {
                      "type": "lab:index:Desk",
                      "name": "component-with-other-input",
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
              "urn:pulumi:dev::lab::pulumi:providers:shelf::default": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default",
                      "custom": true,
                      "inputDiff": {
                          "adds": {
                              "zone": "a"
                          },
                          "deletes": [
                              "retries"
                          ],
                          "updates": {
                              "region": "south"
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
                      "owner": "same",
                      "region": "south",
                      "zone": "a"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only": {
                  "goal": {
                      "type": "pulumi:providers:shelf",
                      "name": "default-by-name-only",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "zone": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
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
              "urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "created-with-hooks",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks": {
                  "steps": [
                      "delete"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gets-dependency",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gets-dependency-of-a-property",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": [
                              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                          ]
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 4,
                      "revision": 1,
                      "text": "same"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "gets-own-provider",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::other-options": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "other-options",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {
                          "create": 120
                      }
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
              "urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "protected-and-no-longer-retained",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": true,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::renamed": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "renamed",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "structuredAliases": [
                          {
                              "URN": "",
                              "Name": "renamed-before",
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
                  "state": {
                      "length": 0,
                      "revision": 1
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "renamed-and-replaced",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "structuredAliases": [
                          {
                              "URN": "",
                              "Name": "renamed-and-replaced-before",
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
                      "create-replacement",
                      "replace"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before": {
                  "steps": [
                      "delete-replaced"
                  ],
                  "state": null
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced-and-loses-hooks",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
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
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "replaced-with-other-timeout",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "shelf": "south"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 120
                      }
                  },
                  "steps": [
                      "create-replacement",
                      "replace",
                      "delete-replaced"
                  ],
                  "state": {
                      "length": 0,
                      "revision": "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
                      "shelf": "south"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged-but-dependency-is-deleted",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged-but-refers-to-renamed",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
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
              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged-but-reordered",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "ignoreChanges": [
                          "text",
                          "tags"
                      ],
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
              "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "unchanged-with-hooks",
                      "custom": true,
                      "inputDiff": {},
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "customTimeouts": {}
                  },
                  "steps": [
                      "same"
                  ],
                  "state": {
                      "length": 4,
                      "revision": 1,
                      "text": "same"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "updated-with-hooks",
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
                      "text": "new"
                  },
                  "seed": "<seed>"
              },
              "urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency": {
                  "goal": {
                      "type": "shelf:index:Item",
                      "name": "updated-with-new-dependency",
                      "custom": true,
                      "inputDiff": {
                          "updates": {
                              "text": "new"
                          }
                      },
                      "outputDiff": {},
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "protect": false,
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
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
                      "text": "new"
                  },
                  "seed": "<seed>"
              }
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "shelf:owner": {
          "value": "same",
          "secret": false
        },
        "shelf:region": {
          "value": "south",
          "secret": false
        },
        "shelf:zone": {
          "value": "a",
          "secret": false
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack |
      {
          "version": 4,
          "features": [
              "hooks",
              "replaceWith"
          ],
          "deployment": {
              "manifest": {
                  "time": "<time>",
                  "magic": "88d0da18f668d21177091127bf6af43a4706b834600c4edf2e942a3f566ca00e",
                  "version": "v3.229.0"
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
                      "inputs": {
                          "owner": "same",
                          "region": "north",
                          "retries": "1"
                      },
                      "outputs": {
                          "owner": "same",
                          "region": "north",
                          "retries": "1"
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks",
                      "custom": true,
                      "id": "unchanged-with-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "outputs": {
                          "length": 4,
                          "revision": 1,
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input",
                      "custom": false,
                      "type": "lab:index:Desk",
                      "inputs": {
                          "size": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "size": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only",
                      "custom": true,
                      "id": "<id-2>",
                      "type": "pulumi:providers:shelf",
                      "inputs": {
                          "zone": "old"
                      },
                      "outputs": {
                          "zone": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "propertyDependencies": {
                          "zone": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "sourcePosition": "<position>",
                      "stackTrace": []
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider",
                      "custom": true,
                      "id": "gets-own-provider-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-parent",
                      "custom": true,
                      "id": "gets-parent-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained",
                      "custom": true,
                      "id": "protected-and-no-longer-retained-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "retainOnDelete": true,
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-before",
                      "custom": true,
                      "id": "renamed-before-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before",
                      "custom": true,
                      "id": "renamed-and-replaced-before-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed",
                      "custom": true,
                      "id": "unchanged-but-refers-to-renamed-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-before"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "deletedWith": "urn:pulumi:dev::lab::shelf:index:Item::renamed-before",
                      "replaceWith": [
                          "urn:pulumi:dev::lab::shelf:index:Item::renamed-before"
                      ],
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks",
                      "custom": true,
                      "id": "deleted-with-hooks-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted",
                      "custom": true,
                      "id": "unchanged-but-dependency-is-deleted-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency",
                      "custom": true,
                      "id": "gets-dependency-1",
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
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property",
                      "custom": true,
                      "id": "gets-dependency-of-a-property-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "same"
                      },
                      "outputs": {
                          "length": 4,
                          "revision": 1,
                          "text": "same"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "dependencies": [
                          "urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks"
                      ],
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency",
                      "custom": true,
                      "id": "updated-with-new-dependency-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered",
                      "custom": true,
                      "id": "unchanged-but-reordered-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "created": "<time>",
                      "modified": "<time>",
                      "ignoreChanges": [
                          "tags",
                          "text"
                      ]
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::other-options",
                      "custom": true,
                      "id": "other-options-1",
                      "type": "shelf:index:Item",
                      "outputs": {
                          "length": 0,
                          "revision": 1
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "ignoreChanges": [
                          "text"
                      ],
                      "replacementTrigger": "1"
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks",
                      "custom": true,
                      "id": "updated-with-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "text": "old"
                      },
                      "outputs": {
                          "length": 3,
                          "revision": 1,
                          "text": "old"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "text": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks",
                      "custom": true,
                      "id": "replaced-and-loses-hooks-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "created": "<time>",
                      "modified": "<time>",
                      "resourceHooks": {
                          "AfterUpdate": [
                              "log"
                          ],
                          "BeforeCreate": [
                              "log"
                          ],
                          "BeforeDelete": [
                              "log"
                          ]
                      }
                  },
                  {
                      "urn": "urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout",
                      "custom": true,
                      "id": "replaced-with-other-timeout-1",
                      "type": "shelf:index:Item",
                      "inputs": {
                          "shelf": "north"
                      },
                      "outputs": {
                          "length": 0,
                          "revision": 1,
                          "shelf": "north"
                      },
                      "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev",
                      "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>",
                      "propertyDependencies": {
                          "shelf": []
                      },
                      "customTimeouts": {
                          "create": 60
                      },
                      "created": "<time>",
                      "modified": "<time>"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=dev
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi up --yes --skip-preview --json --non-interactive --color=never --stack=dev --plan=<plan>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{"shelf:owner":"same","shelf:region":"south","shelf:zone":"a"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","type":"shelf:index:Item","old":null,"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::created-with-hooks","custom":true,"id":"created-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"renamed-and-replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"renamed-and-replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced","custom":true,"id":"renamed-and-replaced-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"replaced-and-loses-hooks-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"replaced-and-loses-hooks-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"id":"replaced-and-loses-hooks-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-and-loses-hooks","custom":true,"delete":true,"id":"replaced-and-loses-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"create-replacement","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"replaced-with-other-timeout-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"replaced-with-other-timeout-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"replace","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"id":"replaced-with-other-timeout-2","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"south"},"outputs":{"length":0,"revision":1,"shelf":"south"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"keys":["shelf"],"diffs":["shelf"],"detailedDiff":{"shelf":{"diffKind":"update-replace","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::replaced-with-other-timeout","custom":true,"delete":true,"id":"replaced-with-other-timeout-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","custom":true,"id":"deleted-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::deleted-with-hooks","custom":true,"id":"deleted-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete-replaced","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-and-replaced-before","custom":true,"delete":true,"id":"renamed-and-replaced-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"shelf":"north"},"outputs":{"length":0,"revision":1,"shelf":"north"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":null,"detailedDiff":null,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","custom":true,"id":"","parent":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::lab:index:Desk$shelf:index:Item::gets-parent","custom":true,"id":"gets-parent-1","parent":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency","custom":true,"id":"gets-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-dependency-of-a-property","custom":true,"id":"gets-dependency-of-a-property-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::gets-own-provider","custom":true,"id":"gets-own-provider-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default-by-name-only::<id-2>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>","hideDiffs":["text"]},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::other-options","custom":true,"id":"other-options-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>","hideDiffs":["text"]},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","retainOnDelete":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::protected-and-no-longer-retained","custom":true,"id":"protected-and-no-longer-retained-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","protect":true,"inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-before","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed-before","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::renamed","custom":true,"id":"renamed-before-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-dependency-is-deleted","custom":true,"id":"unchanged-but-dependency-is-deleted-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-refers-to-renamed","custom":true,"id":"unchanged-but-refers-to-renamed-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-but-reordered","custom":true,"id":"unchanged-but-reordered-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{},"outputs":{"length":0,"revision":1},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"same","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::unchanged-with-hooks","custom":true,"id":"unchanged-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"same"},"outputs":{"length":4,"revision":1,"text":"same"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"detailedDiff":null,"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","type":"lab:index:Desk","old":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"old"},"outputs":{},"provider":""},"new":{"type":"lab:index:Desk","urn":"urn:pulumi:dev::lab::lab:index:Desk::component-with-other-input","id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"size":"new"},"outputs":{},"provider":""},"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-hooks","custom":true,"id":"updated-with-hooks-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":2,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"update","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","type":"shelf:index:Item","old":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"old"},"outputs":{"length":3,"revision":1,"text":"old"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"new":{"type":"shelf:index:Item","urn":"urn:pulumi:dev::lab::shelf:index:Item::updated-with-new-dependency","custom":true,"id":"updated-with-new-dependency-1","parent":"urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev","inputs":{"text":"new"},"outputs":{"length":3,"revision":2,"text":"new"},"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"},"diffs":["text"],"detailedDiff":{"text":{"diffKind":"update","inputDiff":false}},"logical":true,"provider":"urn:pulumi:dev::lab::pulumi:providers:shelf::default::<id-1>"}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"create":1,"delete":1,"replace":3,"same":12,"update":3},"PolicyPacks":{},"isPreview":false}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
