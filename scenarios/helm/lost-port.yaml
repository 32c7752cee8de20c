description: A Service gets a second port of one number. Helm 3 takes the two for one, and loses the new one.
example: helm-basic
repository: octo-org/shop
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - write: charts/web/templates/dns.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: dns}
      spec:
        ports: [{name: udp, protocol: UDP, port: 53}]
  - deploy: arranged
  - edit: charts/web/templates/dns.yaml
    old: "}]"
    new: "}, {name: tcp, protocol: TCP, port: 53}]"
  - deploy: recorded
  - drift: recorded
