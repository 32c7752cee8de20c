description: >-
  A release that somebody installed with --set, and whose variables were changed by hand since. The code puts a new
  variable before all others. The row names the value that would be lost, and tells the code's line from the drift.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - outside:
      [helm, install, web, charts/web, --namespace=shop, --values=charts/web/values-shop.yaml, --set=image.tag=1.29.2]
  - outside: [kubectl, set, env, deployment/web, --namespace=shop, BANNER=CANARY-by-hand, MINE=CANARY-by-hand]
  - edit: charts/web/templates/deployment.yaml
    old: "- name: GREETING"
    new: "- {name: FIRST, value: CANARY-first}\n            - name: GREETING"
  - drift: recorded
