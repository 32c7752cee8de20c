description: >-
  Drift that no deploy repairs, or that makes the cluster refuse the three-way diff. Each release is named after its
  case. The check reports what the live objects show, and what a person has to do.
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: cases, name: replaced-fields, tool: helm, options: {release: replaced-fields, namespace: shop, chart: ./, ignoreDifferences: [{kind: Deployment, name: ignores-the-stand-in, paths: ['spec.template.spec.containers[*].env[*].valueFrom']}]}}
  - {path: cases, name: made-immutable, tool: helm, options: {release: made-immutable, namespace: shop, chart: ./}}
  - {path: cases, name: refused-beside-drift, tool: helm, options: {release: refused-beside-drift, namespace: shop, chart: ./}}
  - {path: cases, name: foreign-hook, tool: helm, options: {release: foreign-hook, namespace: shop, chart: ./}}
  - {path: cases, name: of-another-release, tool: helm, options: {release: of-another-release, namespace: shop, chart: ./}}
  - {path: cases, name: custom-object, tool: helm, options: {release: custom-object, namespace: shop, chart: ./}}
steps:
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata: {name: widgets.example.com}
          spec:
            group: example.com
            scope: Cluster
            names: {kind: Widget, plural: widgets}
            versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: value-from-a-secret}
          spec: &web
            replicas: 0
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec: {containers: [{name: web, image: "web:1", env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: ignores-the-stand-in}, spec: *web}
        - {apiVersion: v1, kind: Service, metadata: {name: other-port-number}, spec: {clusterIP: None, ports: [{name: http, port: 8080}, {name: debug, port: 6060}]}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: changed}, data: {a: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, immutable: true, data: {a: two}}
        - {apiVersion: v1, kind: Service, metadata: {name: changed-beside}, spec: {clusterIP: None, selector: {app: other}}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: changed-beside}, immutable: true, data: {a: one}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: made-by-hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: given-away, annotations: {meta.helm.sh/release-name: other, meta.helm.sh/release-namespace: shop}}}
  - outside: [kubectl, create, --field-manager=colleague, --namespace=shop, -f, live.yaml]
  - write: live.yaml
    text: |
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: resized}
      spec: {size: large}
  - outside: [kubectl, create, --field-manager=colleague, -f, live.yaml]
  - remove: live.yaml
  - write: cases/revisions.yaml
    text: |
      replaced-fields:
        1:
          objects:
            - kind: Deployment
              name: value-from-a-secret
              spec: &web
                replicas: 0
                selector: {matchLabels: {app: web}}
                template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: A, value: one}]}]}}
            - {kind: Deployment, name: ignores-the-stand-in, spec: *web}
            - {kind: Service, name: other-port-number, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
            - {name: changed, data: {a: one}}
            - {name: deleted}
      made-immutable:
        1: {objects: [{name: frozen, data: {a: one}}]}
      refused-beside-drift:
        1:
          method: csa
          objects:
            - {name: changed-beside, immutable: true, data: {a: one}}
            - {kind: Service, name: changed-beside, spec: {clusterIP: None, selector: {app: web}}}
      foreign-hook:
        1: {objects: [{name: gone}, {name: made-by-hand, hook: pre-upgrade}]}
      of-another-release:
        1: {objects: [{name: given-away}]}
      custom-object:
        1: {method: csa, objects: [{kind: Widget, name: resized, metadata: {namespace: default}, spec: {size: small}}]}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - write: cases/objects.yaml
    text: |
      replaced-fields:
        - kind: Deployment
          name: value-from-a-secret
          spec: &web
            replicas: 0
            selector: {matchLabels: {app: web}}
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: A, value: one}]}]}}
        - {kind: Deployment, name: ignores-the-stand-in, spec: *web}
        - {kind: Service, name: other-port-number, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
        - {name: changed, data: {a: one}}
        - {name: deleted}
      made-immutable: [{name: frozen, data: {a: one}}]
      # The cluster refuses the code's own change of another object with the same name.
      refused-beside-drift:
        - {name: changed-beside, immutable: true, data: {a: two}}
        - {kind: Service, name: changed-beside, spec: {clusterIP: None, selector: {app: web}}}
      foreign-hook: [{name: gone}, {name: made-by-hand, hook: pre-upgrade}]
      of-another-release: [{name: given-away}]
      # The usual command would not do for an object outside the release's namespace.
      custom-object: [{kind: Widget, name: resized, metadata: {namespace: default}, spec: {size: small}}]
  - drift: recorded
