format: 2
scenario: written-namespace
description: The manifests write their namespace, and the stack has no namespace option.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:19bff0859ca47ff77169cfb779537658ba057e1ac048a1ee8598b2bcbc0e2004
steps:
- preview: preview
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
    sluiceway.yaml: |
      stacks:
      - path: tools
        tool: kubectl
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
      namespace: shop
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
    stdout: &version |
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
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &kustomize |
      apiVersion: v1
      kind: Service
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-clock
        namespace: shop
      spec:
        ports:
        - name: http
          port: 80
          targetPort: http
        selector:
          app: clock
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        labels:
          app.kubernetes.io/part-of: shop
        name: shop-clock
        namespace: shop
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
            - command:
              - sh
              - -c
              - while true; do date; sleep 60; done
              env:
              - name: BANNER
                value: CANARY-clock-banner
              image: docker.io/library/busybox:1.37.0
              name: clock
              ports:
              - containerPort: 8080
                name: http
  - run: kubectl diff --server-side -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.shop-clock <tmp>/MERGED-2/apps.v1.Deployment.shop.shop-clock
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.shop-clock
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.shop-clock
      @@ -0,0 +1,51 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-2>"
      +  generation: 1
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-clock
      +  namespace: shop
      +  uid: <uid-1>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 1
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app: clock
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app: clock
      +    spec:
      +      containers:
      +      - command:
      +        - sh
      +        - -c
      +        - while true; do date; sleep 60; done
      +        env:
      +        - name: BANNER
      +          value: CANARY-clock-banner
      +        image: docker.io/library/busybox:1.37.0
      +        imagePullPolicy: IfNotPresent
      +        name: clock
      +        ports:
      +        - containerPort: 8080
      +          name: http
      +          protocol: TCP
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.shop-clock <tmp>/MERGED-2/v1.Service.shop.shop-clock
      --- <tmp>/LIVE-1/v1.Service.shop.shop-clock
      +++ <tmp>/MERGED-2/v1.Service.shop.shop-clock
      @@ -0,0 +1,28 @@
      +apiVersion: v1
      +kind: Service
      +metadata:
      +  creationTimestamp: "<time-step-2>"
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-clock
      +  namespace: shop
      +  uid: <uid-2>
      +spec:
      +  clusterIP: 10.96.0.0
      +  clusterIPs:
      +  - 10.96.0.0
      +  internalTrafficPolicy: Cluster
      +  ipFamilies:
      +  - IPv4
      +  ipFamilyPolicy: SingleStack
      +  ports:
      +  - name: http
      +    port: 80
      +    protocol: TCP
      +    targetPort: http
      +  selector:
      +    app: clock
      +  sessionAffinity: None
      +  type: ClusterIP
      +status:
      +  loadBalancer: {}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-3>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: deploy
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl kustomize .
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: kubectl diff --server-side -f <set>
    in: <root>/tools
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.shop-clock <tmp>/MERGED-4/apps.v1.Deployment.shop.shop-clock
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.shop-clock
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.shop-clock
      @@ -0,0 +1,51 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  generation: 1
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-clock
      +  namespace: shop
      +  uid: <uid-4>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 1
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app: clock
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app: clock
      +    spec:
      +      containers:
      +      - command:
      +        - sh
      +        - -c
      +        - while true; do date; sleep 60; done
      +        env:
      +        - name: BANNER
      +          value: CANARY-clock-banner
      +        image: docker.io/library/busybox:1.37.0
      +        imagePullPolicy: IfNotPresent
      +        name: clock
      +        ports:
      +        - containerPort: 8080
      +          name: http
      +          protocol: TCP
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-3/v1.Service.shop.shop-clock <tmp>/MERGED-4/v1.Service.shop.shop-clock
      --- <tmp>/LIVE-3/v1.Service.shop.shop-clock
      +++ <tmp>/MERGED-4/v1.Service.shop.shop-clock
      @@ -0,0 +1,28 @@
      +apiVersion: v1
      +kind: Service
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  labels:
      +    app.kubernetes.io/part-of: shop
      +  name: shop-clock
      +  namespace: shop
      +  uid: <uid-5>
      +spec:
      +  clusterIP: 10.96.0.0
      +  clusterIPs:
      +  - 10.96.0.0
      +  internalTrafficPolicy: Cluster
      +  ipFamilies:
      +  - IPv4
      +  ipFamilyPolicy: SingleStack
      +  ports:
      +  - name: http
      +    port: 80
      +    protocol: TCP
      +    targetPort: http
      +  selector:
      +    app: clock
      +  sessionAffinity: None
      +  type: ClusterIP
      +status:
      +  loadBalancer: {}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side -f <set>
    in: <root>/tools
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      service/shop-clock serverside-applied
      deployment.apps/shop-clock serverside-applied
