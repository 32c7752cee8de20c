description: >-
  People have edited fields that are ignored, unchanged, changed or dropped. A downloaded chart with private values has a
  newer definition, so the row gives the command that applies it.
example: helm-cases
repository: octo-org/shop
services: [charts]
stacks:
  - path: cases
    tool: helm
    autoDeploy: [{op: update}]
    options:
      release: edited
      namespace: shop
      chart: ./
      ignoreDifferences: [{kind: ConfigMap, name: ignored, paths: [data.ignored]}, {kind: Widget, paths: [spec.ignored]}]
  - path: cases
    name: pulled
    tool: helm
    set: {tag: one}
    options: {release: pulled, namespace: shop, repository: "https://charts.test:8080", chart: newer, version: 1.0.0, valuesFiles: [plain.yaml, secret.enc]}
steps:
  - write: cases/crds/widgets.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
  - write: newer/crds/widgets.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}]
  - {write: newer/Chart.yaml, text: "{apiVersion: v2, name: newer, version: 1.0.0}"}
  - {write: newer/templates/settings.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: pulled}\n"}
  - {publish: newer, to: charts}
  - {write: cases/plain.yaml, text: "size: 1"}
  - write: cases/secret.enc
    text: |
      {
      	"data": "ENC[AES256_GCM,data:zWYRAFVV4wAHG4+l8w6G+x23INzApy4307b1,iv:Z+1z2fV5q9QA/8AWMiY3qL6N6huimOwWnRPabWoZ7HI=,tag:CCkbZiSw+6zFjUGNJwJRIw==,type:str]",
      	"sops": {
      		"age": [
      			{
      				"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqSXZEOURmYVFxZHhZU01F\nMDFRK0Z1VVkrL25ZVWg1L3VNSTN5a1V5cUJZCm5heVRaeEIxcW1LMStRTytlYzBn\nZnpSZzZXWlN3V0RZQTZVamkrUWk5WU0KLS0tIFBmNk1HOFVLSTNNemR1cXJQb3F1\nUnU3bnNTY3U4dndMTWdUUUdGUExHVmcKf7qM+UcLBGAmF7/58SiF8K5GdQz5kGeR\nA3OZLgxPNMyZ/Hw+vGA2v74A4mvzKI4Mkahlb7P+psOJnqNYRHLN2Q==\n-----END AGE ENCRYPTED FILE-----\n",
      				"recipient": "age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e"
      			}
      		],
      		"lastmodified": "2026-12-26T15:57:35Z",
      		"mac": "ENC[AES256_GCM,data:13oWOpf6t0urwLZvMUTYk+55kvzm0VLe5NropwkYfTH1JfTyRKPqTCbzVjWzEvK841n4YhRahmBktTZLzJgKwXzGvYx8PA4eFEEPbOEaKzjn59rI9l6UUyEYIlwCy6yhhMmhW8fppni6Itx0bPv16hGMndFZGgxjX0qT0NW4sak=,iv:saFwUGS4g0rpeSCYZWcFoSbe4lyWYjsqiLuYuSm4NJs=,tag:Fr0VrhBS9Xlqrq8eriw/QA==,type:str]",
      		"version": "3.13.1"
      	}
      }
  - write: cases/objects.yaml
    text: |
      {{- $value := ternary "new" "old" .Release.IsUpgrade }}
      edited:
        - {name: ignored, data: {ignored: chart, kept: same}}
        - {name: changed, data: {key: {{ $value }} }}
        - {name: hook, hook: post-upgrade}
        - {kind: Widget, name: ignored, spec: {ignored: chart, size: {{ $value }} }}
        - {kind: Widget, name: unchanged, spec: {key: same}}
        - {kind: Widget, name: changed, spec: {key: {{ $value }} }}
  - outside: [helm, install, edited, ./cases, --namespace=shop]
  - outside: [kubectl, patch, configmap, ignored, --namespace=shop, '--patch={"data": {"ignored": "by hand", "kept": "by hand"}}']
  - outside: [kubectl, patch, widget, ignored, unchanged, changed, --type=merge, '--patch={"spec": {"ignored": "by hand", "key": "by hand"}}']
  - {drift: recorded, environment: {SOPS_AGE_KEY: AGE-SECRET-KEY-1WZA8M4P5TVF6YMTUHKMJP5D7RLQ2UKR8VGDJ5TR59X9PTRQJM9SQS25ESZ}}
  - {deploy: recorded, stack: cases, repair_drift: true, wait: true}
