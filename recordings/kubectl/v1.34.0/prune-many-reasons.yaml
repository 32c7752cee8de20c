format: 2
scenario: prune-many-reasons
description: Many objects leave the manifests at once. The name of each says whether it goes or is kept, and why.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:3f323009b0aa003d8c7adb39315abe0bf94f68c5175f966208066009d80a02b0
scenario_digest: sha256:dc4de8758abc8ad53991fdec84b4e50d
steps:
- preview: cluster-scoped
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
    by-helm.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
    cluster.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: retired, labels: {team: shop}}}
      - {apiVersion: v1, kind: Namespace, metadata: {name: lived-in, labels: {team: shop}}}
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
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-with-finalizer, namespace: retired, finalizers: [example.com/hold]}, data: {a: b}}
      # The inventory of platform.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-9d23854f0df27483
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: platform.yaml}
        data:
          objects: |
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"cogs.example.com"}
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"gears.example.com"}
            {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind"}
            {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind-too"}
            {"apiVersion":"example.com/v1beta1","kind":"Gear","namespace":"shop","name":"goes-at-newer-version"}
            {"apiVersion":"example.org/v1","kind":"Lever","namespace":"shop","name":"gone-with-group"}
            {"apiVersion":"v1","kind":"ConfigMap","namespace":"retired","name":"goes-with-finalizer"}
            {"apiVersion":"v1","kind":"Namespace","name":"default"}
            {"apiVersion":"v1","kind":"Namespace","name":"kube-public"}
            {"apiVersion":"v1","kind":"Namespace","name":"lived-in"}
            {"apiVersion":"v1","kind":"Namespace","name":"retired"}
    deployed.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays-namespace-written}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-prune-enabled, annotations: {sluiceway.dev/prune: enabled}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-prune-disabled, annotations: {sluiceway.dev/prune: disabled}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-terminating, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-without-fields}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-with-more}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-in-part}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-by-helm}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-as-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-changed-after-former-manager}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-moved}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-stated-elsewhere}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-left-both}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-retired-stack}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-nameless-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-renamed-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-other-repo}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-former-name}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-by-unknown-stack}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-in-broken-inventory}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-perhaps-in-any-namespace}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-namespace}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-cluster}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-to-release}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-in-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-in-list-of-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-left-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-release-gone, annotations: {meta.helm.sh/release-name: uninstalled, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-release-unreadable, annotations: {meta.helm.sh/release-name: damaged, meta.helm.sh/release-namespace: shop}}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: goes-at-newer-version}, spec: {teeth: 8}}
      # The Deployment adopts the ReplicaSet, which stays in the manifests.
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: adopted}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: adopted}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
      # A stored release with kept-in-release, and kept-in-list-of-release in a List.
      - apiVersion: v1
        kind: Secret
        metadata: {name: sh.helm.release.v1.shelf.v1, labels: {owner: helm, name: shelf, status: deployed}}
        stringData:
          release: H4sIAAAAAAACA3XNsQoCMQyA4VcJnS+Da1ZXXV2MQ+BSCXdNy7W4lL77iYKg4AP8399DEreotQWCgIjsUuyiW7XsBI8D+2I+ExyzR7ufpbAnbTJLE4LukpRg0dLQHDddVaoO9hf0Dk9WG7s1TZXg2r/1CX70Cf7q6xPCHD+XcWMPYwft/9Q1wQAAAA==
      # One that can't be unpacked.
      - apiVersion: v1
        kind: Secret
        metadata: {name: sh.helm.release.v1.damaged.v1, labels: {owner: helm, name: damaged, status: deployed}}
        stringData:
          release: bm90IGd6aXA=
      # The inventory of main.yaml, which someone made list itself.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-4a08726220629690
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: main.yaml}
        data:
          objects: |
            {"apiVersion":"apps/v1","kind":"Deployment","name":"adopted"}
            {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"adopted"}
            {"apiVersion":"example.com/v1","kind":"Gear","name":"already-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"already-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-by-helm"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-in-part"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-changed-after-former-manager"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-in-broken-inventory"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-left-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-prune-enabled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-release-gone"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-as-former-manager"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-cluster"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-namespace"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-too"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-with-more"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-former-name"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-nameless-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-other-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-renamed-repo"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-retired-stack"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-unknown-stack"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-handed-to-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-list-of-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-release"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-left-both"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-moved"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-never-applied"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-perhaps-in-any-namespace"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-prune-disabled"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-release-unreadable"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-stated-elsewhere"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-without-fields"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-4a08726220629690"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays-namespace-written"}
            {"apiVersion":"v1","kind":"Namespace","name":"shop"}
      # The inventory of extra.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-92f5a658b8348b6b
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-left-both"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-moved"}
      # Of a stack that is no longer declared.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-71d6f47d442d1574
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: retired}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-retired-stack"}
      # Of a deploy without a repository name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-f2aa35b2b7badf75
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-nameless-repo"}
      # Of another repository, with a stack of the same id.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-2d5404feec130ccc
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-renamed-repo"}
      # Of another repository and stack.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-509058a7a9e0e210
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: billing}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-other-repo"}
      # Of this repository's former name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-e88f3060ee728680
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: extra.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-former-name"}
      # Without the name of its stack.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-3b0dff4c80ed0388
          labels: {app.kubernetes.io/managed-by: sluiceway}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-unknown-stack"}
      # One that can't be read.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-fcadc71017d27ab1
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: broken}
        data:
          objects: |
            goes-in-broken-inventory
    empty.yaml: |
      # Nothing yet.
    extra.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-moved}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-stated-elsewhere}, data: {a: b}}
    former-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-as-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-changed-after-former-manager}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-never-applied}, data: {a: b}}
    later-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-too}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-applied-with-more}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-applied-in-part}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-handed-to-release, annotations: {meta.helm.sh/release-name: shelf, meta.helm.sh/release-namespace: shop}}}
    main.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays-namespace-written, namespace: shop}, data: {a: b}}
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: adopted, labels: {app: adopted}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: adopted}}
          template:
            metadata: {labels: {app: adopted}}
            spec:
              containers: [{name: main, image: busybox}]
    platform.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: first, namespace: lived-in}, data: {a: b}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: second, namespace: lived-in}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept-perhaps-in-any-namespace}, data: {a: b}}
    remote.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-cluster}, data: {a: b}}
    sluiceway.yaml: |
      formerRepositories: [octo-org/old-shop]
      stacks:
      - path: main.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: platform.yaml
        tool: kubectl
        options:
          prune: true
      - path: extra.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
      - path: empty.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: tenant.yaml
        tool: kubectl
        options:
          namespace: retired
      - path: remote.yaml
        tool: kubectl
        options:
          namespace: shop
          context: elsewhere
    tenant.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes-same-name-in-other-namespace}, data: {a: b}}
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
  - run: kubectl get configmap sluiceway-9d23854f0df27483 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind-too\"}\n{\"apiVersion\":\"example.com/v1beta1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"goes-at-newer-version\"}\n{\"apiVersion\":\"example.org/v1\",\"kind\":\"Lever\",\"namespace\":\"shop\",\"name\":\"gone-with-group\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"retired\",\"name\":\"goes-with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"default\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"kube-public\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"retired\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "platform.yaml"
              },
              "creationTimestamp": "<time-step-5>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-9d23854f0df27483",
              "namespace": "default",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get configmap sluiceway-a7443a1855f9bd5e --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "cogs.example.com",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Cog",
                          "listKind": "CogList",
                          "plural": "cogs",
                          "singular": "cog"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "apiextensions.k8s.io/v1",
                  "kind": "CustomResourceDefinition",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:group": {},
                                      "f:names": {
                                          "f:kind": {},
                                          "f:plural": {}
                                      },
                                      "f:scope": {},
                                      "f:versions": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "apiextensions.k8s.io/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:acceptedNames": {
                                          "f:kind": {},
                                          "f:listKind": {},
                                          "f:plural": {},
                                          "f:singular": {}
                                      },
                                      "f:conditions": {
                                          "k:{\"type\":\"Established\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          },
                                          "k:{\"type\":\"NamesAccepted\"}": {
                                              ".": {},
                                              "f:lastTransitionTime": {},
                                              "f:message": {},
                                              "f:reason": {},
                                              "f:status": {},
                                              "f:type": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "gears.example.com",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-3>"
                  },
                  "spec": {
                      "conversion": {
                          "strategy": "None"
                      },
                      "group": "example.com",
                      "names": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "scope": "Namespaced",
                      "versions": [
                          {
                              "name": "v1",
                              "schema": {
                                  "openAPIV3Schema": {
                                      "type": "object",
                                      "x-kubernetes-preserve-unknown-fields": true
                                  }
                              },
                              "served": true,
                              "storage": true
                          }
                      ]
                  },
                  "status": {
                      "acceptedNames": {
                          "kind": "Gear",
                          "listKind": "GearList",
                          "plural": "gears",
                          "singular": "gear"
                      },
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "message": "no conflicts found",
                              "reason": "NoConflicts",
                              "status": "True",
                              "type": "NamesAccepted"
                          },
                          {
                              "lastTransitionTime": "<time-step-5>",
                              "message": "the initial names have been accepted",
                              "reason": "InitialNamesAccepted",
                              "status": "True",
                              "type": "Established"
                          }
                      ],
                      "storedVersions": [
                          "v1"
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "labels": {
                          "kubernetes.io/metadata.name": "default"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:kubernetes.io/metadata.name": {}
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "default",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-4>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "labels": {
                          "kubernetes.io/metadata.name": "kube-public"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:kubernetes.io/metadata.name": {}
                                      }
                                  }
                              },
                              "manager": "kube-apiserver",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-public",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-5>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "kubernetes.io/metadata.name": "lived-in",
                          "team": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:team": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "lived-in",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-6>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "kubernetes.io/metadata.name": "retired",
                          "team": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:team": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "retired",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-7>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      resource mapping not found for name: "gone-with-kind" namespace: "shop" from "<prune>": no matches for kind "Spring" in version "example.com/v1"
      ensure CRDs are installed first
      resource mapping not found for name: "gone-with-kind-too" namespace: "shop" from "<prune>": no matches for kind "Spring" in version "example.com/v1"
      ensure CRDs are installed first
      resource mapping not found for name: "goes-at-newer-version" namespace: "shop" from "<prune>": no matches for kind "Gear" in version "example.com/v1beta1"
      ensure CRDs are installed first
      resource mapping not found for name: "gone-with-group" namespace: "shop" from "<prune>": no matches for kind "Lever" in version "example.org/v1"
      ensure CRDs are installed first
  - run: kubectl get Spring.example.com gone-with-kind --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      error: the server doesn't have a resource type "Spring"
  - run: kubectl get --raw=/apis/example.com
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {"kind":"APIGroup","apiVersion":"v1","name":"example.com","versions":[{"groupVersion":"example.com/v1","version":"v1"}],"preferredVersion":{"groupVersion":"example.com/v1","version":"v1"}}
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {"kind":"APIResourceList","apiVersion":"v1","groupVersion":"example.com/v1","resources":[{"name":"gears","singularName":"gear","namespaced":true,"kind":"Gear","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"8Jq+9EUyNyI="},{"name":"cogs","singularName":"cog","namespaced":true,"kind":"Cog","verbs":["delete","deletecollection","get","list","patch","create","update","watch"],"storageVersionHash":"jueby5SAF9E="}]}
  - run: kubectl get Spring.example.com gone-with-kind-too --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: kubectl get Gear.example.com goes-at-newer-version --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "example.com/v1",
          "kind": "Gear",
          "metadata": {
              "creationTimestamp": "<time-step-7>",
              "generation": 1,
              "managedFields": [
                  {
                      "apiVersion": "example.com/v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:spec": {
                              ".": {},
                              "f:teeth": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-7>"
                  }
              ],
              "name": "goes-at-newer-version",
              "namespace": "shop",
              "resourceVersion": "<resource-version-8>",
              "uid": "<uid-8>"
          },
          "spec": {
              "teeth": 8
          }
      }
  - run: kubectl get Lever.example.org gone-with-group --namespace=shop --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      error: the server doesn't have a resource type "Lever"
  - run: kubectl get --raw=/apis/example.org
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (NotFound): the server could not find the requested resource
  - run: kubectl get ConfigMap goes-with-finalizer --namespace=retired --ignore-not-found --show-managed-fields --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-5>",
              "finalizers": [
                  "example.com/hold"
              ],
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {}
                          },
                          "f:metadata": {
                              "f:finalizers": {
                                  "v:\"example.com/hold\"": {}
                              }
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-5>"
                  }
              ],
              "name": "goes-with-finalizer",
              "namespace": "retired",
              "resourceVersion": "<resource-version-9>",
              "uid": "<uid-9>"
          }
      }
  - run: kubectl get configmaps --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind-too\"}\n{\"apiVersion\":\"example.com/v1beta1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"goes-at-newer-version\"}\n{\"apiVersion\":\"example.org/v1\",\"kind\":\"Lever\",\"namespace\":\"shop\",\"name\":\"gone-with-group\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"retired\",\"name\":\"goes-with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"default\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"kube-public\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"retired\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "platform.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-9d23854f0df27483",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.lived-in.second <tmp>/MERGED-2/example.com.v1.Gear.lived-in.second
      --- <tmp>/LIVE-1/example.com.v1.Gear.lived-in.second
      +++ <tmp>/MERGED-2/example.com.v1.Gear.lived-in.second
      @@ -0,0 +1,8 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  generation: 1
      +  name: second
      +  namespace: lived-in
      +  uid: <uid-10>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.kept-perhaps-in-any-namespace <tmp>/MERGED-2/v1.ConfigMap.default.kept-perhaps-in-any-namespace
      --- <tmp>/LIVE-1/v1.ConfigMap.default.kept-perhaps-in-any-namespace
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.kept-perhaps-in-any-namespace
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: kept-perhaps-in-any-namespace
      +  namespace: default
      +  uid: <uid-11>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-9d23854f0df27483 <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-9d23854f0df27483
      --- <tmp>/LIVE-1/v1.ConfigMap.default.sluiceway-9d23854f0df27483
      +++ <tmp>/MERGED-2/v1.ConfigMap.default.sluiceway-9d23854f0df27483
      @@ -1,25 +1,26 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"cogs.example.com"}
           {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","name":"gears.example.com"}
      -    {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind"}
      -    {"apiVersion":"example.com/v1","kind":"Spring","namespace":"shop","name":"gone-with-kind-too"}
      +    {"apiVersion":"example.com/v1","kind":"Gear","namespace":"lived-in","name":"second"}
           {"apiVersion":"example.com/v1beta1","kind":"Gear","namespace":"shop","name":"goes-at-newer-version"}
      -    {"apiVersion":"example.org/v1","kind":"Lever","namespace":"shop","name":"gone-with-group"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"kept-perhaps-in-any-namespace"}
      +    {"apiVersion":"v1","kind":"ConfigMap","namespace":"lived-in","name":"first"}
           {"apiVersion":"v1","kind":"ConfigMap","namespace":"retired","name":"goes-with-finalizer"}
           {"apiVersion":"v1","kind":"Namespace","name":"default"}
           {"apiVersion":"v1","kind":"Namespace","name":"kube-public"}
           {"apiVersion":"v1","kind":"Namespace","name":"lived-in"}
           {"apiVersion":"v1","kind":"Namespace","name":"retired"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 112c2111793f9eb2
           sluiceway.dev/stack: platform.yaml
         creationTimestamp: "<time-step-5>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-9d23854f0df27483
         namespace: default
         resourceVersion: "<resource-version-1>"
         uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.lived-in.first <tmp>/MERGED-2/v1.ConfigMap.lived-in.first
      --- <tmp>/LIVE-1/v1.ConfigMap.lived-in.first
      +++ <tmp>/MERGED-2/v1.ConfigMap.lived-in.first
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: first
      +  namespace: lived-in
      +  uid: <uid-12>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"cogs.example.com\"}\n{\"apiVersion\":\"apiextensions.k8s.io/v1\",\"kind\":\"CustomResourceDefinition\",\"name\":\"gears.example.com\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Spring\",\"namespace\":\"shop\",\"name\":\"gone-with-kind-too\"}\n{\"apiVersion\":\"example.com/v1beta1\",\"kind\":\"Gear\",\"namespace\":\"shop\",\"name\":\"goes-at-newer-version\"}\n{\"apiVersion\":\"example.org/v1\",\"kind\":\"Lever\",\"namespace\":\"shop\",\"name\":\"gone-with-group\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"retired\",\"name\":\"goes-with-finalizer\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"default\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"kube-public\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"lived-in\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"retired\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "platform.yaml"
                      },
                      "creationTimestamp": "<time-step-5>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "sluiceway-9d23854f0df27483",
                      "namespace": "default",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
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
                      "creationTimestamp": "<time-step-5>",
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
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "lived-in",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-13>"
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
  - run: kubectl get configmap sluiceway-4a08726220629690 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-in-part\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-changed-after-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-in-broken-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-left-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-prune-enabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-release-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-as-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-cluster\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-with-more\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-to-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-list-of-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-never-applied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-perhaps-in-any-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-prune-disabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-release-unreadable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-stated-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-without-fields\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-4a08726220629690\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays-namespace-written\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "main.yaml"
              },
              "creationTimestamp": "<time-step-7>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-4a08726220629690",
              "namespace": "shop",
              "resourceVersion": "<resource-version-11>",
              "uid": "<uid-14>"
          }
      }
  - run: kubectl get configmap sluiceway-8739bb9b34031142 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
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
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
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
                          }
                      ],
                      "name": "adopted",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-15>"
                  },
                  "spec": {
                      "progressDeadlineSeconds": 600,
                      "replicas": 0,
                      "revisionHistoryLimit": 10,
                      "selector": {
                          "matchLabels": {
                              "app": "adopted"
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
                                  "app": "adopted"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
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
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "Deployment has minimum availability.",
                              "reason": "MinimumReplicasAvailable",
                              "status": "True",
                              "type": "Available"
                          },
                          {
                              "lastTransitionTime": "<time-step-7>",
                              "lastUpdateTime": "<time-step-7>",
                              "message": "ReplicaSet \"adopted\" has successfully progressed.",
                              "reason": "NewReplicaSetAvailable",
                              "status": "True",
                              "type": "Progressing"
                          }
                      ],
                      "observedGeneration": 1
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "goes-applied-by-helm",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "later",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-applied-in-part",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "former",
                              "operation": "Apply",
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-changed-after-former-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-in-broken-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-left-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/prune": "enabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-prune-enabled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "uninstalled",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-release-gone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "former",
                              "operation": "Apply",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "goes-same-as-former-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-same-name-in-other-cluster",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-same-name-in-other-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-26>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "later",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-applied-too",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-27>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "later",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "kept-applied-with-more",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-28>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-former-name",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-29>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-nameless-repo",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-27>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-other-repo",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-28>",
                      "uid": "<uid-31>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-renamed-repo",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-32>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-retired-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-33>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-by-unknown-stack",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-34>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "later",
                              "operation": "Apply",
                              "time": "<time-step-9>"
                          }
                      ],
                      "name": "kept-handed-to-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-35>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-in-list-of-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-33>",
                      "uid": "<uid-36>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-in-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-34>",
                      "uid": "<uid-37>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-left-both",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-35>",
                      "uid": "<uid-38>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-moved",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-36>",
                      "uid": "<uid-39>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "former",
                              "operation": "Apply",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "kept-never-applied",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-37>",
                      "uid": "<uid-40>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-perhaps-in-any-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-38>",
                      "uid": "<uid-41>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/prune": "disabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-prune-disabled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-39>",
                      "uid": "<uid-42>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "damaged",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-release-unreadable",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-40>",
                      "uid": "<uid-43>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-stated-elsewhere",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-41>",
                      "uid": "<uid-44>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-12>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "kept-terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-42>",
                      "uid": "<uid-45>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "name": "kept-without-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-43>",
                      "uid": "<uid-46>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-in-part\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-changed-after-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-in-broken-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-left-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-prune-enabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-release-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-as-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-cluster\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-with-more\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-to-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-list-of-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-never-applied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-perhaps-in-any-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-prune-disabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-release-unreadable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-stated-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-without-fields\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-4a08726220629690\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays-namespace-written\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "stays-namespace-written",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-47>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Namespace",
                  "metadata": {
                      "creationTimestamp": "<time-step-0>",
                      "labels": {
                          "kubernetes.io/metadata.name": "shop"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:kubernetes.io/metadata.name": {}
                                      }
                                  }
                              },
                              "manager": "unknown",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "shop",
                      "resourceVersion": "<resource-version-45>",
                      "uid": "<uid-48>"
                  },
                  "spec": {
                      "finalizers": [
                          "kubernetes"
                      ]
                  },
                  "status": {
                      "phase": "Active"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --raw=/apis/example.com/v1
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2d5404feec130ccc",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-49>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-3b0dff4c80ed0388",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-50>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-in-part\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-changed-after-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-in-broken-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-left-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-prune-enabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-release-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-as-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-cluster\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-with-more\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-to-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-list-of-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-never-applied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-perhaps-in-any-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-prune-disabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-release-unreadable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-stated-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-without-fields\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-4a08726220629690\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays-namespace-written\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "billing"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-509058a7a9e0e210",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-51>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "retired"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-71d6f47d442d1574",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-52>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-92f5a658b8348b6b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-53>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e88f3060ee728680",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-54>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-f2aa35b2b7badf75",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-55>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "goes-in-broken-inventory\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "broken"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-fcadc71017d27ab1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-56>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=shelf,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "release": "SDRzSUFBQUFBQUFDQTNYTnNRb0NNUXlBNFZjSm5TK0RhMVpYWFYyTVErQlNDWGROeTdXNGxMNzdpWUtnNEFQODM5OURFcmVvdFFXQ2dJanNVdXlpVzdYc0JJOEQrMkkrRXh5elI3dWZwYkFuYlRKTEU0THVrcFJnMGRMUUhEZGRWYW9POWhmMERrOVdHN3MxVFpYZzJyLzFDWDcwQ2Y3cTZ4UENIRCtYY1dNUFl3ZnQvOVExd1FBQUFBPT0="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "name": "shelf",
                          "owner": "helm",
                          "status": "deployed"
                      },
                      "name": "sh.helm.release.v1.shelf.v1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-54>",
                      "uid": "<uid-57>"
                  },
                  "type": "Opaque"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=uninstalled,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=damaged,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "release": "Ym05MElHZDZhWEE9"
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "name": "damaged",
                          "owner": "helm",
                          "status": "deployed"
                      },
                      "name": "sh.helm.release.v1.damaged.v1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-55>",
                      "uid": "<uid-58>"
                  },
                  "type": "Opaque"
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
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-4a08726220629690 <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-4a08726220629690
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.sluiceway-4a08726220629690
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.sluiceway-4a08726220629690
      @@ -1,53 +1,52 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"apps/v1","kind":"Deployment","name":"adopted"}
           {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"adopted"}
      -    {"apiVersion":"example.com/v1","kind":"Gear","name":"already-gone"}
      -    {"apiVersion":"v1","kind":"ConfigMap","name":"already-gone"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-by-helm"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-applied-in-part"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-changed-after-former-manager"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-in-broken-inventory"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-left-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-prune-enabled"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-release-gone"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-as-former-manager"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-cluster"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"goes-same-name-in-other-namespace"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-too"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-applied-with-more"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-former-name"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-nameless-repo"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-other-repo"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-renamed-repo"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-retired-stack"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-by-unknown-stack"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-handed-to-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-list-of-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-in-release"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-left-both"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-moved"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-never-applied"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-perhaps-in-any-namespace"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-prune-disabled"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-release-unreadable"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-stated-elsewhere"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-terminating"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"kept-without-fields"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"sluiceway-4a08726220629690"}
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      -    {"apiVersion":"v1","kind":"ConfigMap","name":"stays-namespace-written"}
      +    {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"stays-namespace-written"}
           {"apiVersion":"v1","kind":"Namespace","name":"shop"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 59ca7742f8ba8c10
           sluiceway.dev/stack: main.yaml
         creationTimestamp: "<time-step-7>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-4a08726220629690
         namespace: shop
         resourceVersion: "<resource-version-11>"
         uid: <uid-14>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-56>",
                      "uid": "<uid-59>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "stays-namespace-written",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-44>",
                      "uid": "<uid-47>"
                  }
              },
              {
                  "apiVersion": "apps/v1",
                  "kind": "ReplicaSet",
                  "metadata": {
                      "annotations": {
                          "deployment.kubernetes.io/revision": "1"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "generation": 1,
                      "labels": {
                          "app": "adopted"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:labels": {
                                          "f:app": {}
                                      }
                                  },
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
                                                  "k:{\"name\":\"main\"}": {
                                                      ".": {},
                                                      "f:image": {},
                                                      "f:name": {}
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:deployment.kubernetes.io/revision": {}
                                      },
                                      "f:ownerReferences": {
                                          ".": {},
                                          "k:{\"uid\":\"<uid-15>\"}": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "apps/v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:status": {
                                      "f:observedGeneration": {}
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "subresource": "status",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "adopted",
                      "namespace": "shop",
                      "ownerReferences": [
                          {
                              "apiVersion": "apps/v1",
                              "blockOwnerDeletion": true,
                              "controller": true,
                              "kind": "Deployment",
                              "name": "adopted",
                              "uid": "<uid-15>"
                          }
                      ],
                      "resourceVersion": "<resource-version-57>",
                      "uid": "<uid-60>"
                  },
                  "spec": {
                      "replicas": 0,
                      "selector": {
                          "matchLabels": {
                              "app": "adopted"
                          }
                      },
                      "template": {
                          "metadata": {
                              "labels": {
                                  "app": "adopted"
                              }
                          },
                          "spec": {
                              "containers": [
                                  {
                                      "image": "busybox",
                                      "imagePullPolicy": "Always",
                                      "name": "main",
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
                  "status": {
                      "observedGeneration": 1,
                      "replicas": 0
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gear\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"already-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-in-part\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-changed-after-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-in-broken-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-left-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-prune-enabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-release-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-as-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-cluster\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-with-more\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-to-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-list-of-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-never-applied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-perhaps-in-any-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-prune-disabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-release-unreadable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-stated-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-without-fields\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-4a08726220629690\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays-namespace-written\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-14>"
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
                      "resourceVersion": "<resource-version-58>",
                      "uid": "<uid-61>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/stays serverside-applied
      configmap/stays-namespace-written serverside-applied
      replicaset.apps/adopted serverside-applied
      configmap/sluiceway-4a08726220629690 serverside-applied
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-16>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Apply",
                              "time": "<time-step-11>"
                          }
                      ],
                      "name": "goes-applied-by-helm",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-17>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "later",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-applied-in-part",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-18>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "former",
                              "operation": "Apply",
                              "time": "<time-step-3>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-changed-after-former-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-19>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-in-broken-inventory",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-20>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "shelf",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-left-release",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-21>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/prune": "enabled"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/prune": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-prune-enabled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-22>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "meta.helm.sh/release-name": "uninstalled",
                          "meta.helm.sh/release-namespace": "shop"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:meta.helm.sh/release-name": {},
                                          "f:meta.helm.sh/release-namespace": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-release-gone",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-23>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-3>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "former",
                              "operation": "Apply",
                              "time": "<time-step-3>"
                          }
                      ],
                      "name": "goes-same-as-former-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-24>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-same-name-in-other-cluster",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-7>"
                          }
                      ],
                      "name": "goes-same-name-in-other-namespace",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-26>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=shelf,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get secrets --namespace=shop '--selector=owner=helm,name=uninstalled,status notin (superseded,uninstalled)' --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-2d5404feec130ccc",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-46>",
                      "uid": "<uid-49>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-3b0dff4c80ed0388",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-47>",
                      "uid": "<uid-50>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"name\":\"adopted\"}\n{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"name\":\"adopted\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-by-helm\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-applied-in-part\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-changed-after-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-in-broken-inventory\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-left-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-prune-enabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-release-gone\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-as-former-manager\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-cluster\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"goes-same-name-in-other-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-too\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-applied-with-more\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-renamed-repo\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-unknown-stack\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-handed-to-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-list-of-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-in-release\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-never-applied\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-perhaps-in-any-namespace\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-prune-disabled\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-release-unreadable\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-stated-elsewhere\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-terminating\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-without-fields\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"sluiceway-4a08726220629690\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"namespace\":\"shop\",\"name\":\"stays-namespace-written\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"name\":\"shop\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/leaving": "59ca7742f8ba8c10",
                          "sluiceway.dev/stack": "main.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-4a08726220629690",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-59>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-other-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "billing"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-509058a7a9e0e210",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-48>",
                      "uid": "<uid-51>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-retired-stack\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "retired"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-71d6f47d442d1574",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-49>",
                      "uid": "<uid-52>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-left-both\"}\n{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-moved\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-92f5a658b8348b6b",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-50>",
                      "uid": "<uid-53>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-former-name\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-e88f3060ee728680",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-51>",
                      "uid": "<uid-54>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"kept-by-nameless-repo\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "extra.yaml"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-f2aa35b2b7badf75",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-52>",
                      "uid": "<uid-55>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "goes-in-broken-inventory\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "broken"
                      },
                      "creationTimestamp": "<time-step-7>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-fcadc71017d27ab1",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-53>",
                      "uid": "<uid-56>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl delete --namespace=shop --ignore-not-found -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap "goes" deleted from shop namespace
      configmap "goes-applied-by-helm" deleted from shop namespace
      configmap "goes-applied-in-part" deleted from shop namespace
      configmap "goes-changed-after-former-manager" deleted from shop namespace
      configmap "goes-in-broken-inventory" deleted from shop namespace
      configmap "goes-left-release" deleted from shop namespace
      configmap "goes-prune-enabled" deleted from shop namespace
      configmap "goes-release-gone" deleted from shop namespace
      configmap "goes-same-as-former-manager" deleted from shop namespace
      configmap "goes-same-name-in-other-cluster" deleted from shop namespace
      configmap "goes-same-name-in-other-namespace" deleted from shop namespace
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
