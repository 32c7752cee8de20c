description: An item gets options that only the state holds. No step says so, and only a deploy puts them in force.
example: pulumi-basic
repository: octo-org/shop
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.yaml
    old: "      dependsOn: ['${db}']\n"
    new: |2
            dependsOn: ['${db}']
            customTimeouts: {delete: 5m}
            deletedWith: ${db}
            ignoreChanges: [text]
            replaceOnChanges: [tags]
            replacementTrigger: v1
  - deploy: recorded
  - {preview: recorded, name: after}
  - {edit: shop/Pulumi.yaml, old: "Trigger: v1", new: "Trigger: v2"}
  - {preview: recorded, name: triggered}
