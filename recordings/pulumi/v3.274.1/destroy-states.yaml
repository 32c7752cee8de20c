format: 2
scenario: destroy-states
description: Destroys of states that are written into a backend in the repo, because no simple program leaves them behind. Each stack and each resource is a case, and its name says which.
repository: octo-org/shop
cluster: none
versions: {pulumi: v3.274.1}
digest: sha256:ca8aa8c40b6c68d5e6676d6d97218b23e05f4fd8695176fa3ad740944f0107d7
scenario_digest: sha256:a4a01d2591765647a3f6c27aec81c581
steps:
- preview: leftovers
  files:
    backend/.pulumi/meta.yaml: |-
      version: 1
    backend/.pulumi/stacks/lab/imported-here.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:imported-here::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"},
        {"urn": "urn:pulumi:imported-here::lab::shelf:index:Item::shared", "type": "shelf:index:Item", "custom": true, "id": "shared-1", "importID": "shared-1"}
      ]}}}
    backend/.pulumi/stacks/lab/leftovers.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::by-name-first", "type": "pulumi:providers:shelf", "custom": true, "id": "not-the-key-1"},
        {"urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::default_1_0_0", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"},
        {"urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::default_2_0_0", "type": "pulumi:providers:shelf", "custom": true, "id": "not-the-key-2"},
        {"urn": "urn:pulumi:leftovers::lab::aws:index:Vpc::default", "type": "aws:index:Vpc", "custom": true, "id": "default-1"},
        {"urn": "urn:pulumi:leftovers::lab::lab:index:Desk::component", "type": "lab:index:Desk"},
        {"urn": "urn:pulumi:leftovers::lab::lab:index:Desk$pulumi:pulumi:Stack::not-the-root", "type": "pulumi:pulumi:Stack", "parent": "urn:pulumi:leftovers::lab::lab:index:Desk::component"},
        {"urn": "urn:pulumi:leftovers::lab::pulumi:pulumi:Stack::lab-leftovers", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often", "type": "shelf:index:Item", "custom": true, "id": "replaced-often-1"},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often", "type": "shelf:index:Item", "custom": true, "id": "replaced-often-1", "delete": true},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often", "type": "shelf:index:Item", "custom": true, "id": "replaced-often-1", "delete": true},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often", "type": "shelf:index:Item", "custom": true, "id": "replaced-often-1", "delete": true},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-namespace", "type": "shelf:index:Item", "custom": true, "id": "owns-a-namespace-1"},
        {"urn": "urn:pulumi:leftovers::lab::kubernetes:core/v1:Namespace::namespace", "type": "kubernetes:core/v1:Namespace", "custom": true, "id": "namespace-1", "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-namespace", "retainOnDelete": true},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-protected-type", "type": "shelf:index:Item", "custom": true, "id": "owns-a-protected-type-1"},
        {"urn": "urn:pulumi:leftovers::lab::lab:index:Drawer::drawer", "type": "lab:index:Drawer", "custom": true, "id": "drawer-1", "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-protected-type", "retainOnDelete": true},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-itself", "type": "shelf:index:Item", "custom": true, "id": "owns-itself-1", "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-itself"},
        {"urn": "urn:pulumi:leftovers::lab::command:local:Command::retained-runs-no-code", "type": "command:local:Command", "custom": true, "id": "retained-runs-no-code-1", "retainOnDelete": true},
        {"urn": "urn:pulumi:leftovers::lab::kubernetes:batch/v1:JobList::no-job", "type": "kubernetes:batch/v1:JobList", "custom": true, "id": "no-job-1"},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::same-id-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "same-id-elsewhere-1"},
        {"urn": "urn:pulumi:leftovers::lab::shelf:index:Item::only-read-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "only-read-elsewhere-1", "importID": "only-read-elsewhere-1"}
      ]}}}
    backend/.pulumi/stacks/lab/living.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::same-id-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "same-id-elsewhere-1"},
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::only-read-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "only-read-elsewhere-1", "external": true},
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::shared", "type": "shelf:index:Item", "custom": true, "id": "shared-1"}
      ]}}}
    backend/.pulumi/stacks/lab/malformed.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "lamp", "type": "shelf:index:Item"}
      ]}}}
    backend/.pulumi/stacks/lab/only-providers.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-providers::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true},
        {"urn": "urn:pulumi:only-providers::lab::shelf:index:Item::only-read", "type": "shelf:index:Item", "custom": true, "id": "only-read-1", "external": true}
      ]}}}
    backend/.pulumi/stacks/lab/only-root.json: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:only-root::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"}
      ]}}}
    lab/Pulumi.imported-here.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.leftovers.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'lab:password': {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}}
    lab/Pulumi.living.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.malformed.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.not-in-backend.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.only-providers.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    lab/Pulumi.only-root.yaml: |
      config: {}
    lab/Pulumi.yaml: |
      name: lab
      runtime: python
    lab/__main__.py: |
      """One item, until a scenario writes its own program."""

      from shelf import change, item

      item("lamp", text=change("off", "on"))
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
    manifests/app.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
    sluiceway.yaml: |
      stacks:
      - path: lab
        name: leftovers
        tool: pulumi
        destroy: true
        protect:
        - lab:index:Drawer
      - path: lab
        name: only-providers
        tool: pulumi
        destroy: true
        protect:
        - '*::nothing'
      - path: lab
        name: only-root
        tool: pulumi
        destroy: true
        protect:
        - '*::nothing'
      - path: lab
        name: imported-here
        tool: pulumi
        destroy: true
      - path: lab
        name: malformed
        tool: pulumi
        destroy: true
      - path: lab
        name: not-in-backend
        tool: pulumi
        destroy: true
      - path: lab
        name: living
        tool: pulumi
      - path: manifests
        tool: kubectl
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &version |
      v3.274.1
  - run: pulumi stack export --non-interactive --color=never --stack=leftovers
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
                      "urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::by-name-first",
                      "custom": true,
                      "id": "not-the-key-1",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::default_1_0_0",
                      "custom": true,
                      "id": "the-key-of-the-seal",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::pulumi:providers:shelf::default_2_0_0",
                      "custom": true,
                      "id": "not-the-key-2",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::aws:index:Vpc::default",
                      "custom": true,
                      "id": "default-1",
                      "type": "aws:index:Vpc"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::lab:index:Desk::component",
                      "custom": false,
                      "type": "lab:index:Desk"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::lab:index:Desk$pulumi:pulumi:Stack::not-the-root",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "parent": "urn:pulumi:leftovers::lab::lab:index:Desk::component"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::pulumi:pulumi:Stack::lab-leftovers",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often",
                      "custom": true,
                      "id": "replaced-often-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-often-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-often-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::replaced-often",
                      "custom": true,
                      "delete": true,
                      "id": "replaced-often-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-namespace",
                      "custom": true,
                      "id": "owns-a-namespace-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::kubernetes:core/v1:Namespace::namespace",
                      "custom": true,
                      "id": "namespace-1",
                      "type": "kubernetes:core/v1:Namespace",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-namespace"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-protected-type",
                      "custom": true,
                      "id": "owns-a-protected-type-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::lab:index:Drawer::drawer",
                      "custom": true,
                      "id": "drawer-1",
                      "type": "lab:index:Drawer",
                      "retainOnDelete": true,
                      "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-a-protected-type"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-itself",
                      "custom": true,
                      "id": "owns-itself-1",
                      "type": "shelf:index:Item",
                      "deletedWith": "urn:pulumi:leftovers::lab::shelf:index:Item::owns-itself"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::command:local:Command::retained-runs-no-code",
                      "custom": true,
                      "id": "retained-runs-no-code-1",
                      "type": "command:local:Command",
                      "retainOnDelete": true
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::kubernetes:batch/v1:JobList::no-job",
                      "custom": true,
                      "id": "no-job-1",
                      "type": "kubernetes:batch/v1:JobList"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::same-id-elsewhere",
                      "custom": true,
                      "id": "same-id-elsewhere-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:leftovers::lab::shelf:index:Item::only-read-elsewhere",
                      "custom": true,
                      "id": "only-read-elsewhere-1",
                      "type": "shelf:index:Item",
                      "importID": "only-read-elsewhere-1"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=leftovers
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {
        "lab:password": {
          "value": "CANARY-credentials-password",
          "secret": true
        }
      }
  - run: pulumi stack export --non-interactive --color=never --stack=living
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
                      "urn": "urn:pulumi:living::lab::shelf:index:Item::same-id-elsewhere",
                      "custom": true,
                      "id": "same-id-elsewhere-1",
                      "type": "shelf:index:Item"
                  },
                  {
                      "urn": "urn:pulumi:living::lab::shelf:index:Item::only-read-elsewhere",
                      "custom": true,
                      "id": "only-read-elsewhere-1",
                      "type": "shelf:index:Item",
                      "external": true
                  },
                  {
                      "urn": "urn:pulumi:living::lab::shelf:index:Item::shared",
                      "custom": true,
                      "id": "shared-1",
                      "type": "shelf:index:Item"
                  }
              ],
              "metadata": {}
          }
      }
