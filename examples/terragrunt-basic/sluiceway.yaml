stacks:
  - path: live/**
    tool: terragrunt
