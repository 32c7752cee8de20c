format: 2
scenario: no-managed-fields
description: An object was applied client-side, got a key by hand, and has no managed fields. The row shows that the key goes.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:f5d79993fd89204c986422d53fa95194baf0c1a99284a41005c7a81ebf951692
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
      - path: app
        tool: kubectl
        options:
          namespace: shop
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
          "minor": "37",
          "gitVersion": "v1.37.1",
          "gitCommit": "f78e722310e50bcaca9276be22276d9e91d91308",
          "gitTreeState": "clean",
          "buildDate": "2026-09-23T17:10:04Z",
          "goVersion": "go1.26.8",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.8.1"
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/apps.v1.Deployment.shop.web <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-1/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-2/apps.v1.Deployment.shop.web
      @@ -0,0 +1,60 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  generation: 1
      +  labels:
      +    app.kubernetes.io/name: web
      +  name: web
      +  namespace: shop
      +  uid: <uid-1>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 2
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app.kubernetes.io/name: web
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app.kubernetes.io/name: web
      +    spec:
      +      containers:
      +      - env:
      +        - name: GREETING
      +          valueFrom:
      +            configMapKeyRef:
      +              key: greeting
      +              name: settings
      +        - name: BANNER
      +          value: CANARY-web-banner
      +        - name: PASSWORD
      +          valueFrom:
      +            secretKeyRef:
      +              key: password
      +              name: credentials
      +        image: docker.io/library/nginx:1.29.1
      +        imagePullPolicy: IfNotPresent
      +        name: web
      +        ports:
      +        - containerPort: 80
      +          name: http
      +          protocol: TCP
      +        resources:
      +          requests:
      +            cpu: 50m
      +            memory: 64Mi
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.settings <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.settings
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.settings
      @@ -1,18 +1,18 @@
       apiVersion: v1
       data:
         greeting: hello from CANARY-settings-greeting
         log-level: info
         mine: x
         page.html: |
           <h1>CANARY-settings-page</h1>
           <p>A value of several lines.</p>
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"settings","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"name":"settings","namespace":"shop"}}
         creationTimestamp: "<time-step-1>"
         name: settings
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-2>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.credentials <tmp>/MERGED-2/v1.Secret.shop.credentials
      --- <tmp>/LIVE-1/v1.Secret.shop.credentials
      +++ <tmp>/MERGED-2/v1.Secret.shop.credentials
      @@ -1 +1,11 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +  token: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  name: credentials
      +  namespace: shop
      +  uid: <uid-3>
      +type: Opaque
      diff -N -U1000000 <tmp>/LIVE-1/v1.Service.shop.web <tmp>/MERGED-2/v1.Service.shop.web
      --- <tmp>/LIVE-1/v1.Service.shop.web
      +++ <tmp>/MERGED-2/v1.Service.shop.web
      @@ -0,0 +1,30 @@
      +apiVersion: v1
      +kind: Service
      +metadata:
      +  annotations:
      +    example.com/note: CANARY-service-note
      +  creationTimestamp: "<time-step-3>"
      +  labels:
      +    app.kubernetes.io/name: web
      +  name: web
      +  namespace: shop
      +  uid: <uid-4>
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
      +    app.kubernetes.io/name: web
      +  sessionAffinity: None
      +  type: ClusterIP
      +status:
      +  loadBalancer: {}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/app
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "greeting": "hello from CANARY-settings-greeting",
                      "log-level": "info",
                      "mine": "x",
                      "page.html": "\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubectl.kubernetes.io/last-applied-configuration": "{\"apiVersion\":\"v1\",\"data\":{\"greeting\":\"hello from CANARY-settings-greeting\",\"log-level\":\"info\",\"page.html\":\"\\u003ch1\\u003eCANARY-settings-page\\u003c/h1\\u003e\\n\\u003cp\\u003eA value of several lines.\\u003c/p\\u003e\\n\"},\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"settings\",\"namespace\":\"shop\"}}\n"
                      },
                      "creationTimestamp": "<time-step-1>",
                      "name": "settings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-2>"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --show-managed-fields -f <set>
    in: <root>/app
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/apps.v1.Deployment.shop.web <tmp>/MERGED-4/apps.v1.Deployment.shop.web
      --- <tmp>/LIVE-3/apps.v1.Deployment.shop.web
      +++ <tmp>/MERGED-4/apps.v1.Deployment.shop.web
      @@ -0,0 +1,107 @@
      +apiVersion: apps/v1
      +kind: Deployment
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  generation: 1
      +  labels:
      +    app.kubernetes.io/name: web
      +  managedFields:
      +  - apiVersion: apps/v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:labels:
      +          f:app.kubernetes.io/name: {}
      +      f:spec:
      +        f:replicas: {}
      +        f:selector: {}
      +        f:template:
      +          f:metadata:
      +            f:labels:
      +              f:app.kubernetes.io/name: {}
      +          f:spec:
      +            f:containers:
      +              k:{"name":"web"}:
      +                .: {}
      +                f:env:
      +                  k:{"name":"BANNER"}:
      +                    .: {}
      +                    f:name: {}
      +                    f:value: {}
      +                  k:{"name":"GREETING"}:
      +                    .: {}
      +                    f:name: {}
      +                    f:valueFrom:
      +                      f:configMapKeyRef: {}
      +                  k:{"name":"PASSWORD"}:
      +                    .: {}
      +                    f:name: {}
      +                    f:valueFrom:
      +                      f:secretKeyRef: {}
      +                f:image: {}
      +                f:name: {}
      +                f:ports:
      +                  k:{"containerPort":80,"protocol":"TCP"}:
      +                    .: {}
      +                    f:containerPort: {}
      +                    f:name: {}
      +                f:resources:
      +                  f:requests:
      +                    f:cpu: {}
      +                    f:memory: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-3>"
      +  name: web
      +  namespace: shop
      +  uid: <uid-6>
      +spec:
      +  progressDeadlineSeconds: 600
      +  replicas: 2
      +  revisionHistoryLimit: 10
      +  selector:
      +    matchLabels:
      +      app.kubernetes.io/name: web
      +  strategy:
      +    rollingUpdate:
      +      maxSurge: 25%
      +      maxUnavailable: 25%
      +    type: RollingUpdate
      +  template:
      +    metadata:
      +      labels:
      +        app.kubernetes.io/name: web
      +    spec:
      +      containers:
      +      - env:
      +        - name: GREETING
      +          valueFrom:
      +            configMapKeyRef:
      +              key: greeting
      +              name: settings
      +        - name: BANNER
      +          value: CANARY-web-banner
      +        - name: PASSWORD
      +          valueFrom:
      +            secretKeyRef:
      +              key: password
      +              name: credentials
      +        image: docker.io/library/nginx:1.29.1
      +        imagePullPolicy: IfNotPresent
      +        name: web
      +        ports:
      +        - containerPort: 80
      +          name: http
      +          protocol: TCP
      +        resources:
      +          requests:
      +            cpu: 50m
      +            memory: 64Mi
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Always
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.settings <tmp>/MERGED-4/v1.ConfigMap.shop.settings
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.settings
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.settings
      @@ -1,18 +1,44 @@
       apiVersion: v1
       data:
         greeting: hello from CANARY-settings-greeting
         log-level: info
         mine: x
         page.html: |
           <h1>CANARY-settings-page</h1>
           <p>A value of several lines.</p>
       kind: ConfigMap
       metadata:
         annotations:
           kubectl.kubernetes.io/last-applied-configuration: |
      -      {"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"settings","namespace":"shop"}}
      +      {"apiVersion":"v1","data":{"greeting":"hello from CANARY-settings-greeting","log-level":"info","page.html":"\u003ch1\u003eCANARY-settings-page\u003c/h1\u003e\n\u003cp\u003eA value of several lines.\u003c/p\u003e\n"},"kind":"ConfigMap","metadata":{"name":"settings","namespace":"shop"}}
         creationTimestamp: "<time-step-1>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:greeting: {}
      +        f:log-level: {}
      +        f:page.html: {}
      +    manager: kubectl
      +    operation: Apply
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        .: {}
      +        f:greeting: {}
      +        f:log-level: {}
      +        f:mine: {}
      +        f:page.html: {}
      +      f:metadata:
      +        f:annotations:
      +          .: {}
      +          f:kubectl.kubernetes.io/last-applied-configuration: {}
      +    manager: before-first-apply
      +    operation: Update
      +    time: "<time-step-3>"
         name: settings
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-2>
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.credentials <tmp>/MERGED-4/v1.Secret.shop.credentials
      --- <tmp>/LIVE-3/v1.Secret.shop.credentials
      +++ <tmp>/MERGED-4/v1.Secret.shop.credentials
      @@ -1 +1,22 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +  token: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-3>"
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:data:
      +        f:password: {}
      +        f:token: {}
      +      f:type: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-3>"
      +  name: credentials
      +  namespace: shop
      +  uid: <uid-7>
      +type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Service.shop.web <tmp>/MERGED-4/v1.Service.shop.web
      --- <tmp>/LIVE-3/v1.Service.shop.web
      +++ <tmp>/MERGED-4/v1.Service.shop.web
      @@ -0,0 +1,50 @@
      +apiVersion: v1
      +kind: Service
      +metadata:
      +  annotations:
      +    example.com/note: CANARY-service-note
      +  creationTimestamp: "<time-step-3>"
      +  labels:
      +    app.kubernetes.io/name: web
      +  managedFields:
      +  - apiVersion: v1
      +    fieldsType: FieldsV1
      +    fieldsV1:
      +      f:metadata:
      +        f:annotations:
      +          f:example.com/note: {}
      +        f:labels:
      +          f:app.kubernetes.io/name: {}
      +      f:spec:
      +        f:ports:
      +          k:{"port":80,"protocol":"TCP"}:
      +            .: {}
      +            f:name: {}
      +            f:port: {}
      +            f:targetPort: {}
      +        f:selector: {}
      +    manager: kubectl
      +    operation: Apply
      +    time: "<time-step-3>"
      +  name: web
      +  namespace: shop
      +  uid: <uid-8>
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
      +    app.kubernetes.io/name: web
      +  sessionAffinity: None
      +  type: ClusterIP
      +status:
      +  loadBalancer: {}
