format: 2
scenario: drift-many-edits
description: Forty edits by hand, one to an object, which is named after it. What the code does not state, such as an added key, a restart or another spelling of a quantity, is no drift.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:0ac63b7729cb1d76143c7f1d17a0c75f47a0be2c02578f9454dfcc791ddfb353
steps:
- drift: drift
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    edits/all.yaml: |
      apiVersion: v1
      kind: List
      items:
        - &deployment
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: env-reordered}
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
        - {<<: *deployment, metadata: {name: env-first-removed}}
        - {<<: *deployment, metadata: {name: env-last-removed}}
        - {<<: *deployment, metadata: {name: env-all-removed}}
        - {<<: *deployment, metadata: {name: env-changed}}
        - {<<: *deployment, metadata: {name: env-put-first}}
        - {<<: *deployment, metadata: {name: env-renamed}}
        - {<<: *deployment, metadata: {name: containers-swapped}}
        - {<<: *deployment, metadata: {name: container-removed}}
        - {<<: *deployment, metadata: {name: container-put-first}}
        - {<<: *deployment, metadata: {name: second-image-changed}}
        - {<<: *deployment, metadata: {name: arg-removed}}
        - {<<: *deployment, metadata: {name: args-reordered}}
        - {<<: *deployment, metadata: {name: probe-removed}}
        - {<<: *deployment, metadata: {name: probe-changed}}
        - {<<: *deployment, metadata: {name: port-removed}}
        - {<<: *deployment, metadata: {name: limit-changed}}
        - {<<: *deployment, metadata: {name: limit-respelled}}
        - {<<: *deployment, metadata: {name: mount-removed}}
        - {<<: *deployment, metadata: {name: toleration-removed}}
        - {<<: *deployment, metadata: {name: node-selector-removed}}
        - {<<: *deployment, metadata: {name: restarted}}
        - &service
          apiVersion: v1
          kind: Service
          metadata: {name: first-port-removed}
          spec:
            clusterIP: None
            selector: {app: web}
            ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090, targetPort: 9091}]
        - {<<: *service, metadata: {name: ports-swapped}}
        - {<<: *service, metadata: {name: port-added}}
        - {<<: *service, metadata: {name: target-port-changed}}
        - {<<: *service, metadata: {name: selector-changed}}
        - &configmap
          apiVersion: v1
          kind: ConfigMap
          metadata: &marks {name: key-changed, labels: {tier: web, part: shop}, annotations: {example.com/team: CANARY-team}}
          data: {a: CANARY-a, b: CANARY-b}
        - {<<: *configmap, metadata: {<<: *marks, name: key-removed}}
        - {<<: *configmap, metadata: {<<: *marks, name: key-added}}
        - {<<: *configmap, metadata: {<<: *marks, name: emptied}}
        - {<<: *configmap, metadata: {<<: *marks, name: label-removed}}
        - {<<: *configmap, metadata: {<<: *marks, name: annotation-changed}}
        - {<<: *configmap, metadata: {<<: *marks, name: deleted}}
        - {<<: *configmap, metadata: {<<: *marks, name: untouched}}
        - &secret
          apiVersion: v1
          kind: Secret
          metadata: {name: string-key-removed}
          stringData: {a: CANARY-first, b: CANARY-second}
        - {<<: *secret, metadata: {name: string-key-changed}}
        - {<<: *secret, metadata: {name: string-key-added}}
        - &role
          apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          metadata: {name: verb-added}
          rules:
            - {apiGroups: [""], resources: [pods], verbs: [get]}
            - {apiGroups: [apps], resources: [deployments], verbs: [list]}
        - {<<: *role, metadata: {name: rule-removed}}
        - &networkpolicy
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: peer-removed}
          spec:
            podSelector: {}
            ingress: [{from: [{podSelector: {matchLabels: {app: a}}}, {podSelector: {matchLabels: {app: b}}}]}]
    sluiceway.yaml: |
      stacks:
      - path: edits
        tool: kubectl
        options:
          namespace: shop
          forceConflicts: true
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: |
      {
        "clientVersion": {
          "major": "1",
          "minor": "34",
          "gitVersion": "v1.34.0",
          "gitCommit": "f28b4c9efbca5c5c0af716d9f2d5702667ee8a45",
          "gitTreeState": "clean",
          "buildDate": "2025-08-27T10:17:33Z",
          "goVersion": "go1.24.6",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.7.1"
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <set>
    in: <root>/edits
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.arg-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.arg-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.arg-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.arg-removed
      @@ -1,105 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: arg-removed
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
      +        - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-14>"
           message: ReplicaSet "arg-removed-d8479b45" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.args-reordered <tmp>/MERGED-2/apps.v1.Deployment.shop.args-reordered
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.args-reordered
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.args-reordered
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: args-reordered
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
      -        - --second
               - --first
      +        - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-15>"
           message: ReplicaSet "args-reordered-d8967c4c7" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.container-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.container-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.container-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.container-removed
      @@ -1,67 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: container-removed
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
      +      - args:
      +        - --first
      +        - --second
      +        env:
      +        - name: A
      +          value: CANARY-a
      +        - name: B
      +          value: CANARY-b
      +        - name: C
      +          value: CANARY-c
      +        image: web:1
      +        imagePullPolicy: IfNotPresent
      +        name: web
      +        ports:
      +        - containerPort: 80
      +          name: http
      +          protocol: TCP
      +        - containerPort: 9090
      +          name: metrics
      +          protocol: TCP
      +        readinessProbe:
      +          failureThreshold: 3
      +          httpGet:
      +            path: /ready
      +            port: 80
      +            scheme: HTTP
      +          periodSeconds: 10
      +          successThreshold: 1
      +          timeoutSeconds: 1
      +        resources:
      +          limits:
      +            memory: 1Gi
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +        volumeMounts:
      +        - mountPath: /cache
      +          name: cache
      +        - mountPath: /tmp
      +          name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-11>"
           message: ReplicaSet "container-removed-c459dc9c7" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.containers-swapped <tmp>/MERGED-2/apps.v1.Deployment.shop.containers-swapped
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.containers-swapped
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.containers-swapped
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: containers-swapped
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
      -      - image: proxy:1
      -        imagePullPolicy: IfNotPresent
      -        name: proxy
      -        resources: {}
      -        terminationMessagePath: /dev/termination-log
      -        terminationMessagePolicy: File
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
      +      - image: proxy:1
      +        imagePullPolicy: IfNotPresent
      +        name: proxy
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-10>"
           message: ReplicaSet "containers-swapped-864c4fdcb5" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-all-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.env-all-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-all-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-all-removed
      @@ -1,99 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-all-removed
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
      +        env:
      +        - name: A
      +          value: CANARY-a
      +        - name: B
      +          value: CANARY-b
      +        - name: C
      +          value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-6>"
           message: ReplicaSet "env-all-removed-fddb884db" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-changed <tmp>/MERGED-2/apps.v1.Deployment.shop.env-changed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-changed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-changed
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-changed
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-6>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
      -          value: CANARY-by-hand
      +          value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-7>"
           message: ReplicaSet "env-changed-59dfcbd6b6" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-first-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.env-first-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-first-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-first-removed
      @@ -1,104 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-first-removed
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
      +        - name: A
      +          value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-4>"
           message: ReplicaSet "env-first-removed-555778d9c" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-last-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.env-last-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-last-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-last-removed
      @@ -1,104 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-last-removed
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
      +        - name: C
      +          value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-5>"
           message: ReplicaSet "env-last-removed-546fc75bf" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-renamed <tmp>/MERGED-2/apps.v1.Deployment.shop.env-renamed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-renamed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-renamed
      @@ -1,106 +1,108 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-renamed
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: OTHER
                 value: CANARY-a
      +        - name: A
      +          value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-9>"
           message: ReplicaSet "env-renamed-6dc5885cbb" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.env-reordered <tmp>/MERGED-2/apps.v1.Deployment.shop.env-reordered
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.env-reordered
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.env-reordered
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: env-reordered
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-10>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
      +        - name: A
      +          value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
      -        - name: A
      -          value: CANARY-a
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-3>"
           message: ReplicaSet "env-reordered-6c97dd76d5" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.limit-changed <tmp>/MERGED-2/apps.v1.Deployment.shop.limit-changed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.limit-changed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.limit-changed
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: limit-changed
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-11>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
      -            memory: 2Gi
      +            memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-19>"
           message: ReplicaSet "limit-changed-575ccdccb8" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.mount-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.mount-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.mount-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.mount-removed
      @@ -1,104 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: mount-removed
         namespace: shop
         resourceVersion: "<resource-version-12>"
         uid: <uid-12>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
      +        - mountPath: /cache
      +          name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-21>"
           message: ReplicaSet "mount-removed-6dcd94b45b" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.node-selector-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.node-selector-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.node-selector-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.node-selector-removed
      @@ -1,104 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: node-selector-removed
         namespace: shop
         resourceVersion: "<resource-version-13>"
         uid: <uid-13>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
      +      nodeSelector:
      +        pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-23>"
           message: ReplicaSet "node-selector-removed-75fbdd4996" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.port-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.port-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.port-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.port-removed
      @@ -1,103 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: port-removed
         namespace: shop
         resourceVersion: "<resource-version-14>"
         uid: <uid-14>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
      +        - containerPort: 80
      +          name: http
      +          protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-18>"
           message: ReplicaSet "port-removed-64b9b55f9f" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.probe-changed <tmp>/MERGED-2/apps.v1.Deployment.shop.probe-changed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.probe-changed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.probe-changed
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: probe-changed
         namespace: shop
         resourceVersion: "<resource-version-15>"
         uid: <uid-15>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
      -            path: /by-hand
      +            path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-17>"
           message: ReplicaSet "probe-changed-8546db4599" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.probe-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.probe-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.probe-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.probe-removed
      @@ -1,97 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: probe-removed
         namespace: shop
         resourceVersion: "<resource-version-16>"
         uid: <uid-16>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
      +        readinessProbe:
      +          failureThreshold: 3
      +          httpGet:
      +            path: /ready
      +            port: 80
      +            scheme: HTTP
      +          periodSeconds: 10
      +          successThreshold: 1
      +          timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-16>"
           message: ReplicaSet "probe-removed-6c85456976" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.second-image-changed <tmp>/MERGED-2/apps.v1.Deployment.shop.second-image-changed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.second-image-changed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.second-image-changed
      @@ -1,106 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: second-image-changed
         namespace: shop
         resourceVersion: "<resource-version-17>"
         uid: <uid-17>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
      -      - image: proxy:2
      +      - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
             - key: spot
               operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-13>"
           message: ReplicaSet "second-image-changed-5dcc7654cb" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.toleration-removed <tmp>/MERGED-2/apps.v1.Deployment.shop.toleration-removed
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.toleration-removed
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.toleration-removed
      @@ -1,104 +1,106 @@
       apiVersion: apps/v1
       kind: Deployment
       metadata:
         annotations:
           deployment.kubernetes.io/revision: "2"
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: toleration-removed
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-18>
       spec:
         progressDeadlineSeconds: 600
         replicas: 0
         revisionHistoryLimit: 10
         selector:
           matchLabels:
             app: web
         strategy:
           rollingUpdate:
             maxSurge: 25%
             maxUnavailable: 25%
           type: RollingUpdate
         template:
           metadata:
             labels:
               app: web
           spec:
             containers:
             - args:
               - --first
               - --second
               env:
               - name: A
                 value: CANARY-a
               - name: B
                 value: CANARY-b
               - name: C
                 value: CANARY-c
               image: web:1
               imagePullPolicy: IfNotPresent
               name: web
               ports:
               - containerPort: 80
                 name: http
                 protocol: TCP
               - containerPort: 9090
                 name: metrics
                 protocol: TCP
               readinessProbe:
                 failureThreshold: 3
                 httpGet:
                   path: /ready
                   port: 80
                   scheme: HTTP
                 periodSeconds: 10
                 successThreshold: 1
                 timeoutSeconds: 1
               resources:
                 limits:
                   memory: 1Gi
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
               volumeMounts:
               - mountPath: /cache
                 name: cache
               - mountPath: /tmp
                 name: tmp
             - image: proxy:1
               imagePullPolicy: IfNotPresent
               name: proxy
               resources: {}
               terminationMessagePath: /dev/termination-log
               terminationMessagePolicy: File
             dnsPolicy: ClusterFirst
             nodeSelector:
               pool: web
             restartPolicy: Always
             schedulerName: default-scheduler
             securityContext: {}
             terminationGracePeriodSeconds: 30
             tolerations:
      +      - key: spot
      +        operator: Exists
             - key: arm
               operator: Exists
             volumes:
             - emptyDir: {}
               name: cache
             - emptyDir: {}
               name: tmp
       status:
         conditions:
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-2>"
           message: Deployment has minimum availability.
           reason: MinimumReplicasAvailable
           status: "True"
           type: Available
         - lastTransitionTime: "<time-step-2>"
           lastUpdateTime: "<time-step-22>"
           message: ReplicaSet "toleration-removed-d8dc89cc5" has successfully progressed.
           reason: NewReplicaSetAvailable
           status: "True"
           type: Progressing
         observedGeneration: 2
      diff -N -U1000000 <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.peer-removed <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.peer-removed
      --- <tmp>/LIVE-1/networking.k8s.io.v1.NetworkPolicy.shop.peer-removed
      +++ <tmp>/MERGED-2/networking.k8s.io.v1.NetworkPolicy.shop.peer-removed
      @@ -1,18 +1,21 @@
       apiVersion: networking.k8s.io/v1
       kind: NetworkPolicy
       metadata:
         creationTimestamp: "<time-step-2>"
      -  generation: 2
      +  generation: 3
         name: peer-removed
         namespace: shop
         resourceVersion: "<resource-version-19>"
         uid: <uid-19>
       spec:
         ingress:
         - from:
           - podSelector:
               matchLabels:
      +          app: a
      +    - podSelector:
      +        matchLabels:
                 app: b
         podSelector: {}
         policyTypes:
         - Ingress
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.rule-removed <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.rule-removed
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.rule-removed
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.rule-removed
      @@ -1,15 +1,21 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-2>"
         name: rule-removed
         namespace: shop
         resourceVersion: "<resource-version-20>"
         uid: <uid-20>
       rules:
       - apiGroups:
      +  - ""
      +  resources:
      +  - pods
      +  verbs:
      +  - get
      +- apiGroups:
         - apps
         resources:
         - deployments
         verbs:
         - list
      diff -N -U1000000 <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.verb-added <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.verb-added
      --- <tmp>/LIVE-1/rbac.authorization.k8s.io.v1.Role.shop.verb-added
      +++ <tmp>/MERGED-2/rbac.authorization.k8s.io.v1.Role.shop.verb-added
      @@ -1,22 +1,21 @@
       apiVersion: rbac.authorization.k8s.io/v1
       kind: Role
       metadata:
         creationTimestamp: "<time-step-2>"
         name: verb-added
         namespace: shop
         resourceVersion: "<resource-version-21>"
         uid: <uid-21>
       rules:
       - apiGroups:
         - ""
         resources:
         - pods
         verbs:
         - get
      -  - delete
       - apiGroups:
         - apps
         resources:
         - deployments
         verbs:
         - list
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.annotation-changed <tmp>/MERGED-2/v1.ConfigMap.shop.annotation-changed
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.annotation-changed
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.annotation-changed
      @@ -1,16 +1,16 @@
       apiVersion: v1
       data:
         a: CANARY-a
         b: CANARY-b
       kind: ConfigMap
       metadata:
         annotations:
      -    example.com/team: CANARY-by-hand
      +    example.com/team: CANARY-team
         creationTimestamp: "<time-step-2>"
         labels:
           part: shop
           tier: web
         name: annotation-changed
         namespace: shop
         resourceVersion: "<resource-version-22>"
         uid: <uid-22>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.deleted <tmp>/MERGED-2/v1.ConfigMap.shop.deleted
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.deleted
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.deleted
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  a: CANARY-a
      +  b: CANARY-b
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    example.com/team: CANARY-team
      +  creationTimestamp: "<time-step-43>"
      +  labels:
      +    part: shop
      +    tier: web
      +  name: deleted
      +  namespace: shop
      +  uid: <uid-23>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.emptied <tmp>/MERGED-2/v1.ConfigMap.shop.emptied
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.emptied
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.emptied
      @@ -1,13 +1,16 @@
       apiVersion: v1
      +data:
      +  a: CANARY-a
      +  b: CANARY-b
       kind: ConfigMap
       metadata:
         annotations:
           example.com/team: CANARY-team
         creationTimestamp: "<time-step-2>"
         labels:
           part: shop
           tier: web
         name: emptied
         namespace: shop
         resourceVersion: "<resource-version-23>"
         uid: <uid-24>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.key-changed <tmp>/MERGED-2/v1.ConfigMap.shop.key-changed
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.key-changed
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.key-changed
      @@ -1,16 +1,16 @@
       apiVersion: v1
       data:
      -  a: CANARY-by-hand
      +  a: CANARY-a
         b: CANARY-b
       kind: ConfigMap
       metadata:
         annotations:
           example.com/team: CANARY-team
         creationTimestamp: "<time-step-2>"
         labels:
           part: shop
           tier: web
         name: key-changed
         namespace: shop
         resourceVersion: "<resource-version-24>"
         uid: <uid-25>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.key-removed <tmp>/MERGED-2/v1.ConfigMap.shop.key-removed
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.key-removed
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.key-removed
      @@ -1,15 +1,16 @@
       apiVersion: v1
       data:
      +  a: CANARY-a
         b: CANARY-b
       kind: ConfigMap
       metadata:
         annotations:
           example.com/team: CANARY-team
         creationTimestamp: "<time-step-2>"
         labels:
           part: shop
           tier: web
         name: key-removed
         namespace: shop
         resourceVersion: "<resource-version-25>"
         uid: <uid-26>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.label-removed <tmp>/MERGED-2/v1.ConfigMap.shop.label-removed
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.label-removed
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.label-removed
      @@ -1,15 +1,16 @@
       apiVersion: v1
       data:
         a: CANARY-a
         b: CANARY-b
       kind: ConfigMap
       metadata:
         annotations:
           example.com/team: CANARY-team
         creationTimestamp: "<time-step-2>"
         labels:
           part: shop
      +    tier: web
         name: label-removed
         namespace: shop
         resourceVersion: "<resource-version-26>"
         uid: <uid-27>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.string-key-changed <tmp>/MERGED-2/v1.Secret.shop.string-key-changed
      --- <tmp>/LIVE-1/v1.Secret.shop.string-key-changed
      +++ <tmp>/MERGED-2/v1.Secret.shop.string-key-changed
      @@ -1,12 +1,12 @@
       apiVersion: v1
       data:
      -  a: '*** (before)'
      +  a: '*** (after)'
         b: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-2>"
         name: string-key-changed
         namespace: shop
         resourceVersion: "<resource-version-27>"
         uid: <uid-28>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.string-key-removed <tmp>/MERGED-2/v1.Secret.shop.string-key-removed
      --- <tmp>/LIVE-1/v1.Secret.shop.string-key-removed
      +++ <tmp>/MERGED-2/v1.Secret.shop.string-key-removed
      @@ -1,11 +1,12 @@
       apiVersion: v1
       data:
      +  a: '***'
         b: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-2>"
         name: string-key-removed
         namespace: shop
         resourceVersion: "<resource-version-28>"
         uid: <uid-29>
       type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.first-port-removed <tmp>/MERGED-2/v1.Service.shop.first-port-removed
      --- <tmp>/LIVE-1/v1.Service.shop.first-port-removed
      +++ <tmp>/MERGED-2/v1.Service.shop.first-port-removed
      @@ -1,27 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-2>"
         name: first-port-removed
         namespace: shop
         resourceVersion: "<resource-version-29>"
         uid: <uid-30>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
      +  - name: http
      +    port: 80
      +    protocol: TCP
      +    targetPort: 8080
         - name: metrics
           port: 9090
           protocol: TCP
           targetPort: 9091
         selector:
           app: web
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.ports-swapped <tmp>/MERGED-2/v1.Service.shop.ports-swapped
      --- <tmp>/LIVE-1/v1.Service.shop.ports-swapped
      +++ <tmp>/MERGED-2/v1.Service.shop.ports-swapped
      @@ -1,31 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-2>"
         name: ports-swapped
         namespace: shop
         resourceVersion: "<resource-version-30>"
         uid: <uid-31>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
      -  - name: metrics
      -    port: 9090
      -    protocol: TCP
      -    targetPort: 9091
         - name: http
           port: 80
           protocol: TCP
           targetPort: 8080
      +  - name: metrics
      +    port: 9090
      +    protocol: TCP
      +    targetPort: 9091
         selector:
           app: web
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.selector-changed <tmp>/MERGED-2/v1.Service.shop.selector-changed
      --- <tmp>/LIVE-1/v1.Service.shop.selector-changed
      +++ <tmp>/MERGED-2/v1.Service.shop.selector-changed
      @@ -1,31 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-2>"
         name: selector-changed
         namespace: shop
         resourceVersion: "<resource-version-31>"
         uid: <uid-32>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - name: http
           port: 80
           protocol: TCP
           targetPort: 8080
         - name: metrics
           port: 9090
           protocol: TCP
           targetPort: 9091
         selector:
      -    app: other
      +    app: web
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.target-port-changed <tmp>/MERGED-2/v1.Service.shop.target-port-changed
      --- <tmp>/LIVE-1/v1.Service.shop.target-port-changed
      +++ <tmp>/MERGED-2/v1.Service.shop.target-port-changed
      @@ -1,31 +1,31 @@
       apiVersion: v1
       kind: Service
       metadata:
         creationTimestamp: "<time-step-2>"
         name: target-port-changed
         namespace: shop
         resourceVersion: "<resource-version-32>"
         uid: <uid-33>
       spec:
         clusterIP: None
         clusterIPs:
         - None
         internalTrafficPolicy: Cluster
         ipFamilies:
         - IPv4
         ipFamilyPolicy: SingleStack
         ports:
         - name: http
           port: 80
           protocol: TCP
           targetPort: 8080
         - name: metrics
           port: 9090
           protocol: TCP
      -    targetPort: 9999
      +    targetPort: 9091
         selector:
           app: web
         sessionAffinity: None
         type: ClusterIP
       status:
         loadBalancer: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/edits
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "env-reordered",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-10>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          },
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-3>",
                              "message": "ReplicaSet \"env-reordered-6c97dd76d5\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "env-first-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-4>",
                              "message": "ReplicaSet \"env-first-removed-555778d9c\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "env-last-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-5>",
                              "message": "ReplicaSet \"env-last-removed-546fc75bf\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "env-all-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-6>",
                              "message": "ReplicaSet \"env-all-removed-fddb884db\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:env": {
                                                          "k:{\"name\":\"B\"}": {
                                                              "f:value": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "env-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-by-hand"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "ReplicaSet \"env-changed-59dfcbd6b6\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-8>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:env": {
                                                          "k:{\"name\":\"DEBUG\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-8>"
                          }
                      ],
                      "name": "env-put-first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-34>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "DEBUG",
                                              "value": "CANARY-by-hand"
                                          },
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-8>",
                              "message": "ReplicaSet \"env-put-first-6c54dff447\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-9>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:env": {
                                                          "k:{\"name\":\"OTHER\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "env-renamed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "OTHER",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-9>",
                              "message": "ReplicaSet \"env-renamed-6dc5885cbb\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "containers-swapped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-10>",
                              "message": "ReplicaSet \"containers-swapped-864c4fdcb5\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "container-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-11>",
                              "message": "ReplicaSet \"container-removed-c459dc9c7\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-12>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"debug\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:imagePullPolicy": {},
                                                      "f:name": {},
                                                      "f:resources": {},
                                                      "f:terminationMessagePath": {},
                                                      "f:terminationMessagePolicy": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "container-put-first",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-35>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "busybox:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "debug",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  },
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-12>",
                              "message": "ReplicaSet \"container-put-first-76bd5745f7\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      "f:image": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "second-image-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-17>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:2",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-13>",
                              "message": "ReplicaSet \"second-image-changed-5dcc7654cb\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-14>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:args": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "arg-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-14>",
                              "message": "ReplicaSet \"arg-removed-d8479b45\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-15>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:args": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "args-reordered",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--second",
                                          "--first"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-15>",
                              "message": "ReplicaSet \"args-reordered-d8967c4c7\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-16>"
                          }
                      ],
                      "name": "probe-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-16>",
                              "message": "ReplicaSet \"probe-removed-6c85456976\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-17>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-17>"
                          }
                      ],
                      "name": "probe-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/by-hand",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-17>",
                              "message": "ReplicaSet \"probe-changed-8546db4599\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "port-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-14>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-18>",
                              "message": "ReplicaSet \"port-removed-64b9b55f9f\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-19>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"web\"}": {
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "limit-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-11>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "2Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-19>",
                              "message": "ReplicaSet \"limit-changed-575ccdccb8\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "limit-respelled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-36>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "ReplicaSet \"limit-respelled-5778cf6b85\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-21>"
                          }
                      ],
                      "name": "mount-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-12>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-21>",
                              "message": "ReplicaSet \"mount-removed-6dcd94b45b\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-22>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:spec": {
                                              "f:tolerations": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-22>"
                          }
                      ],
                      "name": "toleration-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-18>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-22>",
                              "message": "ReplicaSet \"toleration-removed-d8dc89cc5\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "node-selector-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-13>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-23>",
                              "message": "ReplicaSet \"node-selector-removed-75fbdd4996\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "Deployment",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "2"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:replicas": {},
                                      "f:selector": {},
                                      "f:template": {
                                          "f:metadata": {
                                              "f:labels": {
                                                  "f:app": {}
                                              }
                                          },
                                          "f:spec": {
                                              "f:containers": {
                                                  "k:{\"name\":\"proxy\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"web\"}": {
                                                      ".": {},
                                                      "f:args": {},
                                                      "f:env": {
                                                          "k:{\"name\":\"A\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"B\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          },
                                                          "k:{\"name\":\"C\"}": {
                                                              ".": {},
                                                              "f:name": {},
                                                              "f:value": {}
                                                          }
                                                      },
                                                      "f:image": {},
                                                      "f:name": {},
                                                      "f:ports": {
                                                          "k:{\"containerPort\":80,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"containerPort\":9090,\"protocol\":\"TCP\"}": {
                                                              ".": {},
                                                              "f:containerPort": {},
                                                              "f:name": {}
                                                          }
                                                      },
                                                      "f:readinessProbe": {
                                                          "f:httpGet": {
                                                              "f:path": {},
                                                              "f:port": {}
                                                          }
                                                      },
                                                      "f:resources": {
                                                          "f:limits": {
                                                              "f:memory": {}
                                                          }
                                                      },
                                                      "f:volumeMounts": {
                                                          "k:{\"mountPath\":\"/cache\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          },
                                                          "k:{\"mountPath\":\"/tmp\"}": {
                                                              ".": {},
                                                              "f:mountPath": {},
                                                              "f:name": {}
                                                          }
                                                      }
                                                  }
                                              },
                                              "f:nodeSelector": {},
                                              "f:tolerations": {},
                                              "f:volumes": {
                                                  "k:{\"name\":\"cache\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  },
                                                  "k:{\"name\":\"tmp\"}": {
                                                      ".": {},
                                                      "f:emptyDir": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      }
                                  },
                                  "f:status": {
                                      "f:conditions": {
                                          ".": {},
                                          "k:{\"type\":\"Available\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"Progressing\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:lastUpdateTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      },
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-24>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:template": {
                                          "f:metadata": {
                                              "f:annotations": {
                                                  ".": {},
                                                  "f:kubectl.kubernetes.io/restartedAt": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-24>"
                          }
                      ],
                      "name": "restarted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-37>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "web"
                          }
                      },
                      "strategy": {
                          "rollingUpdate": {
                              "maxSurge": "25%",
                              "maxUnavailable": "25%"
                          },
                          "type": "RollingUpdate"
                      },
                      "template": {
                          "metadata": {
                              "annotations": {
                                  "kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"
                              },
                              "labels": {
                                  "app": "web"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "args": [
                                          "--first",
                                          "--second"
                                      ],
                                      "env": [
                                          {
                                              "name": "A",
                                              "value": "CANARY-a"
                                          },
                                          {
                                              "name": "B",
                                              "value": "CANARY-b"
                                          },
                                          {
                                              "name": "C",
                                              "value": "CANARY-c"
                                          }
                                      ],
                                      "image": "web:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "web",
                                      "ports": [
                                          {
                                              "containerPort": 80,
                                              "name": "http",
                                              "protocol": "TCP"
                                          },
                                          {
                                              "containerPort": 9090,
                                              "name": "metrics",
                                              "protocol": "TCP"
                                          }
                                      ],
                                      "readinessProbe": {
                                          "failureThreshold": 3,
                                          "httpGet": {
                                              "path": "/ready",
                                              "port": 80,
                                              "scheme": "HTTP"
                                          },
                                          "periodSeconds": 10,
                                          "successThreshold": 1,
                                          "timeoutSeconds": 1
                                      },
                                      "resources": {
                                          "limits": {
                                              "memory": "1Gi"
                                          }
                                      },
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File",
                                      "volumeMounts": [
                                          {
                                              "mountPath": "/cache",
                                              "name": "cache"
                                          },
                                          {
                                              "mountPath": "/tmp",
                                              "name": "tmp"
                                          }
                                      ]
                                  },
                                  {
                                      "image": "proxy:1",
                                      "imagePullPolicy": "IfNotPresent",
                                      "name": "proxy",
                                      "resources": {},
                                      "terminationMessagePath": "/dev/termination-log",
                                      "terminationMessagePolicy": "File"
                                  }
                              ],
                              "dnsPolicy": "ClusterFirst",
                              "nodeSelector": {
                                  "pool": "web"
                              },
                              "restartPolicy": "Always",
                              "schedulerName": "default-scheduler",
                              "securityContext": {},
                              "terminationGracePeriodSeconds": 30,
                              "tolerations": [
                                  {
                                      "key": "spot",
                                      "operator": "Exists"
                                  },
                                  {
                                      "key": "arm",
                                      "operator": "Exists"
                                  }
                              ],
                              "volumes": [
                                  {
                                      "emptyDir": {},
                                      "name": "cache"
                                  },
                                  {
                                      "emptyDir": {},
                                      "name": "tmp"
                                  }
                              ]
                          }
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-2>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-2>",
                              "lastUpdateTime": "<time-step-24>",
                              "message": "ReplicaSet \"restarted-56d8f5dfbd\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 2
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "first-port-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-30>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "metrics",
                              "port": 9090,
                              "protocol": "TCP",
                              "targetPort": 9091
                          }
                      ],
                      "selector": {
                          "app": "web"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "ports-swapped",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-31>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "metrics",
                              "port": 9090,
                              "protocol": "TCP",
                              "targetPort": 9091
                          },
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 8080
                          }
                      ],
                      "selector": {
                          "app": "web"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":6060,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-27>"
                          }
                      ],
                      "name": "port-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-38>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "debug",
                              "port": 6060,
                              "protocol": "TCP",
                              "targetPort": 6060
                          },
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 8080
                          },
                          {
                              "name": "metrics",
                              "port": 9090,
                              "protocol": "TCP",
                              "targetPort": 9091
                          }
                      ],
                      "selector": {
                          "app": "web"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {}
                                          }
                                      },
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ports": {
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              "f:targetPort": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-28>"
                          }
                      ],
                      "name": "target-port-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-33>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 8080
                          },
                          {
                              "name": "metrics",
                              "port": 9090,
                              "protocol": "TCP",
                              "targetPort": 9999
                          }
                      ],
                      "selector": {
                          "app": "web"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":9090,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:targetPort": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:selector": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-29>"
                          }
                      ],
                      "name": "selector-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-32>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4"
                      ],
                      "ipFamilyPolicy": "SingleStack",
                      "ports": [
                          {
                              "name": "http",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 8080
                          },
                          {
                              "name": "metrics",
                              "port": 9090,
                              "protocol": "TCP",
                              "targetPort": 9091
                          }
                      ],
                      "selector": {
                          "app": "other"
                      },
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "CANARY-by-hand",
                      "b": "CANARY-b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-30>"
                          }
                      ],
                      "name": "key-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "b": "CANARY-b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "key-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-26>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "CANARY-a",
                      "b": "CANARY-b",
                      "c": "CANARY-by-hand"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-32>"
                          }
                      ],
                      "name": "key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "emptied",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "CANARY-a",
                      "b": "CANARY-b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "label-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-27>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "CANARY-a",
                      "b": "CANARY-b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-by-hand"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      }
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-35>"
                          }
                      ],
                      "name": "annotation-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "CANARY-a",
                      "b": "CANARY-b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "example.com/team": "CANARY-team"
                      },
                      "creationTimestamp": "<time-step-2>",
                      "labels": {
                          "part": "shop",
                          "tier": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:b": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:example.com/team": {}
                                      },
                                      "f:labels": {
                                          "f:part": {},
                                          "f:tier": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "untouched",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "b": "Q0FOQVJZLXNlY29uZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:b": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          }
                      ],
                      "name": "string-key-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-29>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Q0FOQVJZLWJ5LWhhbmQ=",
                      "b": "Q0FOQVJZLXNlY29uZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:b": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-38>"
                          }
                      ],
                      "name": "string-key-changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-28>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Q0FOQVJZLWZpcnN0",
                      "b": "Q0FOQVJZLXNlY29uZA==",
                      "c": "Q0FOQVJZLWJ5LWhhbmQ="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {},
                                      "f:b": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-39>"
                          }
                      ],
                      "name": "string-key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-41>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-40>"
                          }
                      ],
                      "name": "verb-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-21>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              ""
                          ],
                          "resources": [
                              "pods"
                          ],
                          "verbs": [
                              "get",
                              "delete"
                          ]
                      },
                      {
                          "apiGroups": [
                              "apps"
                          ],
                          "resources": [
                              "deployments"
                          ],
                          "verbs": [
                              "list"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "rbac.authorization.k8s.io/v1",
                  "kind": "Role",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "managedFields": [
                          {
                              "apiVersion": "rbac.authorization.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:rules": {}
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-41>"
                          }
                      ],
                      "name": "rule-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-20>"
                  },
                  "rules": [
                      {
                          "apiGroups": [
                              "apps"
                          ],
                          "resources": [
                              "deployments"
                          ],
                          "verbs": [
                              "list"
                          ]
                      }
                  ]
              },
              {
                  "apiVersion": "networking.k8s.io/v1",
                  "kind": "NetworkPolicy",
                  "metadata": {
                      "creationTimestamp": "<time-step-2>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:podSelector": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-2>"
                          },
                          {
                              "apiVersion": "networking.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:ingress": {}
                                  }
                              },
                              "manager": "kubectl-patch",
                              "operation": "Update",
                              "time": "<time-step-42>"
                          }
                      ],
                      "name": "peer-removed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-19>"
                  },
                  "spec": {
                      "ingress": [
                          {
                              "from": [
                                  {
                                      "podSelector": {
                                          "matchLabels": {
                                              "app": "b"
                                          }
                                      }
                                  }
                              ]
                          }
                      ],
                      "podSelector": {},
                      "policyTypes": [
                          "Ingress"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-42>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
