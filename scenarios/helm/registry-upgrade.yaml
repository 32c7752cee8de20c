description: A chart from an OCI registry. A newer version changes nothing until the stack names it.
example: helm-basic
repository: octo-org/shop
showInternals: true
services: [registry]
stacks:
  - path: .
    tool: helm
    options: {release: shop, namespace: shop, chart: "oci://registry.test:5000/charts/base", version: 1.0.0}
steps:
  - publish: charts/base
    to: registry
  - deploy: arranged
  - edit: charts/base/Chart.yaml
    old: "version: 1.0.0"
    new: "version: 1.1.0"
  - edit: charts/base/values.yaml
    old: CANARY-base-owner
    new: CANARY-base-heir
  - publish: charts/base
    to: registry
  - preview: recorded
    name: pinned
  - edit: sluiceway.yaml
    old: "version: 1.0.0"
    new: "version: 1.1.0"
  - deploy: recorded
