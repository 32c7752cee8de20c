description: A registry and a chart repository have the chart, but not in the version that the stacks name.
example: helm-basic
repository: octo-org/shop
services: [registry, charts]
stacks:
  - path: .
    name: registry
    tool: helm
    options: {release: one, namespace: shop, chart: "oci://registry.test:5000/charts/base", version: 2.0.0}
  - path: .
    name: repository
    tool: helm
    options: {release: two, namespace: shop, chart: published/base, version: 2.0.0}
steps:
  - publish: charts/base
    to: registry
  - publish: charts/base
    to: charts
  - preview: recorded
