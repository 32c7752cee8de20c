description: >-
  Rare sources of what an approval covers. The hash or a note changes if one of them is overlooked. The states are
  written into a backend in the repo.
example: pulumi-cases
repository: octo-org/shop
git: true
stacks:
  - {path: lab, name: reads, tool: pulumi, options: {exactPlan: false}}
  - {path: lab, name: asset, tool: pulumi}
steps:
  - write: lab/__main__.py
    text: |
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
  - {write: lab/page.html, text: x}
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.asset.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  # The config names two untracked files. One name looks like JSON, and the other is a secret.
  - write: lab/Pulumi.reads.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        lab:flag: 'true'
        lab:password: {secure: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='}
  - {write: .gitignore, text: "tru?\n*-password\n"}
  - {write: lab/true, text: x}
  - {write: lab/CANARY-credentials-password, text: x}
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - write: backend/.pulumi/stacks/lab/asset.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:asset::lab::pulumi:pulumi:Stack::lab-asset", "type": "pulumi:pulumi:Stack"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/reads.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"resources": [
        {"urn": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:reads::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:reads::lab::shelf:index:Item::now-read", "type": "shelf:index:Item", "custom": true, "id": "now-read-1", "parent": "urn:pulumi:reads::lab::pulumi:pulumi:Stack::lab-reads", "provider": "urn:pulumi:reads::lab::pulumi:providers:shelf::default::random-id-of-the-provider"}
      ]}}}
  - write: backend/.pulumi/stacks/lab/upstream.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:upstream::lab::pulumi:pulumi:Stack::lab-upstream", "type": "pulumi:pulumi:Stack", "outputs": {"password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-credentials-upstream\""}}}
      ]}}}
  - outside: [shelf, set, spare-1, '{"text": "spare"}']
  - preview: recorded
    environment:
      PULUMI_BACKEND_URL: file://../backend
      PULUMI_PARALLEL: '1'
      SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586
