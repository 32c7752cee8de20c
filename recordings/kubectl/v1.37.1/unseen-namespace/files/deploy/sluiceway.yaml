stacks:
- path: platform
  tool: kubectl
