format: 2
scenario: sops-ciphertext
description: Each stack has made-up SOPS ciphertext in another place, and is refused. Only in meant.yaml something will decrypt it.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:5e450f63a5164105dd19c31472b754fe496f6607448f3644234e18db3298f6b7
scenario_digest: sha256:a077269a15c5085ad758e3308fdd9eb8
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
    files/custom-kind.yaml: |
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: a}
      spec:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    files/in-a-list.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        args:
          - ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    files/in-base64-at-0.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3RyXQ==
    files/in-base64-at-1.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: eEVOQ1tBRVMyNTZfR0NNLGRhdGE6YzJWaGJHVmssaXY6YVhZPSx0YWc6ZEdGbix0eXBlOnN0cl0=
    files/in-base64-at-2.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: eHhFTkNbQUVTMjU2X0dDTSxkYXRhOmMyVmhiR1ZrLGl2OmFYWT0sdGFnOmRHRm4sdHlwZTpzdHJd
    files/in-binary-data.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      binaryData:
        a: |
          RU5DW0FFUzI1Nl9H
          Q00sZGF0YTpjMlZo
          YkdWayxpdjphWFk9
          LHRhZzpkR0ZuLHR5
          cGU6c3RyXQ==
    files/in-folded-base64.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data:
        a: |
          RU5DW0FFUzI1Nl9H
          Q00sZGF0YTpjMlZo
          YkdWayxpdjphWFk9
          LHRhZzpkR0ZuLHR5
          cGU6c3RyXQ==
    files/kind-encrypted.yaml: |
      apiVersion: v1
      kind: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      metadata:
        name: a
        annotations: {sluiceway.dev/allow-ciphertext: "true"}
    files/name-encrypted.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    files/not-allowed.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: "false"}}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    files/whole-file.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    kinds.yaml: |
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
        metadata: {name: sopssecrets.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: SopsSecret, plural: sopssecrets}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    meant.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        policy: no value starts with ENC[AES256_GCM, here
      ---
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: a}
      spec:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
      apiVersion: example.com/v1
      kind: SopsSecret
      metadata: {name: a}
      spec:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/env-file/a.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/env-file/kustomization.yaml: |
      configMapGenerator: [{name: meant, files: [meant.env], options: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}}]
      secretGenerator: [{name: meant, envs: [meant.env], options: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}}, {name: a, envs: [a.env]}]
    overlays/env-file/meant.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/inline/a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    overlays/inline/kustomization.yaml: |
      resources: [a.yaml]
      commonAnnotations:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/kustomization/kustomization.yaml: |
      namePrefix: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/literal/kustomization.yaml: |
      secretGenerator:
        - name: a
          literals:
            - b=plain
            - a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/named-file/a.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/named-file/kustomization.yaml: |
      configMapGenerator: [{name: a, files: [key=a.env]}]
    overlays/patch/a.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    overlays/patch/kustomization.yaml: |
      resources: [a.yaml]
      patches: [{path: meant.yaml}, {path: patch.yaml}]
    overlays/patch/meant.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      data:
        b: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/patch/patch.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/resource/base/a.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlays/resource/base/kustomization.yaml: |
      resources: [plain.yaml, a.yaml]
    overlays/resource/base/plain.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    overlays/resource/kustomization.yaml: |
      resources: [base]
    sluiceway.yaml: |
      stacks:
      - path: files/whole-file.yaml
        tool: kubectl
      - path: files/kind-encrypted.yaml
        tool: kubectl
      - path: files/name-encrypted.yaml
        tool: kubectl
      - path: files/in-a-list.yaml
        tool: kubectl
      - path: files/in-folded-base64.yaml
        tool: kubectl
      - path: files/in-binary-data.yaml
        tool: kubectl
      - path: files/in-base64-at-0.yaml
        tool: kubectl
      - path: files/in-base64-at-1.yaml
        tool: kubectl
      - path: files/in-base64-at-2.yaml
        tool: kubectl
      - path: files/not-allowed.yaml
        tool: kubectl
      - path: files/custom-kind.yaml
        tool: kubectl
      - path: overlays/resource
        tool: kubectl
      - path: overlays/kustomization
        tool: kubectl
      - path: overlays/patch
        tool: kubectl
      - path: overlays/env-file
        tool: kubectl
      - path: overlays/named-file
        tool: kubectl
      - path: overlays/literal
        tool: kubectl
      - path: overlays/inline
        tool: kubectl
      - path: meant.yaml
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
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.a <tmp>/MERGED-2/example.com.v1.Gear.shop.a
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.a
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.a
      @@ -0,0 +1,12 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-32>"
      +  generation: 1
      +  name: a
      +  namespace: shop
      +  uid: <uid-1>
      +sops:
      +  mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      +spec:
      +  a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.SopsSecret.shop.a <tmp>/MERGED-2/example.com.v1.SopsSecret.shop.a
      --- <tmp>/LIVE-1/example.com.v1.SopsSecret.shop.a
      +++ <tmp>/MERGED-2/example.com.v1.SopsSecret.shop.a
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: SopsSecret
      +metadata:
      +  creationTimestamp: "<time-step-32>"
      +  generation: 1
      +  name: a
      +  namespace: shop
      +  uid: <uid-2>
      +spec:
      +  a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.a <tmp>/MERGED-2/v1.ConfigMap.shop.a
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.a
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.a
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  policy: no value starts with ENC[AES256_GCM, here
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-32>"
      +  name: a
      +  namespace: shop
      +  uid: <uid-3>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.a <tmp>/MERGED-2/v1.Secret.shop.a
      --- <tmp>/LIVE-1/v1.Secret.shop.a
      +++ <tmp>/MERGED-2/v1.Secret.shop.a
      @@ -1 +1,12 @@
      -null
      +apiVersion: v1
      +data:
      +  a: '***'
      +kind: Secret
      +metadata:
      +  annotations:
      +    sluiceway.dev/allow-ciphertext: "true"
      +  creationTimestamp: "<time-step-32>"
      +  name: a
      +  namespace: shop
      +  uid: <uid-4>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl kustomize .
    in: <root>/overlays/env-file
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        meant.env: |
          a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
          sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      kind: ConfigMap
      metadata:
        annotations:
          sluiceway.dev/allow-ciphertext: "true"
        name: meant-hh2gk5fgf4
      ---
      apiVersion: v1
      data:
        a: |
          RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3
          RyXQ==
        sops_mac: |
          RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3
          RyXQ==
      kind: Secret
      metadata:
        name: a-m5cm7k72tg
      type: Opaque
      ---
      apiVersion: v1
      data:
        a: |
          RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3
          RyXQ==
        sops_mac: |
          RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3
          RyXQ==
      kind: Secret
      metadata:
        annotations:
          sluiceway.dev/allow-ciphertext: "true"
        name: meant-m5cm7k72tg
      type: Opaque
  - run: kubectl kustomize .
    in: <root>/overlays/inline
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
        name: a
  - run: kubectl kustomize .
    in: <root>/overlays/kustomization
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: invalid Kustomization: json: unknown field "sops"
  - run: kubectl kustomize .
    in: <root>/overlays/literal
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        a: |
          RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3
          RyXQ==
        b: cGxhaW4=
      kind: Secret
      metadata:
        name: a-f8ttb2kh72
      type: Opaque
  - run: kubectl kustomize .
    in: <root>/overlays/named-file
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        key: |
          a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
          sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      kind: ConfigMap
      metadata:
        name: a-t949h655h8
  - run: kubectl kustomize .
    in: <root>/overlays/patch
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      data:
        b: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      kind: ConfigMap
      metadata:
        annotations:
          sluiceway.dev/allow-ciphertext: "true"
        name: a
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: a
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - run: kubectl kustomize .
    in: <root>/overlays/resource
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: a
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
