description: >-
  Deploys whose outputs depart from the plan, with and without another error, one whose state changes first, and a drift
  check of a single object. Each stack is a case, and its name says which. The states are in a backend in the repo.
example: pulumi-cases
repository: octo-org/shop
values: true
stacks:
  - {path: lab, name: only-outputs, tool: pulumi}
  - {path: lab, name: prints-an-error, tool: pulumi}
  - {path: lab, name: writes-the-state-first, tool: pulumi}
  - {path: empty, name: dev, tool: pulumi, set: {tag: v1}, options: {exactPlan: false}}
steps:
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - write: lab/__main__.py
    text: |
      import sys
      import time

      import pulumi
      from shelf import STACK, declare

      def component(name, options=None, **inputs):
          return declare(pulumi.ComponentResource, "lab:index:Desk", name, options, inputs)

      unsteady = "previewed" if pulumi.runtime.is_dry_run() else "deployed"
      pulumi.export("value", unsteady)
      if STACK == "writes-the-state-first":
          component("protected-first", {"protect": True})
          component("unchanged")
          component("violates", size=unsteady)
          component("not-reached", {"protect": True})
      elif unsteady == "deployed":
          print("ERROR: out of paper" if STACK == "prints-an-error" else "just a remark", file=sys.stderr)
          # The engine reads stderr at its own pace.
          time.sleep(0.5)
          pulumi.log.warn("a warning")
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.only-outputs.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: lab/Pulumi.prints-an-error.yaml, text: *salt}
  - {write: lab/Pulumi.writes-the-state-first.yaml, text: *salt}
  - write: backend/.pulumi/stacks/lab/only-outputs.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:only-outputs::lab::pulumi:pulumi:Stack::lab-only-outputs", "type": "pulumi:pulumi:Stack"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/prints-an-error.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:prints-an-error::lab::pulumi:pulumi:Stack::lab-prints-an-error", "type": "pulumi:pulumi:Stack"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/writes-the-state-first.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::protected-first", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::unchanged", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"},
        {"urn": "urn:pulumi:writes-the-state-first::lab::lab:index:Desk::not-reached", "type": "lab:index:Desk", "parent": "urn:pulumi:writes-the-state-first::lab::pulumi:pulumi:Stack::lab-writes-the-state-first"}
      ]}}}
  # Its only object is no longer in the program, and was deleted by hand.
  - {write: empty/Pulumi.yaml, text: '{name: empty, runtime: yaml}'}
  - {write: empty/Pulumi.dev.yaml, text: *salt}
  - write: backend/.pulumi/stacks/empty/dev.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:dev::empty::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:dev::empty::shelf:index:Item::gone", "type": "shelf:index:Item", "custom": true, "id": "gone-1", "parent": "urn:pulumi:dev::empty::pulumi:pulumi:Stack::empty-dev", "provider": "urn:pulumi:dev::empty::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}
  - {deploy: recorded, name: only-outputs, stack: 'lab:only-outputs', environment: &job {PULUMI_BACKEND_URL: 'file://../backend'}}
  - {deploy: recorded, name: prints-an-error, stack: 'lab:prints-an-error', environment: *job}
  - {deploy: recorded, name: writes-the-state-first, stack: 'lab:writes-the-state-first', environment: *job}
  - {drift: recorded, stack: 'empty:dev', environment: *job}
  - deploy: recorded
    name: changed-meanwhile
    stack: empty:dev
    environment: *job
    meanwhile:
      - outside: [pulumi, state, delete, 'urn:pulumi:dev::empty::shelf:index:Item::gone', --yes, --stack=dev, --cwd=empty]
        environment: *job
        after: pulumi preview
        before: stack export
