format: 2
scenario: configuration
description: What `sluiceway check` says about the options and the files of kubectl stacks. Each line of sluiceway.yaml is a case.
repository: octo-org/shop
cluster: none
versions: {kubectl: v1.37.1}
digest: sha256:6729ccd4f1233033c7d45129ababa59f797497801dc04ed3545c909693533244
scenario_digest: sha256:365a1db9636f2d5dcbd73f6ba662debc
steps:
- check: wrong-options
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
    nested-too/a/kustomization.yml: |
      {}
    nested-too/z/kustomization.yaml: |
      {}
    nested/a/deeper/Kustomization: |
      {}
    nested/b/kustomization.yaml: |
      {}
    nested/map.yaml: |
      {}
    no-manifest/directory.yaml/notes.txt: |
      Nothing.
    no-manifest/notes.txt: |
      Nothing.
    sluiceway.yaml: |
      stacks:
        - {name: too-few, path: app, tool: kubectl, options: {concurrency: 0}}
        - {name: too-many, path: app, tool: kubectl, options: {concurrency: 65}}
        - name: ignores
          path: app
          tool: kubectl
          options:
            ignoreDifferences:
              - {kind: Pod, paths: ["spec.a\tb"]}
              - {kind: Pod, paths: ["/spec/containers/0/env/*/1a/a~1b~0c"]}
              - {kind: Pod, paths: ["spec.**"]}
              - {kind: Pod, paths: [metadata.labels.example.com/team]}
              - {kind: Pod, paths: [spec.0]}
              - {kind: Pod, paths: [apiVersion]}
              - {kind: Pod, paths: [kind]}
              - {kind: Pod, paths: [metadata.name]}
              - {kind: Pod, paths: [metadata.namespace]}
              - {kind: Pod, paths: [metadata.uid]}
              - {kind: Pod, paths: []}
              - {kind: Pod, paths: [spec], jsonPointers: [/spec]}
              - {kind: Pod, paths: [spec], jqPathExpressions: [.spec], managedFieldsManagers: [helm]}
              - {kind: ConfigMap, paths: [data.fine, data.app.properties]}
              - {kind: Secret, paths: [data.tls.key]}
              - {kind: Secret, paths: 1}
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
  commands: []
- check: wrong-paths
  files:
    sluiceway.yaml: |
      stacks:
        - {path: tools, tool: kubectl, options: {recursive: true}}
        - {path: ., tool: kubectl, options: {recursive: true}}
        - {name: only-its-config, path: ., tool: kubectl}
        - {path: nested, tool: kubectl, options: {recursive: true}}
        - {path: nested-too, tool: kubectl, options: {recursive: true}}
        - {path: no-manifest, tool: kubectl}
        - {name: recursive, path: no-manifest, tool: kubectl, options: {recursive: true}}
        - {path: tools/kustomization.yaml, tool: kubectl}
        - {path: missing.yaml, tool: kubectl}
        - {path: app/web.yaml, tool: kubectl, options: {recursive: true}}
        - {path: app, tool: kubectl, set: {1ST: a, TAG: b, "A}B": c}}
  commands: []
- check: warnings
  files:
    allowed-by-common-annotations/kustomization.yaml: |
      commonAnnotations: {sluiceway.dev/allow-ciphertext: "true"}
      secretGenerator: [{name: a, literals: ["a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"]}]
    allowed-by-generator-options/kustomization.yaml: |
      generatorOptions: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      secretGenerator: [{name: a, literals: ["a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"]}]
    component/a.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    component/kustomization.yaml: |
      secretGenerator: [{name: a, envs: [a.env]}]
    encrypted-kustomization/kustomization.yaml: |
      resources: [../plain/pasted.yaml]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    metadata-alone/kustomization.yaml: |
      sops:
        lastmodified: "2020-01-01T00:00:00Z"
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/json-patch.yaml: |
      [a list, and not an object]
      ---
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/kustomization.yaml: |
      resources: ['', 1, ., ../no-manifest, resource.yaml]
      bases: [../allowed-by-common-annotations, ../allowed-by-generator-options, ../encrypted-kustomization, ../metadata-alone]
      components: [../component]
      patches: [{path: only-a-value.yaml}, {path: unreadable.yaml}, {path: meant.yaml}, {path: patch.yaml}]
      patchesStrategicMerge: [merge-patch.yaml]
      patchesJson6902: [{path: json-patch.yaml}]
      configMapGenerator:
        - {name: one-env-file, env: old.env}
        - {name: same-file-twice, files: [a=key=twice.env, twice.env, only-a-value.yaml]}
        - {name: literal, literals: [a=b, "b=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"]}
    overlay/meant.yaml: |
      ---
      kind: List
      items:
        - {kind: Secret, metadata: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}, a: "ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/merge-patch.yaml: |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/old.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/only-a-value.yaml: |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/patch.yaml: |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/resource.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: pasted}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/twice.env: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    overlay/unreadable.yaml: |
      a: [
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    plain/below/unparsable-and-incomplete.yaml: |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    plain/decryptable.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: decryptable}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        lastmodified: "2020-01-01T00:00:00Z"
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    plain/pasted.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: pasted}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    plain/unparsable-and-pasted.yaml: |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
    sluiceway.yaml: |
      stacks:
        - {path: plain, tool: kubectl}
        - {name: recursive, path: plain, tool: kubectl, options: {recursive: true}}
        - {path: overlay, tool: kubectl}
        - {name: no-prune, path: gone, tool: kubectl, destroy: true}
        - {name: not-searched, path: plain, tool: kubectl, destroy: true, options: {prune: true}}
        - {name: files-not-checked, path: no-manifest, tool: kubectl, destroy: true, options: {prune: true}}
        # These are valid.
        - {path: missing.yaml, tool: kubectl, options: {allowEmpty: true, concurrency: 1}}
        - {path: no-manifest, tool: kubectl, options: {allowEmpty: true, concurrency: 64}}
        - {path: nested, tool: kubectl, options: {ignoreDifferences: [{kind: Gear, paths: [data.a.b, 'spec["0"]', "spec[0]", "0.a"]}]}}
  commands: []
