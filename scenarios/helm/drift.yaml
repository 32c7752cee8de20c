description: >-
  Someone scales the Deployment, edits its image, patches the ConfigMap and the Secret, adds a label that the chart
  does not set, and deletes the Service.
example: helm-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - deploy: arranged
  - outside: [kubectl, scale, deployment, web, --namespace=shop, --replicas=5]
  - outside: [kubectl, set, image, deployment/web, --namespace=shop, web=docker.io/library/nginx:1.28.0]
  - outside:
      - kubectl
      - patch
      - configmap
      - web-settings
      - --namespace=shop
      - --type=merge
      - '--patch={"data":{"log-level":"CANARY-by-hand"}}'
  - outside:
      - kubectl
      - patch
      - secret
      - web-credentials
      - --namespace=shop
      - --type=merge
      - '--patch={"data":{"token":"Q0FOQVJZLWJ5LWhhbmQ="}}'
  - outside: [kubectl, label, deployment, web, --namespace=shop, owner=CANARY-someone]
  - outside: [kubectl, delete, service, web, --namespace=shop]
  - drift: recorded