- preview: only-providers
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-providers
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-2 |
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
                      "urn": "urn:pulumi:only-providers::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:only-providers::lab::shelf:index:Item::only-read",
                      "custom": true,
                      "id": "only-read-1",
                      "type": "shelf:index:Item",
                      "external": true
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-providers
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &config |
      {}
- preview: malformed
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=malformed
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
                      "urn": "lamp",
                      "custom": false,
                      "type": "shelf:index:Item"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=malformed
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
- preview: not-in-backend
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=not-in-backend
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    exit: 6
    stderr: |
      error: no stack named 'not-in-backend' found
- deploy: imported-here
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=imported-here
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
                      "urn": "urn:pulumi:imported-here::lab::pulumi:providers:shelf::explicit",
                      "custom": true,
                      "id": "the-key-of-the-seal",
                      "type": "pulumi:providers:shelf"
                  },
                  {
                      "urn": "urn:pulumi:imported-here::lab::shelf:index:Item::shared",
                      "custom": true,
                      "id": "shared-1",
                      "type": "shelf:index:Item",
                      "importID": "shared-1"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=imported-here
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
- deploy: only-root
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-root
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &stack-3 |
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
                      "urn": "urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack"
                  },
                  {
                      "urn": "urn:pulumi:only-root::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "the-key-of-the-seal",
                      "type": "pulumi:providers:shelf"
                  }
              ],
              "metadata": {}
          }
      }
  - run: pulumi whoami --json --non-interactive
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: &whoami |
      {
        "user": "root",
        "url": "file://../backend"
      }
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-root --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --non-interactive --color=never --stack=only-root
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
  - run: pulumi destroy --yes --skip-preview --json --non-interactive --color=never --stack=only-root --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: |
      {"sequence":0,"timestamp":0,"preludeEvent":{"config":{}}}
      {"sequence":0,"timestamp":0,"resourcePreEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"resOutputsEvent":{"metadata":{"op":"delete","urn":"urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root","type":"pulumi:pulumi:Stack","old":{"type":"pulumi:pulumi:Stack","urn":"urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root","id":"","parent":"","inputs":{},"outputs":{},"provider":""},"new":null,"detailedDiff":null,"logical":true,"provider":""}}}
      {"sequence":0,"timestamp":0,"summaryEvent":{"maybeCorrupt":false,"durationSeconds":0,"resourceChanges":{"delete":1},"PolicyPacks":{},"isPreview":false,"result":"succeeded"}}
      {"sequence":0,"timestamp":0,"cancelEvent":{}}
- deploy: changed-meanwhile
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-root
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-3
  - run: pulumi whoami --json --non-interactive
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *whoami
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-root --config-file=<stack.yaml>
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
  - run: pulumi stack export --non-interactive --color=never --stack=living
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack
  - run: pulumi stack export --non-interactive --color=never --stack=only-root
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
                      "urn": "urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root",
                      "custom": false,
                      "type": "pulumi:pulumi:Stack",
                      "protect": true
                  },
                  {
                      "urn": "urn:pulumi:only-root::lab::pulumi:providers:shelf::default",
                      "custom": true,
                      "id": "the-key-of-the-seal",
                      "type": "pulumi:providers:shelf",
                      "protect": true
                  }
              ],
              "metadata": {}
          }
      }
- preview: copy-without-backend
  files:
    copy/Pulumi.only-providers.yaml: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
    copy/Pulumi.yaml: |-
      {name: lab, runtime: python}
    lab/Pulumi.yaml: |-
      {name: lab, runtime: python, backend: {url: 'file://../backend'}}
  commands:
  - run: pulumi version
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *version
  - run: pulumi stack export --non-interactive --color=never --stack=only-providers
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *stack-2
  - run: pulumi config --json --show-secrets --non-interactive --color=never --stack=only-providers
    in: <root>/lab
    env: {PULUMI_ENABLE_STREAMING_JSON_PREVIEW: 'true', PULUMI_SKIP_UPDATE_CHECK: 'true'}
    stdout: *config
