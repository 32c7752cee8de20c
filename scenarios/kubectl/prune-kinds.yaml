description: >-
  Deploys that prune a definition with its objects, an object whose version or kind goes away during the deploy, an
  owner, and objects that the inventory names in unusual ways.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: definition.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: new-version.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: kind-deleted.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: namespaces.yaml, tool: kubectl, options: {prune: true}}
  - {path: regrouped.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: only-owner.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: second-owner.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: server-down.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  - write: setup/1-kinds.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            - name: v2
              served: true
              storage: false
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: pins.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Pin, plural: pins}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      - {apiVersion: v1, kind: Namespace, metadata: {name: old, labels: {a: b}}}
  - write: setup/2-objects.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      # The definition and the namespace are deleted after the others.
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: first, labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: '-dash', labels: {a: b}}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: "odd\u2028é", labels: {a: b}}}
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: sluiceway-472c04212466c8e0}  # the inventory of definition.yaml, without its label
        data:
          objects: |
            {"apiVersion":"v1","kind":"Namespace","name":"old"}
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","namespace":"shop","name":"gears.example.com"}
            {"apiVersion":"example.com/v1","kind":"Gear","name":"first"}
            {"apiVersion":"example.com/v1","kind":"Gear","namespace":"shop","name":"first"}
            {"apiVersion":"rbac.authorization.k8s.io/v1beta1","kind":"Role","name":"-dash"}
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","namespace":"shop","name":"odd\u2028é"}
            {"apiVersion":"v1","kind":"Sprocket","name":"never-a-kind"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: first, labels: {a: b}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: beside-the-cog}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-db61902389573465  # the inventory of new-version.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'new-version.yaml'}
        data:
          objects: |
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"cogs.example.com"}
            {"apiVersion":"example.com/v1","kind":"Cog","name":"first"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"beside-the-cog"}
      - {apiVersion: example.com/v1, kind: Pin, metadata: {name: first, labels: {a: b}}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: beside-the-pin}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-522bad6d8ca336e1  # the inventory of kind-deleted.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'kind-deleted.yaml'}
        data:
          objects: |
            {"apiVersion":"example.com/v1","kind":"Pin","name":"first"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"beside-the-pin"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      # An Event is one object in two groups.
      - apiVersion: events.k8s.io/v1
        kind: Event
        metadata: {name: opened}
        eventTime: '2020-01-01T00:00:00.000000Z'
        type: Normal
        reason: Opened
        action: Open
        reportingController: example.com/door
        reportingInstance: front
        regarding: {namespace: shop}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: waits-2222222222}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-6613a29b2376255b  # the inventory of regrouped.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'regrouped.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"waits-2222222222"}
            {"apiVersion":"v1","kind":"Event","name":"opened"}
      # Each Deployment adopts the ReplicaSet of its name.
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: only, labels: {app: only}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: only}}
          template:
            metadata: {labels: {app: only}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: only}
        spec:
          replicas: 0
          selector: {matchLabels: {app: only}}
          template:
            metadata: {labels: {app: only}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-49dc67ee8c85636b  # the inventory of only-owner.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'only-owner.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"only"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"only"}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: second, labels: {app: second}, ownerReferences: [{apiVersion: example.org/v1, kind: Lever, name: a, uid: none}]}
        spec:
          replicas: 0
          selector: {matchLabels: {app: second}}
          template:
            metadata: {labels: {app: second}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: second}
        spec:
          replicas: 0
          selector: {matchLabels: {app: second}}
          template:
            metadata: {labels: {app: second}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-ab96fc692ee65f05  # the inventory of second-owner.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'second-owner.yaml'}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"second"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"second"}
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: sluiceway-db7885e024c83fe2}  # the inventory of server-down.yaml
        data: {objects: '{"apiVersion":"example.net/v1","kind":"Gauge","name":"first"}'}
  - write: setup/3-namespaces.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      # The same names in the context's namespace and in a written one.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: both-go}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: written-goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unwritten-goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-unwritten-is-there}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: both-go, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: written-goes, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unwritten-goes, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: only-written-is-there, namespace: shop}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-8151d03c144e6c87  # the inventory of namespaces.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'namespaces.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"both-go"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"only-unwritten-is-there"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"only-written-is-there"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"unwritten-goes"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"written-goes"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"kube-public","name":"both-go"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"both-go"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"only-unwritten-is-there"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"only-written-is-there"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"unwritten-goes"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"written-goes"}
  - write: definition.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: new-version.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: false
              storage: false
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            - name: v2
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - write: kind-deleted.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: namespaces.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: written-goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unwritten-goes, namespace: shop}, data: {a: b}}
  - write: regrouped.yaml
    text: |
      apiVersion: events.k8s.io/v1
      kind: Event
      metadata: {name: opened}
      eventTime: '2020-01-01T00:00:00.000000Z'
      type: Normal
      reason: Opened
      action: Open
      reportingController: example.com/door
      reportingInstance: front
      regarding: {namespace: shop}
  - write: only-owner.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: only, labels: {app: only}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: only}}
          template:
            metadata: {labels: {app: only}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: second-owner.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: second, labels: {app: second}, ownerReferences: [{apiVersion: example.org/v1, kind: Lever, name: a, uid: none}]}
        spec:
          replicas: 0
          selector: {matchLabels: {app: second}}
          template:
            metadata: {labels: {app: second}}
            spec: {containers: [{name: main, image: 'web:1'}]}
  - write: server-down.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: service.yaml
    text: |
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.example.net}
      spec: {group: example.net, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: shop, name: absent}}
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/1-kinds.yaml]
  - outside: [kubectl, apply, --server-side, -nshop, --validate=false, -f, setup/2-objects.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup/3-namespaces.yaml]
  - remove: setup
  - {preview: recorded, name: same-names, stack: namespaces.yaml}
  - {preview: recorded, name: regrouped, stack: regrouped.yaml}
  - {preview: recorded, name: only-owner, stack: only-owner.yaml}
  - {preview: recorded, name: second-owner, stack: second-owner.yaml}
  - {deploy: recorded, name: definition, stack: definition.yaml}
  - {deploy: recorded, name: new-version, stack: new-version.yaml}
  - deploy: recorded
    name: kind-deleted
    stack: kind-deleted.yaml
    meanwhile:
      - {outside: [kubectl, delete, crd/pins.example.com], after: kubectl apply}
  # While the server of a group is down, its objects don't count as gone.
  - outside: [kubectl, create, --validate=false, -f, service.yaml]
  - {preview: recorded, name: server-down, stack: server-down.yaml}
  # The recorder does not remove Events between takes.
  - outside: [kubectl, delete, -nshop, -f, service.yaml, -f, regrouped.yaml]
