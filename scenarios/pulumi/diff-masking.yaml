description: >-
  Pulumi's diff prints secrets that have lost their mark, whole and in pieces. It is withheld, like Pulumi's messages, if
  the state's secrets can't be read. The states are written into a backend in the repo.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
stacks:
  - {path: lab, name: dev, tool: pulumi, set: {tag: v1}}
  - {path: warned, name: dev, tool: pulumi}
steps:
  - {write: backend/.pulumi/meta.yaml, text: 'version: 1'}
  - write: lab/__main__.py
    text: |
      import json

      from shelf import crate

      unmarked = "CANARY-secret-unmarked"
      crate(
          "copies",
          login=unmarked,
          tags=["CANARY-secret-item"],
          json=json.dumps({"user": "in-json", "note": f"{'-' * 135} {unmarked}"}),
          longestWholeLine=unmarked.rjust(150, "-"),
          deepestYaml=f"[{unmarked}, {'[' * 199}deepest, [too-deep]{']' * 200}",
      )
  - write: backend/.pulumi/stacks/lab/dev.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev", "type": "pulumi:pulumi:Stack"},
        {"urn": "urn:pulumi:dev::lab::pulumi:providers:shelf::default", "type": "pulumi:providers:shelf", "custom": true, "id": "random-id-of-the-provider"},
        {"urn": "urn:pulumi:dev::lab::shelf:index:Crate::copies", "type": "shelf:index:Crate", "custom": true, "id": "copies-1", "parent": "urn:pulumi:dev::lab::pulumi:pulumi:Stack::lab-dev", "provider": "urn:pulumi:dev::lab::pulumi:providers:shelf::default::random-id-of-the-provider", "inputs": {"login": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-old\""}, "tags": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "[\"CANARY-secret-old-item\"]"}}, "outputs": {"login": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-old\""}, "tags": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "[\"CANARY-secret-old-item\"]"}}}
      ]}}}
  # The unknown function makes the language host print a warning.
  - write: warned/Pulumi.yaml
    text: |
      name: warned
      runtime: yaml
      variables: {unused: {fn::unknown: x}}
      outputs: {region: south, password: {fn::secret: CANARY-secret-kept}}
  - write: warned/Pulumi.dev.yaml
    text: |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - write: backend/.pulumi/stacks/warned/dev.json
    text: |
      {"version": 3, "checkpoint": {"latest": {"secrets_providers": {"type": "passphrase", "state": {"salt": "v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ=="}}, "resources": [
        {"urn": "urn:pulumi:dev::warned::pulumi:pulumi:Stack::warned-dev", "type": "pulumi:pulumi:Stack", "outputs": {"password": {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"CANARY-secret-kept\""}}}
      ]}}}
  - {diff: recorded, name: pieces, stack: 'lab:dev', environment: &job {PULUMI_BACKEND_URL: 'file://../backend'}}
  - diff: recorded
    name: stack-removed-before-export
    stack: warned:dev
    environment: *job
    meanwhile:
      - outside: &remove [pulumi, stack, rm, dev, --force, --yes, --preserve-config, --cwd=warned]
        environment: *job
        before: export --show-secrets
  - diff: recorded
    name: stack-removed-before-diff
    stack: warned:dev
    environment: *job
    meanwhile: [{outside: *remove, environment: *job, before: --diff}]
