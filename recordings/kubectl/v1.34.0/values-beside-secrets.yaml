format: 2
scenario: values-beside-secrets
description: Which old values are hidden because a Secret may provide them from now on, and which parts of a Secret are shown. Each object is a case, and its name says which. Globs find the stacks, and skip the directories named "no-…".
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:6ed9b1b54ff1832ae049ea04ac383741bcb2150f9257171d14b0fad719a31cc2
scenario_digest: sha256:34b20fc3216f490cdfe67470120d05a9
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
    deep/pods/below/README.md: |-
      Another file.
    deep/pods/below/pods.yaml: |
      apiVersion: v1
      kind: PodTemplateList
      items:
      - {metadata: {name: hides-replaced-value}, template: {spec: {containers: [{name: a, image: a, env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}}}
      - {metadata: {name: hides-argument}, template: {spec: {containers: [{name: a, image: new, args: [run, from-the-environment], envFrom: [{secretRef: {name: a}}]}]}}}
      - {metadata: {name: hides-for-old-reference}, template: {spec: {containers: [{name: a, image: a, command: [$(LOGIN)], env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]}}}
      - {metadata: {name: hides-imported}, template: {spec: {containers: [{name: a, image: a, args: [shown], envFrom: [{secretRef: {name: a}}], env: [{name: SHOWN, value: new}, {name: URL, value: $(LOGIN)}]}]}}}
      - {metadata: {name: shows-without-secret}, template: {spec: {containers: [{name: a, image: a, envFrom: [{configMapRef: {name: a}}], env: [{name: URL, value: $(HOST)}, {name: EMPTIED}]}]}}}
      - {metadata: {name: hides-for-secret-name}, template: {spec: {containers: [{name: a, image: a, args: [/etc/login]}], volumes: [{name: a, secret: {secretName: a}}]}}}
      - {metadata: {name: shows-order}, template: {spec: {containers: [{name: a, image: a, args: [b, a], env: [{name: B}, {name: A}]}], tolerations: [{operator: Exists, effect: NoSchedule}, {operator: Exists}]}}}
      - {metadata: {name: hides-by-key}, template: {spec: {containers: [{name: a, image: a, env: [{name: DB_PASSWORD}]}], tolerations: [{key: token, value: CANARY-unmarked-rekeyed}]}}}
    flat/no-component/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1alpha1
      kind: Component
    flat/no-extension/README.md: |
      apiVersion: v1
      kind: ConfigMap
    flat/no-kind/Chart.yaml: |
      apiVersion: v2
    flat/no-recursion/below/map.yaml: |
      apiVersion: v1
      kind: ConfigMap
    flat/no-version/settings.yaml: |
      kind: fast
    flat/secrets/kustomization.yaml: |
      resources: [secrets.yaml]
    flat/secrets/secrets.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: updated
        annotations: {copy: '{"data": {"key": "CANARY-secret-new-copy"}}', note: new}
      stringData: {key: CANARY-secret-data}
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: created
        labels: {shown: "data"}
        annotations:
          copy: 'stringData: {key: CANARY-secret-created-copy}'
          note: shown
      stringData: {key: CANARY-secret-created}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: created, annotations: {shown: 'data: {key: value}'}}
    sluiceway.yaml: |
      stacks:
      - path: flat/*
        tool: kubectl
        options:
          namespace: shop
      - path: deep/*
        tool: kubectl
        options:
          namespace: shop
          recursive: true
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/deep/pods
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-argument <tmp>/MERGED-2/v1.PodTemplate.shop.hides-argument
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-argument
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-argument
      @@ -1,27 +1,30 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-argument
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       template:
         metadata: {}
         spec:
           containers:
           - args:
             - run
      -      - CANARY-unmarked-argument
      -      image: old
      +      - from-the-environment
      +      envFrom:
      +      - secretRef:
      +          name: a
      +      image: new
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-by-key <tmp>/MERGED-2/v1.PodTemplate.shop.hides-by-key
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-by-key
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-by-key
      @@ -1,30 +1,29 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-by-key
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: DB_PASSWORD
      -        value: CANARY-unmarked-named
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
           tolerations:
           - key: token
      -      value: CANARY-unmarked-keyed
      +      value: CANARY-unmarked-rekeyed
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-for-old-reference <tmp>/MERGED-2/v1.PodTemplate.shop.hides-for-old-reference
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-for-old-reference
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-for-old-reference
      @@ -1,32 +1,32 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-for-old-reference
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-3>
       template:
         metadata: {}
         spec:
           containers:
           - command:
      -      - CANARY-unmarked-command
      +      - $(LOGIN)
             env:
             - name: LOGIN
               valueFrom:
                 secretKeyRef:
                   key: a
                   name: a
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-for-secret-name <tmp>/MERGED-2/v1.PodTemplate.shop.hides-for-secret-name
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-for-secret-name
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-for-secret-name
      @@ -1,29 +1,31 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-for-secret-name
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-4>
       template:
         metadata: {}
         spec:
           containers:
           - args:
      -      - CANARY-unmarked-mounted
      +      - /etc/login
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
           volumes:
      -    - emptyDir: {}
      -      name: a
      +    - name: a
      +      secret:
      +        defaultMode: 420
      +        secretName: a
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-imported <tmp>/MERGED-2/v1.PodTemplate.shop.hides-imported
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-imported
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-imported
      @@ -1,37 +1,34 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-imported
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-5>
       template:
         metadata: {}
         spec:
           containers:
           - args:
             - shown
      -      - removed
             env:
             - name: SHOWN
      -        value: old
      +        value: new
             - name: URL
      -        value: CANARY-unmarked-url
      -      - name: LOGIN
      -        value: CANARY-unmarked-imported
      +        value: $(LOGIN)
             envFrom:
             - secretRef:
                 name: a
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.hides-replaced-value <tmp>/MERGED-2/v1.PodTemplate.shop.hides-replaced-value
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.hides-replaced-value
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.hides-replaced-value
      @@ -1,27 +1,30 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: hides-replaced-value
         namespace: shop
         resourceVersion: "<resource-version-6>"
         uid: <uid-6>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: LOGIN
      -        value: CANARY-unmarked-replaced
      +        valueFrom:
      +          secretKeyRef:
      +            key: a
      +            name: a
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.shows-order <tmp>/MERGED-2/v1.PodTemplate.shop.shows-order
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.shows-order
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.shows-order
      @@ -1,34 +1,34 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: shows-order
         namespace: shop
         resourceVersion: "<resource-version-7>"
         uid: <uid-7>
       template:
         metadata: {}
         spec:
           containers:
           - args:
      -      - a
             - b
      +      - a
             env:
      -      - name: A
             - name: B
      +      - name: A
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
           tolerations:
      -    - operator: Exists
           - effect: NoSchedule
             operator: Exists
      +    - operator: Exists
      diff -N -U1000000 <tmp>/LIVE-1/v1.PodTemplate.shop.shows-without-secret <tmp>/MERGED-2/v1.PodTemplate.shop.shows-without-secret
      --- <tmp>/LIVE-1/v1.PodTemplate.shop.shows-without-secret
      +++ <tmp>/MERGED-2/v1.PodTemplate.shop.shows-without-secret
      @@ -1,34 +1,31 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-10>"
      -  generation: 1
      +  generation: 2
         name: shows-without-secret
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-8>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: URL
      -        value: old
      +        value: $(HOST)
             - name: EMPTIED
      -        value: old
      -      - name: REMOVED
      -        value: old
             envFrom:
             - configMapRef:
                 name: a
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/deep/pods
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"LOGIN\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-replaced-value",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "LOGIN",
                                          "value": "CANARY-unmarked-replaced"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-argument",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "run",
                                      "CANARY-unmarked-argument"
                                  ],
                                  "image": "old",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:command": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"LOGIN\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:valueFrom": {
                                                              "f:secretKeyRef": {}
                                                          }
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-for-old-reference",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "command": [
                                      "CANARY-unmarked-command"
                                  ],
                                  "env": [
                                      {
                                          "name": "LOGIN",
                                          "valueFrom": {
                                              "secretKeyRef": {
                                                  "key": "a",
                                                  "name": "a"
                                              }
                                          }
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"LOGIN\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"SHOWN\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"URL\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:envFrom": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-imported",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "shown",
                                      "removed"
                                  ],
                                  "env": [
                                      {
                                          "name": "SHOWN",
                                          "value": "old"
                                      },
                                      {
                                          "name": "URL",
                                          "value": "CANARY-unmarked-url"
                                      },
                                      {
                                          "name": "LOGIN",
                                          "value": "CANARY-unmarked-imported"
                                      }
                                  ],
                                  "envFrom": [
                                      {
                                          "secretRef": {
                                              "name": "a"
                                          }
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"EMPTIED\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"REMOVED\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"URL\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:envFrom": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "shows-without-secret",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-8>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "URL",
                                          "value": "old"
                                      },
                                      {
                                          "name": "EMPTIED",
                                          "value": "old"
                                      },
                                      {
                                          "name": "REMOVED",
                                          "value": "old"
                                      }
                                  ],
                                  "envFrom": [
                                      {
                                          "configMapRef": {
                                              "name": "a"
                                          }
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          },
                                          "f:volumes": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:emptyDir": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-for-secret-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "CANARY-unmarked-mounted"
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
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
                          "volumes": [
                              {
                                  "emptyDir": {},
                                  "name": "a"
                              }
                          ]
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:args": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"A\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      },
                                                      "k:{\"name\":\"B\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          },
                                          "f:tolerations": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "shows-order",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "args": [
                                      "a",
                                      "b"
                                  ],
                                  "env": [
                                      {
                                          "name": "A"
                                      },
                                      {
                                          "name": "B"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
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
                                  "operator": "Exists"
                              },
                              {
                                  "effect": "NoSchedule",
                                  "operator": "Exists"
                              }
                          ]
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"DB_PASSWORD\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          },
                                          "f:tolerations": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "hides-by-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "DB_PASSWORD",
                                          "value": "CANARY-unmarked-named"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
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
                                  "key": "token",
                                  "value": "CANARY-unmarked-keyed"
                              }
                          ]
                      }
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
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl kustomize .
    in: <root>/flat/secrets
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          shown: 'data: {key: value}'
        name: created
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        annotations:
          copy: 'stringData: {key: CANARY-secret-created-copy}'
          note: shown
        labels:
          shown: data
        name: created
      stringData:
        key: CANARY-secret-created
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        annotations:
          copy: '{"data": {"key": "CANARY-secret-new-copy"}}'
          note: new
        name: updated
      stringData:
        key: CANARY-secret-data
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/flat/secrets
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.created <tmp>/MERGED-4/v1.ConfigMap.shop.created
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.created
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.created
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    shown: 'data: {key: value}'
      +  creationTimestamp: "<time-step-13>"
      +  name: created
      +  namespace: shop
      +  uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.created <tmp>/MERGED-4/v1.Secret.shop.created
      --- <tmp>/LIVE-3/v1.Secret.shop.created
      +++ <tmp>/MERGED-4/v1.Secret.shop.created
      @@ -1 +1,15 @@
      -null
      +apiVersion: v1
      +data:
      +  key: '***'
      +kind: Secret
      +metadata:
      +  annotations:
      +    copy: 'stringData: {key: CANARY-secret-created-copy}'
      +    note: shown
      +  creationTimestamp: "<time-step-13>"
      +  labels:
      +    shown: data
      +  name: created
      +  namespace: shop
      +  uid: <uid-11>
      +type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.updated <tmp>/MERGED-4/v1.Secret.shop.updated
      --- <tmp>/LIVE-3/v1.Secret.shop.updated
      +++ <tmp>/MERGED-4/v1.Secret.shop.updated
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         key: '***'
       kind: Secret
       metadata:
         annotations:
      -    copy: '{"data": {"key": "CANARY-secret-old-copy"}}'
      -    note: old
      +    copy: '{"data": {"key": "CANARY-secret-new-copy"}}'
      +    note: new
         creationTimestamp: "<time-step-10>"
         name: updated
         namespace: shop
         resourceVersion: "<resource-version-10>"
         uid: <uid-12>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/flat/secrets
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "key": "Q0FOQVJZLXNlY3JldC1kYXRh"
                  },
                  "kind": "Secret",
                  "metadata": {
                      "annotations": {
                          "copy": "{\"data\": {\"key\": \"CANARY-secret-old-copy\"}}",
                          "note": "old"
                      },
                      "creationTimestamp": "<time-step-10>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:copy": {},
                                          "f:note": {}
                                      }
                                  },
                                  "f:stringData": {
                                      "f:key": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "updated",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-12>"
                  },
                  "type": "Opaque"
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
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
