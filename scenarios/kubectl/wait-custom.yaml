description: >-
  A stack in sync is not done while its custom resource says that it has stalled. Then a second definition asks for
  names that are taken, and never gets served.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - path: platform
    tool: kubectl
    options: {namespace: shop, wait: true}
steps:
  - write: platform/gear.yaml
    text: |
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: first}
      spec: {colour: CANARY-colour}
  - write: platform/kind.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gears.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Gear, plural: gears}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - deploy: arranged
  - outside:
      - kubectl
      - patch
      - gear/first
      - --namespace=shop
      - --type=merge
      - '--patch={"status": {"conditions": [{"type": "Stalled", "status": "True", "reason": "NoSuchColour", "message": "CANARY-colour"}]}}'
  - deploy: recorded
    name: stalled
  - remove: platform/gear.yaml
  - edit: platform/kind.yaml
    old: gears.example.com
    new: cogs.example.com
  - edit: platform/kind.yaml
    old: "plural: gears"
    new: "plural: cogs, singular: cog, listKind: CogList"
  - deploy: recorded
    name: never-served
