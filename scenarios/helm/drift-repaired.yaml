description: A release drifted in many ways. A deploy that repairs drift puts each of them back.
example: helm-basic
repository: octo-org/shop
showInternals: true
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
  - outside: [kubectl, delete, service, web, --namespace=shop]
  - deploy: recorded
    repair_drift: true
  - drift: recorded
    name: repaired
