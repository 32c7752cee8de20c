description: Stacks that are retired. Each stack is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: lab, name: everything, tool: pulumi, destroy: true}
  - {path: lab, name: only-outputs, tool: pulumi, destroy: true}
  - {path: lab, name: protected, tool: pulumi, destroy: true}
  - {path: lab, name: imported-elsewhere, tool: pulumi, destroy: true}
  - {path: lab, name: living, tool: pulumi}
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import STACK, declare, item

      if STACK == "everything":
          desk = declare(pulumi.ComponentResource, "lab:index:Desk", "component", None, {})
          hooks = pulumi.ResourceHookBinding(before_delete=[pulumi.ResourceHook("backup", lambda _: None)])
          first = item("with-hook", {"parent": desk, "hooks": hooks}, token="CANARY-secret-token")
          second = item("retained-and-imported-elsewhere", {"retain_on_delete": True, "depends_on": [first]})
          third = item("read", {"id": "spare-1", "depends_on": [second]})
          item("deleted", {"depends_on": [third]})
      if STACK == "only-outputs":
          pulumi.export("region", "north")
      if STACK == "protected":
          item("protected", {"protect": True})
      if STACK == "imported-elsewhere":
          item("shared")
      if STACK == "living":
          item("shared", {"import_": "shared-1"})
          item("taken-over", {"import_": "retained-and-imported-elsewhere-1"})
  - remove: lab/Pulumi.dev.yaml
  - outside: [shelf, set, spare-1, '{"text": "spare"}']
  - write: lab/Pulumi.everything.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: lab/Pulumi.only-outputs.yaml, text: *salt}
  - {write: lab/Pulumi.protected.yaml, text: *salt}
  - {write: lab/Pulumi.imported-elsewhere.yaml, text: *salt}
  - {write: lab/Pulumi.living.yaml, text: *salt}
  - outside: [pulumi, stack, init, everything, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=everything, --cwd=lab]
  - outside: [pulumi, stack, init, only-outputs, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=only-outputs, --cwd=lab]
  - outside: [pulumi, stack, init, protected, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=protected, --cwd=lab]
  - outside: [pulumi, stack, init, imported-elsewhere, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=imported-elsewhere, --cwd=lab]
  - outside: [pulumi, stack, init, living, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=living, --cwd=lab]
  - {preview: recorded, name: protected, stack: "lab:protected"}
  - {preview: recorded, name: imported-elsewhere, stack: "lab:imported-elsewhere"}
  - {deploy: recorded, name: only-outputs, stack: "lab:only-outputs"}
  - {preview: recorded, name: nothing-left, stack: "lab:only-outputs"}
  - {deploy: recorded, name: provider-refuses, stack: "lab:everything", environment: {SHELF_KEEPS: "1"}}
  - {deploy: recorded, name: everything, stack: "lab:everything"}
  # The directory was copied, so that two entries have one state.
  - {write: copy/Pulumi.yaml, text: "name: lab\nruntime: yaml\n"}
  - {write: copy/Pulumi.imported-elsewhere.yaml, text: *salt}
  - {preview: recorded, name: same-state, stack: "lab:imported-elsewhere"}
