description: >-
  With --values and rules, a row merges the code's changes with what people did to the same objects. Each object is named
  after its case. Helm 3 installed the releases, so both versions patch them.
example: helm-cases
repository: octo-org/shop
values: true
showInputs: true
showInternals: true
showValues: [data.*, metadata.labels.*]
stacks:
  - {path: cases, name: changed, tool: helm, autoDeploy: [{op: update}], options: {release: changed, namespace: shop, chart: ./}}
  - {path: cases, name: drifted, tool: helm, autoDeploy: [{op: update}], options: {release: drifted, namespace: shop, chart: ./}}
steps:
  - write: live.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
  - outside: [kubectl, create, -f, live.yaml]
  - write: cases/objects.yaml
    text: |
      {{- define "pods" }}{replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: web, {{ . }} }]}}}{{ end }}
      {{- $job := "{suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: work, image: work}]}}}" }}
      {{- $secret := "{name: S, valueFrom: {secretKeyRef: {name: s, key: s}}}" }}
      {{- $value := ternary "new" "old" .Release.IsUpgrade }}
      changed:
        - {only: install, name: relabelled-and-wiped, metadata: {labels: {a: old}}, data: {a: old}}
        - {only: upgrade, name: relabelled-and-wiped, metadata: {labels: {a: new}}}
        - {name: changed-twice, data: {a: {{ $value }} }}
        - {only: install, name: nulls-a-key-of-others, data: {a: old}}
        - {only: upgrade, name: nulls-a-key-of-others, data: {a: old, theirs: null}}
        - {only: install, name: drops-a-shared-and-a-removed-key, data: {a: old, shared: old, removed: old}}
        - {only: upgrade, name: drops-a-shared-and-a-removed-key, data: {a: old}}
        - {only: upgrade, name: taken-over, data: {a: new}}
        - {only: upgrade, name: hook-replaces, hook: pre-upgrade, data: {a: new}, immutable: null}
        - {only: upgrade, name: plain-hides-hook, data: {plain: (drawn)}}
        - {only: upgrade, name: plain-hides-hook, hook: pre-upgrade, data: {hook: new}}
        - {name: hook-changes, hook: "post-install,post-upgrade", data: {a: {{ $value }}, b: same}}
        - {kind: Job, name: unchanged, spec: {{ $job }} }
        - {kind: Secret, name: drifts-beside-a-label, metadata: {labels: {a: {{ $value }} }}, stringData: {a: CANARY-secret-a}}
        - {only: upgrade, kind: Secret, name: unreadable-for-the-plugin, data: {a: "*"}}
        - {only: install, kind: Deployment, name: shifted, spec: {{ template "pods" "env: [{name: A, value: old}, {name: B, value: old}, {name: C, value: old}], resources: {limits: {cpu: 1}}" }} }
        - {only: upgrade, kind: Deployment, name: shifted, spec: {{ template "pods" "env: [{name: D, value: null}, {name: A, value: old}, {name: B, value: new}, {name: C, value: new}], resources: {limits: {cpu: 2}}" }} }
        - {only: install, kind: Deployment, name: reordered, spec: {{ template "pods" "env: [{name: A, value: old}, {name: B}], ports: [{containerPort: 1, name: old}, {containerPort: 2}]" }} }
        - {only: upgrade, kind: Deployment, name: reordered, spec: {{ template "pods" "env: [{name: B}, {name: A, value: old}], ports: [{containerPort: 1, name: new}, {containerPort: 2}]" }} }
        - {only: install, kind: Deployment, name: gains-a-secret, spec: {{ template "pods" "args: [old]" }} }
        - {only: upgrade, kind: Deployment, name: gains-a-secret, spec: {{ template "pods" (print "args: [new], env: [" $secret "]") }} }
        - {kind: Deployment, name: lost-its-secret, spec: {{ template "pods" (print "args: [" $value "], env: [" $secret "]") }} }
        - {only: install, kind: Service, name: becomes-a-hook, spec: {clusterIP: None, ports: [{port: 1}]}}
        - {only: upgrade, kind: Service, name: becomes-a-hook, hook: post-upgrade, spec: {clusterIP: None, ports: [{port: 2}], selector: {"1": a}}}
        - {only: install, kind: Service, name: had-one-port-twice, spec: {clusterIP: None, ports: [{name: a, port: 1}, {name: b, port: 1, protocol: UDP}]}}
        - {only: upgrade, kind: Service, name: had-one-port-twice, spec: {clusterIP: None, ports: [{name: a, port: 1}]}}
      drifted:
        - {name: deleted, data: {a: old}}
        - {name: null-map-is-filled, data: null}
        - {name: relabelled, metadata: {labels: {app.kubernetes.io/managed-by: Helm}}, data: {a: old}}
        - {kind: Widget, name: not-repairable, spec: {a: old}}
        - {kind: Job, name: migrate, hook: post-upgrade, spec: {{ $job }} }
        - kind: Deployment
          name: states-a-default
          spec: {<<: {{ template "pods" "args: []" }}, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}}
        # A built-in kind that takes any keys. The plugin spells several of these paths alike.
        - apiVersion: resource.k8s.io/v1
          kind: DeviceClass
          name: odd-keys
          spec:
            config:
              - opaque:
                  driver: example.com
                  parameters:
                    same.a: &map {m: {x: 1}}
                    same: {a: *map}
                    map.a: *map
                    map: {a: *map}
                    list.a: *map
                    list: {a: {m: [1]}}
                    scalar.a: {m: 1}
                    scalar: {a: *map}
                    added.a: {k: 1}
                    added: {a: *map}
                    "": *map
                    "0": *map
                    "007": *map
                    "1a": *map
                    "x[1]": *map
                    x: [1, *map]
                    rows: [[*map, *map]]
  - outside: [helm-3, install, changed, ./cases, --namespace=shop]
  - outside: [helm-3, install, drifted, ./cases, --namespace=shop]
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: relabelled-and-wiped, labels: {a: hand}}, data: {theirs: hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: changed-twice}, data: {a: hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: nulls-a-key-of-others}, data: {theirs: hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: drops-a-shared-and-a-removed-key}, data: {shared: old}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: taken-over, labels: {app.kubernetes.io/managed-by: Helm}, annotations: &ours {meta.helm.sh/release-name: changed, meta.helm.sh/release-namespace: shop}}, data: {a: hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: hook-replaces, annotations: *ours}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: null-map-is-filled}, data: {theirs: hand}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: relabelled, labels: {app.kubernetes.io/managed-by: Other}}, data: {a: Helm}}
        - {apiVersion: v1, kind: Secret, metadata: {name: drifts-beside-a-label}, data: {a: aGFuZC1tYWRl}}
        - {apiVersion: example.com/v1, kind: Widget, metadata: {name: not-repairable}, spec: {a: hand}}
        - apiVersion: resource.k8s.io/v1
          kind: DeviceClass
          metadata: {name: odd-keys}
          spec:
            config:
              - opaque:
                  driver: example.com
                  parameters:
                    same.a: &rest {}
                    same: {a: {m: {x: 1}}}
                    map.a: *rest
                    map: &changed {a: {m: {x: 2}}}
                    list.a: *rest
                    list: {a: {m: [2]}}
                    scalar.a: {m: 2}
                    scalar: *changed
                    added.a: {k: 1, m: {x: 1}}
                    added: *changed
                    "": *rest
                    "0": *rest
                    "007": *rest
                    "1a": *rest
                    "x[1]": *rest
                    x: [1, {m: {x: 1}}]
                    rows: [[*rest]]
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, live.yaml]
  - remove: live.yaml
  - outside: [kubectl, delete, configmap/deleted, -nshop]
  - outside: [kubectl, patch, configmap/drops-a-shared-and-a-removed-key, -nshop, '-p={"data": {"removed": null}}']
  - outside: [kubectl, patch, deployment/states-a-default, -nshop, '-p={"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}']
  - outside: [kubectl, patch, deployment/shifted, -nshop, --type=merge,
      '-p={"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web", "env": [{"name": "A", "value": "hand"}, {"name": "B", "value": "hand"}]}]}}}}']
  - outside: [kubectl, patch, deployment/reordered, -nshop, --type=merge,
      '-p={"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web", "env": [{"name": "A", "value": "hand"}, {"name": "B"}], "ports": [{"containerPort": 2}, {"containerPort": 1, "name": "old"}]}]}}}}']
  - outside: [kubectl, patch, deployment/gains-a-secret, -nshop, --type=merge,
      '-p={"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web", "args": ["hand"], "env": [{"name": "S", "valueFrom": {"secretKeyRef": {"name": "s", "key": "s"}}}]}]}}}}']
  - outside: [kubectl, patch, deployment/lost-its-secret, -nshop, --type=merge,
      '-p={"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web", "args": ["hand"]}]}}}}']
  - {drift: recorded, parallel: true}
