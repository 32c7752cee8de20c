description: >-
  The manifest of each stack is refused once it is merged with what the cluster has: an edit by hand, a default, or what
  an earlier deployer or an operator set. The name says which. What only a client-side apply left can be deployed.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: edited.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: same-node-port.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: edited-and-invalid.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: set-by-operator.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: default-kept.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: default-stated.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: kept-by-creator.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: kept-by-helm.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: client-side-and-operator.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: client-side.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: client-side-own-manager.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
steps:
  - write: setup/deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: value-for-reference, labels: {dropped: label}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: value-for-reference}}
          template:
            metadata: {labels: {app: value-for-reference}}
            spec: {containers: [{name: main, image: 'web:1', env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: B, value: b}]}]}
      - {apiVersion: v1, kind: Service, metadata: {name: other-port}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: other-port-and-invalid}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: port-by-operator}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: same-node-port}, spec: {type: NodePort, ports: [{name: http, port: 80, nodePort: 30001}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: untouched}, spec: {clusterIP: None}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: default-kept}
        spec:
          replicas: 0
          selector: {matchLabels: {app: default-kept}}
          template:
            metadata: {labels: {app: default-kept}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: setup/created.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kept-by-creator}
        spec:
          replicas: 0
          selector: {matchLabels: {app: kept-by-creator}}
          template:
            metadata: {labels: {app: kept-by-creator}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: setup/helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: kept-by-helm}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
  - write: setup/client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: client-side}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: client-side-own-manager}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: client-side-and-operator}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
  - write: setup/operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: client-side-and-operator}, spec: {ports: [{port: 80, appProtocol: http}]}}
  - write: edited.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      # The code changes the objects too.
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: value-for-reference, annotations: {new: note}}
        spec:
          replicas: 0
          minReadySeconds: 5
          selector: {matchLabels: {app: value-for-reference}}
          template:
            metadata: {labels: {app: value-for-reference}}
            spec: {containers: [{name: main, image: 'web:1', args: [new], env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: B, value: new}, {name: C, value: c}]}]}
      - {apiVersion: v1, kind: Service, metadata: {name: other-port}, spec: {clusterIP: None, selector: null, ports: [{name: http, port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
  - write: same-node-port.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: untouched}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: same-node-port}, spec: {type: NodePort, ports: [{name: http, port: 80, nodePort: 30001}]}}
  - write: edited-and-invalid.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: other-port-and-invalid}, spec: {clusterIP: None, sessionAffinity: Sticky, ports: [{name: http, port: 80}]}}
  - write: set-by-operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: port-by-operator}, spec: {clusterIP: None, ports: [{name: http, port: 80}]}}
  - write: default-kept.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: default-kept}
        spec:
          replicas: 0
          strategy: {type: Recreate}
          selector: {matchLabels: {app: default-kept}}
          template:
            metadata: {labels: {app: default-kept}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: default-stated.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: default-kept}
        spec:
          replicas: 0
          strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}
          selector: {matchLabels: {app: default-kept}}
          template:
            metadata: {labels: {app: default-kept}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: kept-by-creator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kept-by-creator}
        spec:
          replicas: 0
          strategy: {type: Recreate}
          selector: {matchLabels: {app: kept-by-creator}}
          template:
            metadata: {labels: {app: kept-by-creator}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: kept-by-helm.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: kept-by-helm}, spec: {clusterIP: None, ports: [{name: http, port: 81}]}}
  - write: client-side-and-operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: client-side-and-operator}, spec: {clusterIP: None, ports: [{name: http, port: 81}]}}
  - write: client-side.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: client-side}, spec: {clusterIP: None, ports: [{name: http, port: 81}]}}
  - write: client-side-own-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: client-side-own-manager}, spec: {clusterIP: None, ports: [{name: http, port: 81}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, setup/deployed.yaml]
  - outside: [kubectl, create, -nshop, -f, setup/created.yaml]
  - outside: [kubectl, create, -nshop, --field-manager=helm, -f, setup/helm.yaml]
  - outside: [kubectl, apply, -nshop, -f, setup/client-side.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=operator, -f, setup/operator.yaml]
  - outside: [kubectl, set, env, deployment/value-for-reference, -nshop, A=by-hand]
  - outside: [kubectl, patch, svc/other-port, svc/other-port-and-invalid, svc/same-node-port, -nshop, --type=json, '-p=[{op: replace, path: /spec/ports/0/port, value: 81}]']
  - outside: [kubectl, patch, svc/port-by-operator, -nshop, --field-manager=operator, --type=json, '-p=[{op: replace, path: /spec/ports/0/port, value: 81}]']
  - remove: setup
  - drift: recorded
  - {deploy: recorded, stack: client-side.yaml}
  - deploy: recorded
    name: edited-meanwhile
    stack: client-side-own-manager.yaml
    meanwhile:
      - {outside: [kubectl, patch, svc/client-side-own-manager, -nshop, --type=json, '-p=[{op: replace, path: /spec/ports/0/name, value: web}]'], after: kubectl patch}
