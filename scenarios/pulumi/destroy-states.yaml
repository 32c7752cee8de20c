description: >-
  Destroys of states that are written into a backend in the repo, because no simple program leaves them behind. Each
  stack and each resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: lab, name: leftovers, tool: pulumi, destroy: true, protect: ['lab:index:Drawer']}
  - {path: lab, name: only-providers, tool: pulumi, destroy: true, protect: ['*::nothing']}
  - {path: lab, name: only-root, tool: pulumi, destroy: true, protect: ['*::nothing']}
  - {path: lab, name: imported-here, tool: pulumi, destroy: true}
  - {path: lab, name: malformed, tool: pulumi, destroy: true}
  - {path: lab, name: not-in-backend, tool: pulumi, destroy: true}
  - {path: lab, name: living, tool: pulumi}
  - {path: manifests, tool: kubectl}
steps:
  - {write: manifests/app.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}'}
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.leftovers.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'lab:password': {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}}
  - write: lab/Pulumi.only-providers.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  # Without a key, the destroy gets a private copy.
  - {write: lab/Pulumi.only-root.yaml, text: "config: {}\n"}
  - {write: lab/Pulumi.imported-here.yaml, text: *salt}
  - {write: lab/Pulumi.malformed.yaml, text: *salt}
  - {write: lab/Pulumi.not-in-backend.yaml, text: *salt}
  - {write: lab/Pulumi.living.yaml, text: *salt}
  # The key of the seal is the id of the first default provider.
  - write: backend/.pulumi/stacks/lab/leftovers.json
    text: |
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
  - write: backend/.pulumi/stacks/lab/only-providers.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-providers::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true},
        {"urn": "urn:pulumi:only-providers::lab::shelf:index:Item::only-read", "type": "shelf:index:Item", "custom": true, "id": "only-read-1", "external": true}
      ]}}}
  - write: backend/.pulumi/stacks/lab/only-root.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-root::lab::pulumi:pulumi:Stack::lab-only-root", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:only-root::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/imported-here.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:imported-here::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "the-key-of-the-seal"},
        {"urn": "urn:pulumi:imported-here::lab::shelf:index:Item::shared", "type": "shelf:index:Item", "custom": true, "id": "shared-1", "importID": "shared-1"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/malformed.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "lamp", "type": "shelf:index:Item"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/living.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::same-id-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "same-id-elsewhere-1"},
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::only-read-elsewhere", "type": "shelf:index:Item", "custom": true, "id": "only-read-elsewhere-1", "external": true},
        {"urn": "urn:pulumi:living::lab::shelf:index:Item::shared", "type": "shelf:index:Item", "custom": true, "id": "shared-1"}
      ]}}}
  - {preview: recorded, name: leftovers, stack: 'lab:leftovers', environment: &job {PULUMI_BACKEND_URL: 'file://../backend'}}
  - {preview: recorded, name: only-providers, stack: 'lab:only-providers', environment: *job}
  - {preview: recorded, name: malformed, stack: 'lab:malformed', environment: *job}
  - {preview: recorded, name: not-in-backend, stack: 'lab:not-in-backend', environment: *job}
  - {deploy: recorded, name: imported-here, stack: 'lab:imported-here', environment: *job}
  - {deploy: recorded, name: only-root, stack: 'lab:only-root', environment: *job}
  - deploy: recorded
    name: changed-meanwhile
    stack: lab:only-root
    environment: *job
    meanwhile:
      - outside: [pulumi, state, protect, --all, --yes, --stack=only-root, --cwd=lab]
        environment: {PULUMI_BACKEND_URL: 'file://../backend'}
        after: pulumi config
        before: stack export
  # A copy of the project that names no backend may have any.
  - {write: lab/Pulumi.yaml, text: "{name: lab, runtime: python, backend: {url: 'file://../backend'}}"}
  - {write: copy/Pulumi.yaml, text: '{name: lab, runtime: python}'}
  - {write: copy/Pulumi.only-providers.yaml, text: *salt}
  - {preview: recorded, name: copy-without-backend, stack: 'lab:only-providers', environment: {PULUMI_BACKEND_URL: ''}}
