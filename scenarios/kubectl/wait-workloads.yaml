description: >-
  Built-in workloads whose pods get no node, three to a stack, since a row gives the causes of three. The last stack
  has only what is ready or not waited for.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: workloads/rollouts.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: workloads/replicas.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: workloads/others.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
  - {path: workloads/exempt.yaml, tool: kubectl, options: {namespace: shop, wait: true}}
steps:
  - write: workloads/rollouts.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: new}
        spec:
          replicas: 2
          selector: {matchLabels: {app: new}}
          template:
            metadata: {labels: {app: new}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: ordered}
        spec:
          replicas: 2
          selector: {matchLabels: {app: ordered}}
          template:
            metadata: {labels: {app: ordered}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: on-delete}
        spec:
          updateStrategy: {type: OnDelete}
          selector: {matchLabels: {app: on-delete}}
          template:
            metadata: {labels: {app: on-delete}}
            spec:
              containers: [{name: main, image: busybox}]
  - write: workloads/replicas.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: bare}
        spec:
          replicas: 2
          selector: {matchLabels: {app: bare}}
          template:
            metadata: {labels: {app: bare}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: v1
        kind: ReplicationController
        metadata: {name: controller}
        spec:
          template:
            metadata: {labels: {app: controller}}
            spec: {containers: [{name: main, image: busybox}]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: partitioned}
        spec:
          updateStrategy: {rollingUpdate: {partition: 1}}
          selector: {matchLabels: {app: partitioned}}
          template:
            metadata: {labels: {app: partitioned}}
            spec:
              containers: [{name: main, image: busybox}]
  - write: workloads/others.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: three}
        spec:
          completions: 3
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: single}
        spec:
          backoffLimit: 0
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}
      - apiVersion: v1
        kind: Service
        metadata: {name: no-address}
        spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
  - write: workloads/exempt.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: paused}
        spec:
          selector: {matchLabels: {app: paused}}
          template:
            metadata: {labels: {app: paused}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: at-zero}
        spec:
          replicas: 0
          selector: {matchLabels: {app: at-zero}}
          template:
            metadata: {labels: {app: at-zero}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: at-zero-too}
        spec:
          replicas: 0
          selector: {matchLabels: {app: at-zero-too}}
          template:
            metadata: {labels: {app: at-zero-too}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: no-node}
        spec:
          selector: {matchLabels: {app: no-node}}
          template:
            metadata: {labels: {app: no-node}}
            spec:
              containers: [{name: main, image: busybox}]
              nodeSelector: {pool: none}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: suspended}
        spec:
          suspend: true
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}
      - apiVersion: v1
        kind: Service
        metadata: {name: with-address}
        spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, workloads]
  - outside: [kubectl, rollout, pause, deployment/paused, --namespace=shop]
  - outside:
      - kubectl
      - patch
      - service/with-address
      - --namespace=shop
      - --subresource=status
      - '--patch={"status": {"loadBalancer": {"ingress": [{"hostname": "shop.example.com"}]}}}'
  - preview: recorded
  - deploy: recorded
    stack: workloads/exempt.yaml
