description: >-
  Values of `set` reach programs through a private stack file, in YAML for one stack and in JSON for the other. Some are
  outputs of a third stack, for which the rows wait.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
showInputs: true
values: true
stacks:
  - {path: source, name: dev, tool: pulumi}
  - path: app
    name: plain
    tool: pulumi
    set:
      tag: {env: TAG}
      app:replicas: 3
      removed: {value: null}
      declaredSecret: CANARY-secret-literal
      shelf:credentials: {env: TOKEN, secret: true}
      host: {stack: "source:dev", output: host}
      limits: {stack: "source:dev", output: limits}
      login: {stack: "source:dev", output: login}
  - path: app
    name: lines
    tool: pulumi
    set:
      tag: {value: "\n\t\"quoted\" {{ x }} ${y} é\n"}
      declaredSecret: {value: "CANARY-secret-with-a-line-break\n"}
      limits: {value: {list: [1234567, true, "no"]}}
steps:
  - remove: lab
  - write: source/Pulumi.yaml
    text: |
      name: source
      runtime: yaml
      outputs:
        host: db.old.example
        limits: {ports: [80, 1234567], ratio: 0.5, open: true, version: "1.10"}
        login: {fn::secret: {user: CANARY-secret-user, pin: 90817}}
        nothing: null
  - write: source/Pulumi.dev.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - write: app/Pulumi.yaml
    text: |
      name: app
      runtime: yaml
      config:
        declaredSecret: {type: string, secret: true}
        removed: {type: string, default: the-default}
      outputs:
        all: {tag: "${tag}", host: "${host}", replicas: "${replicas}", removed: "${removed}", kept: "${kept}", limits: "${limits}"}
        hidden: ${declaredSecret}
  # The keys that `set` replaces are spelled in each way, and come from merges too.
  - write: app/Pulumi.plain.yaml
    text: &stack_file |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
      config:
        <<: [&first {host: from-the-first-merge, app:tag: from-a-merge}, {host: from-the-second-merge}, *first]
        app:config:replicas: 1
        removed: from-the-file
        kept: {quoted: "1", number: 1.5, flag: True, word: no, empty: ~, list: [a]}
  - {write: app/Pulumi.lines.yaml, text: *stack_file}
  - outside: [pulumi, stack, init, plain, --cwd=app]
  - outside: [pulumi, stack, init, lines, --cwd=app]
  - preview: recorded
    name: source-not-in-backend
    stack: app:plain
    environment: &job
      TAG: v1.2
      TOKEN: CANARY-secret-token
      SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586
  - outside: [pulumi, stack, init, dev, --cwd=source]
  - {deploy: recorded, environment: *job}
  - {edit: source/Pulumi.yaml, old: db.old, new: db.new}
  - {preview: recorded, name: output-changes, environment: *job}
  - preview: recorded
    name: wrong-passphrase
    stack: app:plain
    environment: {TAG: v1.2, TOKEN: CANARY-secret-token, PULUMI_CONFIG_PASSPHRASE: another}
