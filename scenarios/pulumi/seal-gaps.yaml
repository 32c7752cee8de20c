description: >-
  Each stack has exactly one reason for which its approval covers the project's files, or none, and its name says which.
  The hash changes if that reason is overlooked. The states are written into a backend in the repo.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: lab, name: none, tool: pulumi, autoDeploy: &rule [{op: update}]}
  - {path: lab, name: unknown-beside-the-row, tool: pulumi}
  - {path: lab, name: unexplained-update, tool: pulumi, autoDeploy: *rule}
  - {path: lab, name: unexplained-replace, tool: pulumi, autoDeploy: *rule, protect: ['*::deleted-with-*']}
  - {path: lab, name: secret-in-replacement, tool: pulumi}
  - {path: site, name: unhashed-asset, tool: pulumi}
  - {path: outputs, name: secret-not-in-plan, tool: pulumi}
  - {path: outputs, name: no-plan, tool: pulumi, autoDeploy: *rule, options: {exactPlan: false}}
  - {path: outputs, name: no-plan-and-no-change, tool: pulumi, autoDeploy: *rule, options: {exactPlan: false}}
  - {path: plugged, name: none, tool: pulumi}
steps:
  - write: lab/__main__.py
    text: |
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
  - {write: lab/asset.txt, text: x}
  - remove: lab/Pulumi.dev.yaml
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - write: lab/Pulumi.none.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - write: backend/.pulumi/stacks/lab/none.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:none::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:none::lab::pulumi:providers:shelf::explicit", "type": "pulumi:providers:shelf", "custom": true, "id": "id-of-the-explicit-provider", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "inputs": {"zone": "old"}},
        {"urn": "urn:pulumi:none::lab::lab:index:Desk::updated", "type": "lab:index:Desk", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "inputs": {"size": "old"}},
        {"urn": "urn:pulumi:none::lab::shelf:index:Item::protected", "type": "shelf:index:Item", "custom": true, "id": "protected-1", "parent": "urn:pulumi:none::lab::pulumi:pulumi:Stack::lab-none", "provider": "urn:pulumi:none::lab::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}

  - write: lab/Pulumi.unknown-beside-the-row.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {'pulumi:autonaming': {pattern: '${name}'}}
  - write: backend/.pulumi/stacks/lab/unknown-beside-the-row.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source", "type": "shelf:index:Item", "custom": true, "id": "source-1", "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"text": "old"}, "outputs": {"text": "old"}},
        {"urn": "urn:pulumi:unknown-beside-the-row::lab::shelf:index:Crate::unchanged", "type": "shelf:index:Crate", "custom": true, "id": "unchanged-1", "parent": "urn:pulumi:unknown-beside-the-row::lab::pulumi:pulumi:Stack::lab-unknown-beside-the-row", "provider": "urn:pulumi:unknown-beside-the-row::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "dependencies": ["urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"], "propertyDependencies": {"length": ["urn:pulumi:unknown-beside-the-row::lab::shelf:index:Item::source"]}}
      ]}}}

  # The object is not on the shelf, so the update would undo a change by hand.
  - {write: lab/Pulumi.unexplained-update.yaml, text: *salt}
  - write: backend/.pulumi/stacks/lab/unexplained-update.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unexplained-update::lab::shelf:index:Item::not-ready", "type": "shelf:index:Item", "custom": true, "id": "not-ready-1", "parent": "urn:pulumi:unexplained-update::lab::pulumi:pulumi:Stack::lab-unexplained-update", "provider": "urn:pulumi:unexplained-update::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "initErrors": ["timed out"]}
      ]}}}

  # The object can't be read, so `autoDeploy` has to assume the same. An old object waits to be deleted.
  - {write: lab/Pulumi.unexplained-replace.yaml, text: *salt}
  - write: backend/.pulumi/stacks/lab/unexplained-replace.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered", "type": "shelf:index:Item", "custom": true, "id": "triggered-1", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "replacementTrigger": "1", "retainOnDelete": true, "initErrors": ["timed out"]},
        {"urn": "urn:pulumi:unexplained-replace::lab::lab:index:Desk::deleted-with-retained", "type": "lab:index:Desk", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "deletedWith": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::triggered", "retainOnDelete": true},
        {"urn": "urn:pulumi:unexplained-replace::lab::shelf:index:Item::dropped-leftover", "type": "shelf:index:Item", "custom": true, "id": "dropped-leftover-1", "parent": "urn:pulumi:unexplained-replace::lab::pulumi:pulumi:Stack::lab-unexplained-replace", "provider": "urn:pulumi:unexplained-replace::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "delete": true}
      ]}}}
  - outside: [shelf, set, triggered-1, '{}']
  - outside: [shelf, jam, triggered-1]

  # A provider's credential is sealed if a file sets it. With both a merge and an escape it is not found there, like one
  # that an ESC environment issues. The secrets of other namespaces are always sealed.
  - write: lab/Pulumi.secret-in-replacement.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        "shelf:\x65scaped": &secret {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}
        <<: {'shelf:merged': *secret, "shelf:\x69ssued": *secret, "desk:\x6bept": *secret}
  - write: backend/.pulumi/stacks/lab/secret-in-replacement.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider", "inputs": {"escaped": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}, "merged": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}, "issued": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-password\""}}},
        {"urn": "urn:pulumi:secret-in-replacement::lab::shelf:index:Item::replaced", "type": "shelf:index:Item", "custom": true, "id": "replaced-1", "parent": "urn:pulumi:secret-in-replacement::lab::pulumi:pulumi:Stack::lab-secret-in-replacement", "provider": "urn:pulumi:secret-in-replacement::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"shelf": "north", "token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}, "outputs": {"shelf": "north", "token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}}
      ]}}}
  - write: backend/.pulumi/stacks/outputs/no-plan.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:no-plan::outputs::pulumi:pulumi:Stack::outputs-no-plan", "type": "pulumi:pulumi:Stack", "outputs": {"region": "north"}}
      ]}}}
  - write: backend/.pulumi/stacks/outputs/upstream.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:upstream::outputs::pulumi:pulumi:Stack::outputs-upstream", "type": "pulumi:pulumi:Stack", "outputs": {"unset": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "null"}, "password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-upstream\""}}}
      ]}}}
  - outside: [shelf, set, spare-1, '{"token": "CANARY-credentials-read"}']

  # The plan that the deploy gets has an unknown value in place of each asset with a file. The project is named like its
  # provider, and its own secret is sealed all the same.
  - {write: site/Pulumi.yaml, text: '{name: shelf, runtime: yaml, main: program}'}
  - write: site/Pulumi.unhashed-asset.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config: {password: {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}}
  - write: site/program/Main.yaml
    text: |
      resources:
        page:
          type: shelf:Item
          properties:
            text: compared
            box: {fn::assetArchive: {page: {fn::fileAsset: page.html}}}
  - {write: site/program/page.html, text: x}
  - write: backend/.pulumi/stacks/shelf/unhashed-asset.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:unhashed-asset::shelf::pulumi:pulumi:Stack::shelf-unhashed-asset", "type": "pulumi:pulumi:Stack"}
      ]}}}

  # A plan omits keys that start with an underscore.
  - write: outputs/Pulumi.yaml
    text: |
      name: outputs
      runtime: yaml
      outputs: {region: south, _token: {fn::secret: CANARY-credentials-kept}}
  - {write: outputs/Pulumi.secret-not-in-plan.yaml, text: *salt}
  - write: backend/.pulumi/stacks/outputs/secret-not-in-plan.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:secret-not-in-plan::outputs::pulumi:pulumi:Stack::outputs-secret-not-in-plan", "type": "pulumi:pulumi:Stack", "outputs": {"region": "north", "_token": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-kept\""}}}
      ]}}}

  - {write: outputs/Pulumi.no-plan.yaml, text: *salt}
  - {write: outputs/Pulumi.no-plan-and-no-change.yaml, text: *salt}
  - write: backend/.pulumi/stacks/outputs/no-plan-and-no-change.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:no-plan-and-no-change::outputs::pulumi:pulumi:Stack::outputs-no-plan-and-no-change", "type": "pulumi:pulumi:Stack", "outputs": {"region": "south"}}
      ]}}}

  # A change of the outputs does not call the local plugin.
  - write: plugged/Pulumi.yaml
    text: '{name: plugged, runtime: yaml, plugins: {providers: [{name: unused, path: plugin}]}, outputs: {region: south}}'
  - {write: plugged/plugin/main.go, text: x}
  - {write: plugged/Pulumi.none.yaml, text: *salt}
  - write: backend/.pulumi/stacks/plugged/none.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:none::plugged::pulumi:pulumi:Stack::plugged-none", "type": "pulumi:pulumi:Stack"}
      ]}}}

  - preview: recorded
    name: none
    stack: lab:none
    environment: &job
      PULUMI_BACKEND_URL: file://../backend
      PULUMI_PARALLEL: '1'
      SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586
  - {preview: recorded, name: unknown-beside-the-row, stack: 'lab:unknown-beside-the-row', environment: *job}
  - {preview: recorded, name: unexplained-update, stack: 'lab:unexplained-update', environment: *job}
  - {preview: recorded, name: unexplained-replace, stack: 'lab:unexplained-replace', environment: *job}
  - {preview: recorded, name: secret-in-replacement, stack: 'lab:secret-in-replacement', environment: *job}
  - {deploy: recorded, name: unhashed-asset, stack: 'site:unhashed-asset', environment: *job}
  - {preview: recorded, name: secret-not-in-plan, stack: 'outputs:secret-not-in-plan', environment: *job}
  - {write: outputs/Pulumi.yaml, text: '{name: outputs, runtime: yaml, outputs: {region: south}}'}
  - {preview: recorded, name: no-plan, stack: 'outputs:no-plan', environment: *job}
  - {preview: recorded, name: no-plan-and-no-change, stack: 'outputs:no-plan-and-no-change', environment: *job}
  - {preview: recorded, name: plugin-not-called, stack: 'plugged:none', environment: *job}
