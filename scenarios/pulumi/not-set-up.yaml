description: Jobs that lack Pulumi, its backend or the stack, and the diff of a stack that is in sync or broken.
example: pulumi-cases
repository: octo-org/shop
steps:
  - {write: lab/Pulumi.yaml, text: '{name: lab, runtime: yaml, outputs: {login: {fn::secret: CANARY-credentials-output}}}'}
  - {check_version: recorded, name: no-tool, environment: {PATH: /nonexistent}}
  - {preview: recorded, name: no-tool-for-preview, environment: {PATH: /nonexistent}}
  - {diff: recorded, name: no-stack}
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {diff: recorded, name: in-sync}
  # Without a key in the stack file, the backend is asked which kind it is.
  - {write: lab/Pulumi.dev.yaml, text: '[no mapping]'}
  - {preview: recorded, name: broken-stack-file}
  - {write: lab/Pulumi.dev.yaml, text: 'config: {}'}
  - {preview: recorded, name: no-backend, environment: {PULUMI_BACKEND_URL: 'file:///nonexistent'}}
