description: >-
  A chart holds a dependency of a repository that helm does not know, and an old copy of a local one. Only the local one
  is packaged, and the old copy is not rendered. Once all that is listed lies in the chart, nothing is built.
example: helm-basic
repository: octo-org/shop
showInputs: true
stacks:
  - path: charts/worker
    tool: helm
    options: {release: worker, namespace: shop, chart: ./}
steps:
  - edit: charts/worker/Chart.yaml
    old: "dependencies:\n"
    new: "dependencies:\n  - {name: pulled, version: 2.x.x, repository: '@elsewhere'}\n"
  - write: charts/worker/charts/pulled/Chart.yaml
    text: "apiVersion: v2\nname: pulled\nversion: 2.3.0\n"
  - write: charts/worker/charts/pulled/templates/pulled.yaml
    text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: pulled}\n"
  - write: charts/worker/charts/queue/Chart.yaml
    text: "apiVersion: v2\nname: queue\nversion: 1.0.0\n"
  - write: charts/worker/charts/queue/templates/old.yaml
    text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: old}\n"
  - preview: recorded
  - remove: charts/queue
  - preview: recorded
    name: all-held
