description: >-
  Each deploy reaches its time limit at the first look, while workloads are not ready or a webhook is down. Statuses are
  set by hand.
example: kubernetes-basic
repository: octo-org/shop
namespaces: [shop, north, south, west]
stacks:
  - {path: blocked.yaml, tool: kubectl, options: {namespace: default, wait: true}}
  - {path: four-namespaces.yaml, tool: kubectl, options: {wait: true}}
  - {path: three-namespaces.yaml, tool: kubectl, options: {wait: true}}
  - {path: services.yaml, tool: kubectl, options: {namespace: shop, wait: true, ignoreDifferences: [{kind: Service, paths: [metadata.labels]}]}}
  - {path: stage-not-ready.yaml, tool: kubectl, options: {namespace: shop, wait: true, prune: true}}
  - {path: webhook-down.yaml, tool: kubectl, options: {wait: true, prune: true}}
steps:
  # The recorder does not wait for controllers in default, and a policy keeps them away.
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: no-controllers}
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
            resourceRules: [{apiGroups: ['', apps], apiVersions: [v1], operations: ['*'], resources: [events, pods, pods/status, statefulsets/status, controllerrevisions]}]
          validations: [{expression: '!request.userInfo.username.startsWith("system:")'}]
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: no-controllers}, spec: {policyName: no-controllers, validationActions: [Deny]}}
      # Its Service does not exist, so the server fails before it connects to anything.
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: down}
        webhooks:
          - name: down.example.com
            admissionReviewVersions: [v1]
            sideEffects: None
            clientConfig: {service: {name: missing, namespace: shop}}
            objectSelector: {matchLabels: {webhook: down}}
            rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [serviceaccounts]}]
      - &kind {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: &spec {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
      - {<<: *kind, metadata: {name: cogs.example.com}, spec: {<<: *spec, scope: Cluster, names: {kind: Cog, plural: cogs}}}
      - {<<: *kind, metadata: {name: rollouts.argoproj.io}, spec: {<<: *spec, group: argoproj.io, names: {kind: Rollout, plural: rollouts}}}
      - {apiVersion: v1, kind: Service, metadata: {name: gets-balancer, namespace: shop}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: loses-balancer, namespace: shop}, spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}}
  - write: setup-shop.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: not-pruned}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-3ec5d707cf5593a6  # the inventory of stage-not-ready.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'stage-not-ready.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"not-pruned"}
  - write: blocked.yaml
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: default}
      spec: {replicas: 2, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: a}]}}}
      status: {observedGeneration: 1, replicas: 2, updateRevision: new}
  - write: pods.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &pod
        apiVersion: v1
        kind: Pod
        metadata: &old {name: db-0, namespace: default, labels: {controller-revision-hash: old}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: none}]}
        spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: [{name: a, image: a}]}
      - {<<: *pod, metadata: {<<: *old, name: db-1}}
  - write: four-namespaces.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: a, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {<<: *gear, metadata: {name: a, namespace: north}}
      - {<<: *gear, metadata: {name: a, namespace: south}}
      - {<<: *gear, metadata: {name: a, namespace: west}}
      # The main condition is outdated, and a current one that has not failed proves nothing.
      - {<<: *gear, metadata: {name: outdated, namespace: shop}, status: {conditions: [{type: Ready, status: 'True', observedGeneration: 0}, {type: Other, status: 'True', observedGeneration: 1}]}}
      - {apiVersion: argoproj.io/v1, kind: Rollout, metadata: {name: no-step, namespace: shop}, spec: {strategy: {canary: {steps: [pause: {}]}}}, status: {phase: Paused}}
  - write: three-namespaces.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &gear {apiVersion: example.com/v1, kind: Gear, metadata: {name: b, namespace: shop}, status: {conditions: [{type: Ready, status: 'False'}]}}
      - {<<: *gear, metadata: {name: b, namespace: north}}
      - {<<: *gear, metadata: {name: b, namespace: south}}
      - &cog {apiVersion: example.com/v1, kind: Cog, metadata: {name: a}, status: {conditions: [{type: Ready, status: 'True'}]}}
      - {<<: *cog, metadata: {name: b}}
      - {<<: *cog, metadata: {name: c}}
  - write: services.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: gets-balancer}, spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: loses-balancer}, spec: {ports: [{port: 80}]}}
  # The name of its kind is taken, so the definition of the first stage is never served.
  - write: stage-not-ready.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: levers.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers, singular: gear}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: a}}
  # The preview can't ask the webhook about an object in a new namespace.
  - write: webhook-down.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: new}}
      - {apiVersion: v1, kind: ServiceAccount, metadata: {name: a, namespace: new, labels: {webhook: down}}}
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -nshop, -f, setup-shop.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, -f, blocked.yaml, -f, pods.yaml, -f, four-namespaces.yaml, -f, three-namespaces.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, --subresource=status, --field-manager=controller, --force-conflicts, -f, blocked.yaml]
  - remove: setup.yaml
  - {deploy: recorded, out_of_time: true}
