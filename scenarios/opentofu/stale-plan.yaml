description: Someone else applies between the plan and its apply. The deploy ends as moved.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - deploy: arranged
  - {edit: shop/main.tf, old: CANARY-settings-greeting, new: CANARY-settings-welcome}
  - deploy: recorded
    meanwhile:
      - outside: [<tool>, -chdir=shop, apply, -auto-approve]
