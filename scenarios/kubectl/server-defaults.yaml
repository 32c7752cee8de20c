description: >-
  Objects were made with kubectl create, whose manager holds the server's defaults as if it had stated them. A note
  names only the fields that are no default: none of the objects named plain, and a few of those named odd.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: main.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: main.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: plain}
        spec:
          selector: &selector {matchLabels: {app: web}}
          template:
            metadata: &labels {labels: {app: web}}
            spec:
              serviceAccountName: missing
              volumes: [{name: settings, configMap: {name: a}}, {name: host, hostPath: {path: /a}}]
              containers:
                - name: tagged
                  image: web:1
                  ports: [{containerPort: 80}]
                  env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                  readinessProbe: {httpGet: {port: 80}}
                  livenessProbe: {grpc: {port: 80}}
                - {name: latest, image: 'web:latest'}
                - {name: untagged, image: 'registry.example.com:5000/team/web'}
                - {name: digest, image: 'web@sha256:1111111111111111111111111111111111111111111111111111111111111111'}
                - {name: latest-and-digest, image: 'web:latest@sha256:1111111111111111111111111111111111111111111111111111111111111111'}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: plain}
        spec: {replicas: 0, selector: *selector, template: &template {metadata: *labels, spec: {nodeSelector: {pool: none}, containers: &containers [{name: web, image: 'web:1'}]}}}
      - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: plain}, spec: {selector: *selector, template: *template}}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: plain}
        spec: &job {template: {spec: {restartPolicy: Never, containers: *containers}}}
      - {apiVersion: batch/v1, kind: CronJob, metadata: {name: plain}, spec: {schedule: '@yearly', jobTemplate: {spec: *job}}}
      - {apiVersion: v1, kind: Pod, metadata: {name: plain}, spec: {schedulerName: nobody, automountServiceAccountToken: false, containers: *containers}}
      - {apiVersion: v1, kind: Service, metadata: {name: plain}, spec: {type: LoadBalancer, sessionAffinity: ClientIP, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: plain-inside}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Secret, metadata: {name: plain}, data: {a: YQ==}}
      - {apiVersion: v1, kind: PersistentVolume, metadata: {name: plain}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: plain}, spec: {podSelector: *selector}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: plain-egress}, spec: {podSelector: *selector, egress: [{ports: [{port: 80, protocol: TCP}]}]}}
  - write: odd.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: odd}
        spec:
          replicas: 0
          revisionHistoryLimit: 11
          selector: &selector {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              nodeSelector: {protocol: TCP}
              tolerations: [{operator: Exists}]
              volumes: [{name: cache, emptyDir: {}}]
              containers: [{name: tagged, image: 'web:1', imagePullPolicy: Always}, {name: untagged, image: web, imagePullPolicy: IfNotPresent}]
      - {apiVersion: v1, kind: Service, metadata: {name: odd}, spec: {clusterIP: None, ports: [{port: 80, targetPort: 81}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd, annotations: {path: /}, labels: {type: ''}}, data: {a: b, protocol: TCP}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd}, spec: {podSelector: *selector, policyTypes: [Ingress, Egress], ingress: [{}]}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd-egress}, spec: {podSelector: *selector, policyTypes: [Ingress], egress: [{}]}}
  - outside: [kubectl, create, --namespace=shop, -f, main.yaml, -f, odd.yaml]
  # The stack states less of the odd ones.
  - edit: main.yaml
    old: "- {apiVersion: v1, kind: Secret,"
    new: |-
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: odd}
        spec:
          replicas: 0
          selector: *selector
          template: {metadata: *labels, spec: {volumes: [{name: cache}], containers: [{name: tagged, image: 'web:1'}, {name: untagged, image: web}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: odd}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd}, data: {a: b}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd}, spec: {podSelector: *selector}}
      - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: odd-egress}, spec: {podSelector: *selector}}
      - {apiVersion: v1, kind: Secret,
  - preview: recorded
