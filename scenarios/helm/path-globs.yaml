description: A glob matches the directories that have a chart, or values for a chart from elsewhere. The others are named "no-…".
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: charts/*, tool: helm, options: {release: "${dir}", namespace: shop, chart: ./}}
  - {path: nested/*, tool: helm, options: {release: "nested-${dir}", namespace: shop, chart: ./chart}}
  - {path: shared/*, tool: helm, options: {release: "shared-${dir}", namespace: shop, chart: ../../cases}}
  - path: files/*
    tool: helm
    options: {release: "files-${dir}", namespace: shop, chart: ../../cases, valuesFiles: [../common.yaml, values/first.json, values/second.json]}
steps:
  - write: charts/web/Chart.yaml
    text: &chart "apiVersion: v2\nname: web\nversion: 1.0.0\n"
  - {write: charts/no-library/Chart.yaml, text: "apiVersion: v2\nname: web\ntype: library\nversion: 1.0.0\n"}
  - {write: charts/no-chart/values.yaml, text: "{}"}
  - {write: nested/web/chart/Chart.yaml, text: *chart}
  - {write: nested/no-chart/Chart.yaml, text: *chart}
  - {write: shared/long/values.yaml, text: "{}"}
  - {write: shared/long/README.md, text: Another file.}
  - {write: shared/short/values.yml, text: "{}"}
  - {write: shared/no-values/README.md, text: Not a stack.}
  - {write: files/common.yaml, text: "{}"}
  - {write: files/one-of-two/values/first.json, text: "{}"}
  - {write: files/no-values/values/other.json, text: "{}"}
  - prepare: recorded
