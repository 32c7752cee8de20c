format: 2
scenario: secrets-in-errors
description: Secrets that don't have the shape of one, which kustomize and the server quote in their errors, and a diff that folds long secrets over lines. The snapshot also holds the files that kubectl is given, masked like the log.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:bdd4d44de1ef4f7ca79cdbdb5eff484b679c056143d27ea62fb5fb6962623d0e
scenario_digest: sha256:96218291e4867ce6d0aabb88dfb7abc0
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
    contested.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: contested, labels: {example.com/team: a, plain: a}}, data: {key-stays-hidden: YQ==}}
    folded.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: phrases}
      stringData:
        long: CANARY-credentials alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec romeo sierra tango
        ends-in-four: CANARY-mail zulu
        ends-in-three: CANARY-credentials-short tip
        other: CANARY-mail-beside
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: phrases}
      data:
        long: beside CANARY-mail-beside stands CANARY-credentials alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec romeo sierra tango and no more
        four: the line is then broken right before the last word of the secret, CANARY-mail zulu and no more
        three: a last word of three letters is too short to be masked, CANARY-credentials-short tip and no more
    list-value.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: misshapen}
      stringData:
        list: [CANARY-credentials-in-a-list, [CANARY-credentials-deeper]]
        map: {inner-key-stays: CANARY-credentials-in-a-map}
        flag: true
        with-a-mark-of-direction: CANARY-mail‎marked
        nothing: null
        whole: 1234500000
        fraction: 0.00001234
        base64-as-text: c3RheXMtcmVhZGFibGU=
      data:
        no-base64: CANARY-credentials*plain
        star-in-base64: c3RheXMt*dG9v
        with-line-ends: "Q0FOQVJZLWNy\r\nZWRlbnRpYWxzLWRlY29kZWQ="
        number: 76543210
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: repeats}
      data:
        go-prints-numbers: 1.2345e+09, 1.234e-05 and 7.654321e+07
        decoded: CANARY-credentials-decoded
        not-decoded: stays-readable, stays-too
        python-prints: True None
    literal-among-files/kustomization.yaml: |
      secretGenerator: [{name: a, files: [key=CANARY-credentials-no-file]}]
    literal-without-key/kustomization.yaml: |
      secretGenerator: [{name: a, literals: [CANARY-credentials-alone]}]
    odd-config-keys.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: odd-keys}
      data: {'not a key': a}
    odd-keys.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: odd-keys, labels: {'not a key': a}}
      data: {'MIIE+CANARY-credentials/line': YQ==}
      stringData: {'CANARY-credentials with spaces': a, proper-key-stays: a}
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: fixed}
      spec:
        schedulerName: nobody
        automountServiceAccountToken: false
        containers: [{name: main, image: 'web:1', env: [{name: TOKEN, value: CANARY-new}]}]
    sluiceway.yaml: |
      stacks:
      - path: list-value.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: odd-keys.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: odd-config-keys.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: pod.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: literal-without-key
        tool: kubectl
        options:
          namespace: shop
      - path: literal-among-files
        tool: kubectl
        options:
          namespace: shop
      - path: folded.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: contested.yaml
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
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "key-stays-hidden": "YQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "labels": {
                          "example.com/team": "a",
                          "plain": "a"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:key-stays-hidden": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:example.com/team": {},
                                          "f:plain": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "contested",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.phrases <tmp>/MERGED-2/v1.ConfigMap.shop.phrases
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.phrases
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.phrases
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  four: the line is then broken right before the last word of the secret, CANARY-mail
      +    zulu and no more
      +  long: beside CANARY-mail-beside stands CANARY-credentials alpha bravo charlie delta
      +    echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec
      +    romeo sierra tango and no more
      +  three: a last word of three letters is too short to be masked, CANARY-credentials-short
      +    tip and no more
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-12>"
      +  name: phrases
      +  namespace: shop
      +  uid: <uid-3>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.phrases <tmp>/MERGED-2/v1.Secret.shop.phrases
      --- <tmp>/LIVE-1/v1.Secret.shop.phrases
      +++ <tmp>/MERGED-2/v1.Secret.shop.phrases
      @@ -1 +1,13 @@
      -null
      +apiVersion: v1
      +data:
      +  ends-in-four: '***'
      +  ends-in-three: '***'
      +  long: '***'
      +  other: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-12>"
      +  name: phrases
      +  namespace: shop
      +  uid: <uid-4>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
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
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to create typed patch object (shop/misshapen; /v1, Kind=Secret): errors:
        .data.number: expected string, got &value.valueUnstructured{Value:76543210}
        .stringData.flag: expected string, got &value.valueUnstructured{Value:true}
        .stringData.map: expected string, got &value.valueUnstructured{Value:map[string]interface {}{"inner-key-stays":"CANARY-credentials-in-a-map"}}
        .stringData.fraction: expected string, got &value.valueUnstructured{Value:1.234e-05}
        .stringData.list: expected string, got &value.valueUnstructured{Value:[]interface {}{"CANARY-credentials-in-a-list", []interface {}{"CANARY-credentials-deeper"}}}
        .stringData.whole: expected string, got &value.valueUnstructured{Value:1234500000}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl kustomize .
    in: <root>/literal-among-files
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: loading KV pairs: file sources: [key=CANARY-credentials-no-file]: evalsymlink failure on '<root>/literal-among-files/CANARY-credentials-no-file' : lstat <root>/literal-among-files/CANARY-credentials-no-file: no such file or directory
  - run: kubectl kustomize .
    in: <root>/literal-without-key
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: loading KV pairs: literal sources [CANARY-credentials-alone]: invalid literal source CANARY-credentials-alone, expected key=value
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The ConfigMap "odd-keys" is invalid: data[not a key]: Invalid value: "not a key": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff-2 |
      The Secret "odd-keys" is invalid: 
      * metadata.labels: Invalid value: "not a key": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
      * data[MIIE+CANARY-credentials/line]: Invalid value: "MIIE+CANARY-credentials/line": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
      * data[CANARY-credentials with spaces]: Invalid value: "CANARY-credentials with spaces": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |+
      The Pod "fixed" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)
      @@ -13,7 +13,7 @@
          "Env": [
           {
            "Name": "TOKEN",
      -     "Value": "CANARY-old",
      +     "Value": "CANARY-new",
            "ValueFrom": null
           }
          ],

  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "creationTimestamp": "<time-step-10>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:automountServiceAccountToken": {},
                                      "f:containers": {
                                          "k:{\"name\":\"main\"}": {
                                              ".": {},
                                              "f:env": {
                                                  "k:{\"name\":\"TOKEN\"}": {
                                                      ".": {},
                                                      "f:name": {},
                                                      "f:value": {}
                                                  }
                                              },
                                              "f:image": {},
                                              "f:name": {}
                                          }
                                      },
                                      "f:schedulerName": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-10>"
                          }
                      ],
                      "name": "fixed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "automountServiceAccountToken": false,
                      "containers": [
                          {
                              "env": [
                                  {
                                      "name": "TOKEN",
                                      "value": "CANARY-old"
                                  }
                              ],
                              "image": "web:1",
                              "imagePullPolicy": "IfNotPresent",
                              "name": "main",
                              "resources": {},
                              "terminationMessagePath": "/dev/termination-log",
                              "terminationMessagePolicy": "File"
                          }
                      ],
                      "dnsPolicy": "ClusterFirst",
                      "enableServiceLinks": true,
                      "preemptionPolicy": "PreemptLowerPriority",
                      "priority": 0,
                      "restartPolicy": "Always",
                      "schedulerName": "nobody",
                      "securityContext": {},
                      "serviceAccount": "default",
                      "serviceAccountName": "default",
                      "terminationGracePeriodSeconds": 30,
                      "tolerations": [
                          {
                              "effect": "NoExecute",
                              "key": "node.kubernetes.io/not-ready",
                              "operator": "Exists",
                              "tolerationSeconds": 300
                          },
                          {
                              "effect": "NoExecute",
                              "key": "node.kubernetes.io/unreachable",
                              "operator": "Exists",
                              "tolerationSeconds": 300
                          }
                      ]
                  },
                  "status": {
                      "phase": "Pending",
                      "qosClass": "BestEffort"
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
                      "uid": "<uid-2>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-3/v1.ConfigMap.shop.phrases <tmp>/MERGED-4/v1.ConfigMap.shop.phrases
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.phrases
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.phrases
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  four: the line is then broken right before the last word of the secret, CANARY-mail
      +    zulu and no more
      +  long: beside CANARY-mail-beside stands CANARY-credentials alpha bravo charlie delta
      +    echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec
      +    romeo sierra tango and no more
      +  three: a last word of three letters is too short to be masked, CANARY-credentials-short
      +    tip and no more
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  name: phrases
      +  namespace: shop
      +  uid: <uid-6>
      diff -u -N <tmp>/LIVE-3/v1.Secret.shop.phrases <tmp>/MERGED-4/v1.Secret.shop.phrases
      --- <tmp>/LIVE-3/v1.Secret.shop.phrases
      +++ <tmp>/MERGED-4/v1.Secret.shop.phrases
      @@ -1 +1,13 @@
      -null
      +apiVersion: v1
      +data:
      +  ends-in-four: '***'
      +  ends-in-three: '***'
      +  long: '***'
      +  other: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-13>"
      +  name: phrases
      +  namespace: shop
      +  uid: <uid-7>
      +type: Opaque
- deploy: conflict
  files:
    contested.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: contested, labels: {example.com/team: a, plain: b}}, data: {key-stays-hidden: YQ==}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.Secret.shop.contested <tmp>/MERGED-6/v1.Secret.shop.contested
      --- <tmp>/LIVE-5/v1.Secret.shop.contested
      +++ <tmp>/MERGED-6/v1.Secret.shop.contested
      @@ -1,14 +1,14 @@
       apiVersion: v1
       data:
         key-stays-hidden: '***'
       kind: Secret
       metadata:
         creationTimestamp: "<time-step-10>"
         labels:
           example.com/team: a
      -    plain: a
      +    plain: b
         name: contested
         namespace: shop
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
       type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: Apply failed with 3 conflicts: conflicts with "a name with spaces" using v1:
      - .data.key-stays-hidden
      conflicts with "kubectl-label" using v1:
      - .metadata.labels.example.com/team
      - .metadata.labels.plain
      Please review the fields above--they currently have other managers. Here
      are the ways you can resolve this warning:
      * If you intend to manage all of these fields, please re-run the apply
        command with the `--force-conflicts` flag.
      * If you do not intend to manage all of the fields, please edit your
        manifest to remove references to the fields that should keep their
        current managers.
      * You may co-own fields by updating your manifest to match the existing
        value; in this case, you'll become the manager if the other manager(s)
        stop managing the field (remove it from their configuration).
      See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts
