description: >-
  Forty edits by hand, one to an object, which is named after it. What the code does not state, such as an added key, a
  restart or another spelling of a quantity, is no drift.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: edits
    tool: helm
    options: {release: edits, namespace: shop, chart: ./, wait: false}
steps:
  - write: edits/Chart.yaml
    text: |
      {apiVersion: v2, name: edits, version: 1.0.0}
  - write: edits/templates/all.yaml
    text: |
      {{- range list "env-reordered" "env-first-removed" "env-last-removed" "env-all-removed" "env-changed"
        "env-put-first" "env-renamed" "containers-swapped" "container-removed" "container-put-first"
        "second-image-changed" "arg-removed" "args-reordered" "probe-removed" "probe-changed"
        "port-removed" "limit-changed" "limit-respelled" "mount-removed" "toleration-removed"
        "node-selector-removed" "restarted" }}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{ . }} }
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: web}
            tolerations: [{key: spot, operator: Exists}, {key: arm, operator: Exists}]
            volumes: [{name: cache, emptyDir: {}}, {name: tmp, emptyDir: {}}]
            containers:
              - name: web
                image: web:1
                args: [--first, --second]
                env: [{name: A, value: CANARY-a}, {name: B, value: CANARY-b}, {name: C, value: CANARY-c}]
                ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]
                readinessProbe: {httpGet: {path: /ready, port: 80}}
                resources: {limits: {memory: 1Gi}}
                volumeMounts: [{name: cache, mountPath: /cache}, {name: tmp, mountPath: /tmp}]
              - {name: proxy, image: "proxy:1"}
      {{- end }}
      {{- range list "first-port-removed" "ports-swapped" "port-added" "target-port-changed" "selector-changed" }}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: {{ . }} }
      spec:
        clusterIP: None
        selector: {app: web}
        ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]
      {{- end }}
      {{- range list "key-changed" "key-removed" "key-added" "emptied" "label-removed" "annotation-changed" "deleted"
        "untouched" }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ . }}, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
      data: {a: CANARY-a, b: CANARY-b}
      {{- end }}
      {{- range list "string-key-removed" "string-key-changed" "string-key-added" }}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: {{ . }} }
      stringData: {a: CANARY-first, b: CANARY-second}
      {{- end }}
      {{- range list "verb-added" "rule-removed" }}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: {{ . }} }
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [list]}
      {{- end }}
      {{- range list "peer-removed" }}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: {{ . }} }
      spec:
        podSelector: {}
        ingress: [{from: [{podSelector: {matchLabels: {app: a}}}, {podSelector: {matchLabels: {app: b}}}]}]
      {{- end }}
  - deploy: arranged
  - outside: [kubectl, patch, deployment/env-reordered, -nshop, --type=json,
      '-p=[{"op": "move", "from": "/spec/template/spec/containers/0/env/0", "path": "/spec/template/spec/containers/0/env/2"}]']
  - outside: [kubectl, patch, deployment/env-first-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/env/0"}]']
  - outside: [kubectl, patch, deployment/env-last-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/env/2"}]']
  - outside: [kubectl, patch, deployment/env-all-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/env"}]']
  - outside: [kubectl, patch, deployment/env-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/0/env/1/value", "value": "CANARY-by-hand"}]']
  - outside: [kubectl, patch, deployment/env-put-first, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/spec/template/spec/containers/0/env/0", "value": {"name": "DEBUG", "value": "CANARY-by-hand"}}]']
  - outside: [kubectl, patch, deployment/env-renamed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/0/env/0/name", "value": "OTHER"}]']
  - outside: [kubectl, patch, deployment/containers-swapped, -nshop, --type=json,
      '-p=[{"op": "move", "from": "/spec/template/spec/containers/0", "path": "/spec/template/spec/containers/1"}]']
  - outside: [kubectl, patch, deployment/container-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0"}]']
  - outside: [kubectl, patch, deployment/container-put-first, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/spec/template/spec/containers/0", "value": {"name": "debug", "image": "busybox:1"}}]']
  - outside: [kubectl, patch, deployment/second-image-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/1/image", "value": "proxy:2"}]']
  - outside: [kubectl, patch, deployment/arg-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/args/0"}]']
  - outside: [kubectl, patch, deployment/args-reordered, -nshop, --type=json,
      '-p=[{"op": "move", "from": "/spec/template/spec/containers/0/args/0", "path": "/spec/template/spec/containers/0/args/1"}]']
  - outside: [kubectl, patch, deployment/probe-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/readinessProbe"}]']
  - outside: [kubectl, patch, deployment/probe-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/path", "value": "/by-hand"}]']
  - outside: [kubectl, patch, deployment/port-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/ports/0"}]']
  - outside: [kubectl, patch, deployment/limit-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/0/resources/limits/memory", "value": "2Gi"}]']
  - outside: [kubectl, patch, deployment/limit-respelled, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/template/spec/containers/0/resources/limits/memory", "value": "1024Mi"}]']
  - outside: [kubectl, patch, deployment/mount-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/containers/0/volumeMounts/0"}]']
  - outside: [kubectl, patch, deployment/toleration-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/tolerations/0"}]']
  - outside: [kubectl, patch, deployment/node-selector-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/template/spec/nodeSelector"}]']
  - outside: [kubectl, patch, deployment/restarted, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/spec/template/metadata/annotations", "value": {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}}]']
  - outside: [kubectl, patch, service/first-port-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/ports/0"}]']
  - outside: [kubectl, patch, service/ports-swapped, -nshop, --type=json,
      '-p=[{"op": "move", "from": "/spec/ports/0", "path": "/spec/ports/1"}]']
  - outside: [kubectl, patch, service/port-added, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/spec/ports/0", "value": {"name": "debug", "port": 6060}}]']
  - outside: [kubectl, patch, service/target-port-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/ports/1/targetPort", "value": 9999}]']
  - outside: [kubectl, patch, service/selector-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/spec/selector/app", "value": "other"}]']
  - outside: [kubectl, patch, configmap/key-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/data/a", "value": "CANARY-by-hand"}]']
  - outside: [kubectl, patch, configmap/key-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/data/a"}]']
  - outside: [kubectl, patch, configmap/key-added, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/data/c", "value": "CANARY-by-hand"}]']
  - outside: [kubectl, patch, configmap/emptied, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/data"}]']
  - outside: [kubectl, patch, configmap/label-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/metadata/labels/tier"}]']
  - outside: [kubectl, patch, configmap/annotation-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/metadata/annotations/example.com~1team", "value": "CANARY-by-hand"}]']
  - outside: [kubectl, delete, configmap/deleted, -nshop]
  - outside: [kubectl, patch, secret/string-key-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/data/a"}]']
  - outside: [kubectl, patch, secret/string-key-changed, -nshop, --type=json,
      '-p=[{"op": "replace", "path": "/data/a", "value": "Q0FOQVJZLWJ5LWhhbmQ="}]']
  - outside: [kubectl, patch, secret/string-key-added, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/data/c", "value": "Q0FOQVJZLWJ5LWhhbmQ="}]']
  - outside: [kubectl, patch, role/verb-added, -nshop, --type=json,
      '-p=[{"op": "add", "path": "/rules/0/verbs/-", "value": "delete"}]']
  - outside: [kubectl, patch, role/rule-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/rules/0"}]']
  - outside: [kubectl, patch, networkpolicy/peer-removed, -nshop, --type=json,
      '-p=[{"op": "remove", "path": "/spec/ingress/0/from/0"}]']
  - drift: recorded
