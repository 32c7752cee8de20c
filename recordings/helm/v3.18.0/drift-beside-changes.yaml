format: 2
scenario: drift-beside-changes
description: Objects were changed by hand, by a former deployer or by an earlier helm, and the chart changes some of them too. Each is named after its case. The drift check tells the code's changes from the others, also where the plugin can't.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:c1e327973afbf02460853c5b55ccb041a56fd990cc4b870202263e808d37309a
scenario_digest: sha256:b0faa86d4076813eaa84058cf8177a70
steps:
- drift: drift
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      shared:
        - &workload
          replicas: 0
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
      cases:
        # The code is as it was.
        - {kind: Service, name: selector-gains-a-key, spec: {clusterIP: None, selector: {app: web}}}
        - {kind: Service, name: becomes-node-port, spec: {type: ClusterIP, ports: [{port: 80}]}}
        - kind: Service
          name: two-ports-of-one-number
          spec: {clusterIP: None, ports: [{name: tcp, port: 53, targetPort: 53}, {name: udp, port: 53, protocol: UDP, targetPort: 53}]}
        - {kind: Deployment, name: becomes-recreate, spec: {<<: *workload, strategy: {type: RollingUpdate}}}
        - {name: null-map-is-filled, data: null}
        - {name: null-beside-a-changed-key, data: {a: null, b: one}, metadata: {labels: {x: null}}}
        - {name: only-a-null, data: {a: null}, metadata: {labels: {tier: web}}}
        - {name: overwritten-by-former-deployer, data: {a: one}}
        - {name: states-the-label-of-helm, metadata: {labels: {app.kubernetes.io/managed-by: Other}}}
        - {name: without-managed-fields, data: {a: one, b: null}}
        - {name: ignored-and-changed, data: {a: one, ignored: one}}
        - {name: plain-and-hook, data: {a: one}}
        - {name: plain-and-hook, hook: pre-delete, data: {a: one}}
        - {kind: Secret, name: empty-value-is-filled, stringData: {a: ""}}
        - {kind: Secret, name: without-data, metadata: {labels: {tier: web}}}
        - {kind: Widget, name: field-removed, spec: {a: one, b: one}}
        - {kind: Widget, name: set-by-a-failed-revision, spec: {a: one, b: null}}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: "of:the-cluster", metadata: {labels: {tier: web}}}
        - apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          name: gadgets.example.com
          metadata: {labels: {tier: web}}
          spec:
            group: example.com
            scope: Cluster
            names: {kind: Gadget, plural: gadgets}
            versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
        # The code changes these.
        - {only: install, name: shared-with-former-deployer, data: {a: one}}
        - {only: upgrade, name: shared-with-former-deployer, data: {a: two, added: two}}
        - {only: install, name: drops-a-removed-key, data: {a: one, b: one}}
        - {only: upgrade, name: drops-a-removed-key, data: {a: one}}
        - {only: install, name: nulls-its-own-key, data: {a: one}}
        - {only: upgrade, name: nulls-its-own-key, data: {a: null}}
        - {only: install, name: drops-a-map-with-ignored-key, data: {a: one}}
        - {only: upgrade, name: drops-a-map-with-ignored-key}
        - {only: install, name: gains-a-map-with-ignored-key}
        - {only: upgrade, name: gains-a-map-with-ignored-key, data: {a: one}}
        - {only: install, name: changes-only-the-ignored-key, data: {a: one, ignored: one}}
        - {only: upgrade, name: changes-only-the-ignored-key, data: {a: one, ignored: three}, metadata: {annotations: {}}}
        - {only: install, name: changes-beside-the-ignored-key, data: {a: one, b: one, ignored: one}}
        - {only: upgrade, name: changes-beside-the-ignored-key, data: {a: three, b: one, ignored: three}}
        - {only: install, name: odd-keys, data: {"404": one, "007": one, a.b: one, "500": one, c.d: one}}
        - {only: upgrade, name: odd-keys, data: {"404": three, "007": three, a.b: three, "500": one, c.d: one}}
        - {only: install, kind: Widget, name: odd-keys, spec: {a.b: {c: one}, a: {b: {c: one}}, "": {c: one}, "0": {c: one}, "x[1]": {c: one}, list: [{c: one}, {c: one}]}}
        - {only: upgrade, kind: Widget, name: odd-keys, spec: {a.b: {c: two}, a: {b: {c: one}}, "": {c: two}, "0": {c: two}, "x[1]": {c: two}, list: [{c: one}, {c: two}]}}
        - {only: install, kind: Widget, name: list-of-lists, spec: {rows: [[one]]}}
        - {only: upgrade, kind: Widget, name: list-of-lists, spec: {rows: [[two]]}}
        - {only: install, kind: Widget, name: nulls-a-shared-map, spec: {stated: {a: one}, env: [{name: A}]}}
        - {only: upgrade, kind: Widget, name: nulls-a-shared-map, spec: {stated: null, unstated: null, env: [{name: A}, {name: A}]}}
        - {only: install, kind: Widget, apiVersion: example.com/v1beta1, name: moves-to-another-version, spec: {a: one}}
        - {only: upgrade, kind: Widget, name: moves-to-another-version, spec: {a: one}}
        - {only: install, apiVersion: example.com/v1, kind: Gadget, name: without-a-namespace, spec: {a: one, b: one}}
        - {only: upgrade, apiVersion: example.com/v1, kind: Gadget, name: without-a-namespace, spec: {a: three, b: one}}
        - {only: install, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: gains-a-namespace}
        - {only: upgrade, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, name: gains-a-namespace, metadata: {namespace: default}}
        - {only: install, kind: Secret, name: changes-its-data, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: web}}}
        - {only: upgrade, kind: Secret, name: changes-its-data, stringData: {a: CANARY-credentials-b}, metadata: {labels: {tier: web}}}
        - {only: install, kind: Secret, name: changes-its-label, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: web}}}
        - {only: upgrade, kind: Secret, name: changes-its-label, stringData: {a: CANARY-credentials-a}, metadata: {labels: {tier: shop}}}
        - {only: install, kind: Secret, name: nulls-shared-data, data: {a: b25l}}
        - {only: upgrade, kind: Secret, name: nulls-shared-data, data: null}
        - {only: install, kind: Deployment, name: drops-scaled-replicas, spec: *workload}
        - {only: upgrade, kind: Deployment, name: drops-scaled-replicas, spec: &unscaled {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
        - {only: install, kind: Deployment, name: loses-and-gains-variables, spec: {<<: *workload, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: A}, {name: B}, {name: C}]}]}}}}
        - {only: upgrade, kind: Deployment, name: loses-and-gains-variables, spec: {<<: *workload, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", env: [{name: D}, {name: A}, {name: B}, {name: C}]}]}}}}
        - {only: install, apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, name: two-ports-of-one-number, spec: {podSelector: {}, ingress: [{ports: [{port: 53}]}]}}
        - {only: upgrade, apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, name: two-ports-of-one-number, spec: {podSelector: {}, ingress: [{ports: [{port: 53}, {port: 53, protocol: UDP}]}]}}
        - {only: install, name: old-name, metadata: {annotations: {helm-diff/base-name: renamed}}}
        - {only: upgrade, name: new-name, metadata: {annotations: {helm-diff/base-name: renamed}}}
        - {only: install, name: becomes-a-hook, data: {a: one}}
        - {only: upgrade, name: becomes-a-hook, hook: post-upgrade, data: {a: one}}
        - {only: install, name: annotated-becomes-a-hook, metadata: {annotations: {a: one}}}
        - {only: upgrade, name: annotated-becomes-a-hook, hook: pre-upgrade, metadata: {annotations: {a: one}}}
        - {only: install, name: was-a-hook, hook: pre-install, deletePolicy: hook-succeeded}
        - {only: upgrade, name: was-a-hook}
        - {only: install, name: dropped}
        - {only: upgrade, name: added}
        # The release takes these over.
        - {only: upgrade, name: kept-with-ignored-key, data: {a: one}}
        - {only: upgrade, kind: Deployment, name: kept-with-replicas, spec: *unscaled}
        - {only: upgrade, name: patched-by-helm, data: {a: two}}
        - {only: upgrade, name: of-former-deployer, data: {a: one}}
    cases/templates/_object.tpl: |
      {{- define "object" }}
      {{- $metadata := set (.metadata | default dict) "name" .name }}
      {{- range $key, $annotation := dict "hook" "helm.sh/hook" "deletePolicy" "helm.sh/hook-delete-policy" }}
      {{- with get $ $key }}{{ $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $annotation .) }}{{ end }}
      {{- end }}
      {{- $kind := .kind | default "ConfigMap" }}
      {{- $versions := dict "DaemonSet" "apps/v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "Job" "batch/v1" "Widget" "example.com/v1" }}
      {{- $object := set (omit . "name" "hook" "deletePolicy" "only") "metadata" $metadata }}
      {{- toYaml (set (set $object "kind" $kind) "apiVersion" (.apiVersion | default (get $versions $kind) | default "v1")) }}
      {{- end }}
    cases/templates/history.yaml: |
      {{- if eq .Release.Name "history" }}
      {{- range $release, $revisions := .Files.Get "revisions.yaml" | fromYaml }}
      {{- range $number, $revision := $revisions }}
      {{- $manifest := .manifest | default "" }}
      {{- $hooks := list }}
      {{- range .objects }}
      {{- if .hook }}
      {{- $hooks = append $hooks (dict "name" .name "events" (splitList "," .hook) "manifest" (include "object" .)) }}
      {{- else }}
      {{- $manifest = print $manifest "---\n" (include "object" .) "\n" }}
      {{- end }}
      {{- end }}
      {{- $status := .status | default "deployed" }}
      {{- $stored := dict "name" $release "namespace" $.Release.Namespace "version" (atoi $number) "manifest" $manifest "hooks" $hooks
        "info" (dict "status" $status "last_deployed" "2020-01-01T00:00:00Z") "config" .values "apply_method" (.method | default "ssa")
        "chart" (dict "metadata" (dict "apiVersion" "v2" "name" "cases" "version" "1.0.0")) }}
      ---
      apiVersion: v1
      kind: Secret
      type: helm.sh/release.v1
      metadata:
        name: sh.helm.release.v1.{{ $release }}.v{{ $number }}
        labels: {owner: helm, name: {{ $release }}, status: {{ $status }}, version: "{{ $number }}"}
      data:
        release: {{ ternary "damaged" (toJson $stored) (hasKey . "damaged") | b64enc | b64enc }}
      {{- end }}
      {{- end }}
      {{- end }}
    cases/templates/objects.yaml: |
      {{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
      {{- with $releases.Error }}{{ fail . }}{{ end }}
      {{- range get $releases .Release.Name | default list }}
      {{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
      ---
      {{ include "object" . }}
      {{- end }}
      {{- end }}
    sluiceway.yaml: |
      stacks:
      - path: cases
        tool: helm
        options:
          release: cases
          namespace: shop
          chart: ./
          ignoreDifferences:
          - kind: ConfigMap
            name: '*ignor*'
            paths:
            - data.ignored
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v3.18.0
  - run: "helm get all cases --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: two-ports-of-one-number
      spec:
        ingress:
        - ports:
          - port: 53
        podSelector: {}
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: empty-value-is-filled
      stringData:
        a: ""
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: web
        name: without-data
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: web
        name: changes-its-data
      stringData:
        a: CANARY-credentials-a
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: web
        name: changes-its-label
      stringData:
        a: CANARY-credentials-a
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: b25l
      kind: Secret
      metadata:
        name: nulls-shared-data
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data: null
      kind: ConfigMap
      metadata:
        name: null-map-is-filled
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: null
        b: one
      kind: ConfigMap
      metadata:
        labels:
          x: null
        name: null-beside-a-changed-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: null
      kind: ConfigMap
      metadata:
        labels:
          tier: web
        name: only-a-null
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: overwritten-by-former-deployer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/managed-by: Other
        name: states-the-label-of-helm
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        b: null
      kind: ConfigMap
      metadata:
        name: without-managed-fields
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        ignored: one
      kind: ConfigMap
      metadata:
        name: ignored-and-changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: plain-and-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: shared-with-former-deployer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        b: one
      kind: ConfigMap
      metadata:
        name: drops-a-removed-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: nulls-its-own-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: drops-a-map-with-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: gains-a-map-with-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        ignored: one
      kind: ConfigMap
      metadata:
        name: changes-only-the-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        b: one
        ignored: one
      kind: ConfigMap
      metadata:
        name: changes-beside-the-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        "007": one
        "404": one
        "500": one
        a.b: one
        c.d: one
      kind: ConfigMap
      metadata:
        name: odd-keys
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm-diff/base-name: renamed
        name: old-name
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: becomes-a-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          a: one
        name: annotated-becomes-a-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        labels:
          tier: web
        name: gadgets.example.com
      spec:
        group: example.com
        names:
          kind: Gadget
          plural: gadgets
        scope: Cluster
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          served: true
          storage: true
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        labels:
          tier: web
        name: of:the-cluster
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: gains-a-namespace
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: selector-gains-a-key
      spec:
        clusterIP: None
        selector:
          app: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: becomes-node-port
      spec:
        ports:
        - port: 80
        type: ClusterIP
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: two-ports-of-one-number
      spec:
        clusterIP: None
        ports:
        - name: tcp
          port: 53
          targetPort: 53
        - name: udp
          port: 53
          protocol: UDP
          targetPort: 53
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: becomes-recreate
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        strategy:
          type: RollingUpdate
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: drops-scaled-replicas
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: loses-and-gains-variables
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - env:
              - name: A
              - name: B
              - name: C
              image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata:
        name: without-a-namespace
      spec:
        a: one
        b: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: field-removed
      spec:
        a: one
        b: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: set-by-a-failed-revision
      spec:
        a: one
        b: null
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: odd-keys
      spec:
        "":
          c: one
        "0":
          c: one
        a:
          b:
            c: one
        a.b:
          c: one
        list:
        - c: one
        - c: one
        x[1]:
          c: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: list-of-lists
      spec:
        rows:
        - - one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: nulls-a-shared-map
      spec:
        env:
        - name: A
        stated:
          a: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1beta1
      kind: Widget
      metadata:
        name: moves-to-another-version
      spec:
        a: one

      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: plain-and-hook
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
          helm.sh/hook-delete-policy: hook-succeeded
        name: was-a-hook
  - run: helm template cases ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: two-ports-of-one-number
      spec:
        ingress:
        - ports:
          - port: 53
          - port: 53
            protocol: UDP
        podSelector: {}
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: empty-value-is-filled
      stringData:
        a: ""
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: web
        name: without-data
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: web
        name: changes-its-data
      stringData:
        a: CANARY-credentials-b
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          tier: shop
        name: changes-its-label
      stringData:
        a: CANARY-credentials-a
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data: null
      kind: Secret
      metadata:
        name: nulls-shared-data
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data: null
      kind: ConfigMap
      metadata:
        name: null-map-is-filled
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: null
        b: one
      kind: ConfigMap
      metadata:
        labels:
          x: null
        name: null-beside-a-changed-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: null
      kind: ConfigMap
      metadata:
        labels:
          tier: web
        name: only-a-null
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: overwritten-by-former-deployer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/managed-by: Other
        name: states-the-label-of-helm
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        b: null
      kind: ConfigMap
      metadata:
        name: without-managed-fields
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        ignored: one
      kind: ConfigMap
      metadata:
        name: ignored-and-changed
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: plain-and-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
        added: two
      kind: ConfigMap
      metadata:
        name: shared-with-former-deployer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: drops-a-removed-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: null
      kind: ConfigMap
      metadata:
        name: nulls-its-own-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: drops-a-map-with-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: gains-a-map-with-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
        ignored: three
      kind: ConfigMap
      metadata:
        annotations: {}
        name: changes-only-the-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: three
        b: one
        ignored: three
      kind: ConfigMap
      metadata:
        name: changes-beside-the-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        "007": three
        "404": three
        "500": one
        a.b: three
        c.d: one
      kind: ConfigMap
      metadata:
        name: odd-keys
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm-diff/base-name: renamed
        name: new-name
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: was-a-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: added
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: kept-with-ignored-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: two
      kind: ConfigMap
      metadata:
        name: patched-by-helm
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: of-former-deployer
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        labels:
          tier: web
        name: gadgets.example.com
      spec:
        group: example.com
        names:
          kind: Gadget
          plural: gadgets
        scope: Cluster
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          served: true
          storage: true
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        labels:
          tier: web
        name: of:the-cluster
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: gains-a-namespace
        namespace: default
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: selector-gains-a-key
      spec:
        clusterIP: None
        selector:
          app: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: becomes-node-port
      spec:
        ports:
        - port: 80
        type: ClusterIP
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: two-ports-of-one-number
      spec:
        clusterIP: None
        ports:
        - name: tcp
          port: 53
          targetPort: 53
        - name: udp
          port: 53
          protocol: UDP
          targetPort: 53
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: becomes-recreate
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        strategy:
          type: RollingUpdate
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: drops-scaled-replicas
      spec:
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: loses-and-gains-variables
      spec:
        replicas: 0
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - env:
              - name: D
              - name: A
              - name: B
              - name: C
              image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kept-with-replicas
      spec:
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - image: web:1
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata:
        name: without-a-namespace
      spec:
        a: three
        b: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: field-removed
      spec:
        a: one
        b: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: set-by-a-failed-revision
      spec:
        a: one
        b: null
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: odd-keys
      spec:
        "":
          c: two
        "0":
          c: two
        a:
          b:
            c: one
        a.b:
          c: two
        list:
        - c: one
        - c: two
        x[1]:
          c: two
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: list-of-lists
      spec:
        rows:
        - - two
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: nulls-a-shared-map
      spec:
        env:
        - name: A
        - name: A
        stated: null
        unstated: null
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: moves-to-another-version
      spec:
        a: one
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: plain-and-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: becomes-a-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          a: one
          helm.sh/hook: pre-upgrade
        name: annotated-becomes-a-hook
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["networking.k8s.io/v1","NetworkPolicy","shop","two-ports-of-one-number"],"object":{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"networking.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:ingress":{},"f:policyTypes":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"two-ports-of-one-number","namespace":"shop","uid":"<uid-1>"},"spec":{"ingress":[{"ports":[{"port":53,"protocol":"TCP"}]}],"podSelector":{},"policyTypes":["Ingress"]}}}
          {"name":["v1","Secret","shop","empty-value-is-filled"],"object":{"apiVersion":"v1","data":{"a":"b25l"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"empty-value-is-filled","namespace":"shop","uid":"<uid-2>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","without-data"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:tier":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"without-data","namespace":"shop","uid":"<uid-3>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","changes-its-data"],"object":{"apiVersion":"v1","data":{"a":"Q0FOQVJZLWNyZWRlbnRpYWxzLWE="},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:tier":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"changes-its-data","namespace":"shop","uid":"<uid-4>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","changes-its-label"],"object":{"apiVersion":"v1","data":{"a":"b25l"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"web"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:tier":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"changes-its-label","namespace":"shop","uid":"<uid-5>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","nulls-shared-data"],"object":{"apiVersion":"v1","data":{"a":"b25l","theirs":"b25l"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"nulls-shared-data","namespace":"shop","uid":"<uid-6>"},"type":"Opaque"}}
          {"name":["v1","ConfigMap","shop","null-map-is-filled"],"object":{"apiVersion":"v1","data":{"theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"null-map-is-filled","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","null-beside-a-changed-key"],"object":{"apiVersion":"v1","data":{"a":"","b":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","x":""},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:b":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:x":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"null-beside-a-changed-key","namespace":"shop","uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","only-a-null"],"object":{"apiVersion":"v1","data":{"a":""},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:tier":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"only-a-null","namespace":"shop","uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","overwritten-by-former-deployer"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-11>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"overwritten-by-former-deployer","namespace":"shop","uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","states-the-label-of-helm"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"states-the-label-of-helm","namespace":"shop","uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","without-managed-fields"],"object":{"apiVersion":"v1","data":{"a":"two","b":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[],"name":"without-managed-fields","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","ignored-and-changed"],"object":{"apiVersion":"v1","data":{"a":"two","ignored":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"ignored-and-changed","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","plain-and-hook"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"plain-and-hook","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","ConfigMap","shop","shared-with-former-deployer"],"object":{"apiVersion":"v1","data":{"a":"one","added":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:added":{}}},"manager":"kubectl","operation":"Apply","time":"<time-step-11>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"shared-with-former-deployer","namespace":"shop","uid":"<uid-15>"}}}
          {"name":["v1","ConfigMap","shop","drops-a-removed-key"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"editor","operation":"Update","time":"<time-step-7>"}],"name":"drops-a-removed-key","namespace":"shop","uid":"<uid-16>"}}}
          {"name":["v1","ConfigMap","shop","nulls-its-own-key"],"object":{"apiVersion":"v1","data":{"a":"one","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"nulls-its-own-key","namespace":"shop","uid":"<uid-17>"}}}
          {"name":["v1","ConfigMap","shop","drops-a-map-with-ignored-key"],"object":{"apiVersion":"v1","data":{"a":"one","ignored":"two","theirs":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{},"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"drops-a-map-with-ignored-key","namespace":"shop","uid":"<uid-18>"}}}
          {"name":["v1","ConfigMap","shop","gains-a-map-with-ignored-key"],"object":{"apiVersion":"v1","data":{"ignored":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"gains-a-map-with-ignored-key","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["v1","ConfigMap","shop","changes-only-the-ignored-key"],"object":{"apiVersion":"v1","data":{"a":"two","ignored":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ignored":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"changes-only-the-ignored-key","namespace":"shop","uid":"<uid-20>"}}}
          {"name":["v1","ConfigMap","shop","changes-beside-the-ignored-key"],"object":{"apiVersion":"v1","data":{"a":"two","b":"two","ignored":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{},"f:ignored":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"changes-beside-the-ignored-key","namespace":"shop","uid":"<uid-21>"}}}
          {"name":["v1","ConfigMap","shop","odd-keys"],"object":{"apiVersion":"v1","data":{"007":"one","404":"two","500":"two","a.b":"two","c.d":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:404":{},"f:500":{},"f:a.b":{},"f:c.d":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:007":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"odd-keys","namespace":"shop","uid":"<uid-22>"}}}
          {"name":["v1","ConfigMap","shop","new-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","was-a-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","added"],"object":{}}
          {"name":["v1","ConfigMap","shop","kept-with-ignored-key"],"object":{"apiVersion":"v1","data":{"a":"one","ignored":"one","shared":"one","stale":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:shared":{}}},"manager":"colleague","operation":"Apply"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:ignored":{},"f:shared":{},"f:stale":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"kept-with-ignored-key","namespace":"shop","uid":"<uid-23>"}}}
          {"name":["v1","ConfigMap","shop","patched-by-helm"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-13>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-13>"}],"name":"patched-by-helm","namespace":"shop","uid":"<uid-24>"}}}
          {"name":["v1","ConfigMap","shop","of-former-deployer"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-11>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"kubectl","operation":"Apply","time":"<time-step-11>"}],"name":"of-former-deployer","namespace":"shop","uid":"<uid-25>"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","gadgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"other"},"managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"},{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:tier":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"}],"name":"gadgets.example.com","uid":"<uid-26>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Gadget","listKind":"GadgetList","plural":"gadgets","singular":"gadget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}}
          {"name":["rbac.authorization.k8s.io/v1","ClusterRole","","of:the-cluster"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","tier":"other"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{"f:tier":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"of:the-cluster","uid":"<uid-27>"},"rules":null}}
          {"name":["rbac.authorization.k8s.io/v1","ClusterRole","","gains-a-namespace"],"object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"rbac.authorization.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"gains-a-namespace","uid":"<uid-28>"},"rules":null}}
          {"name":["v1","Service","shop","selector-gains-a-key"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:selector":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:sessionAffinity":{},"f:type":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"selector-gains-a-key","namespace":"shop","uid":"<uid-29>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","selector":{"app":"web","tier":"web"},"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","Service","shop","becomes-node-port"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:sessionAffinity":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"becomes-node-port","namespace":"shop","uid":"<uid-30>"},"spec":{"clusterIP":"<cluster-ip-1>","clusterIPs":["<cluster-ip-1>"],"externalTrafficPolicy":"Cluster","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"nodePort":40001,"port":80,"protocol":"TCP","targetPort":80}],"sessionAffinity":"None","type":"NodePort"}}}
          {"name":["v1","Service","shop","two-ports-of-one-number"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:ports":{"k:{\"port\":53,\"protocol\":\"UDP\"}":{".":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":53,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}},"k:{\"port\":53,\"protocol\":\"UDP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{}}},"f:sessionAffinity":{},"f:type":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"two-ports-of-one-number","namespace":"shop","uid":"<uid-31>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4","IPv6"],"ipFamilyPolicy":"RequireDualStack","ports":[{"name":"tcp","port":53,"protocol":"TCP","targetPort":53},{"name":"udp","port":53,"protocol":"UDP","targetPort":5353}],"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","becomes-recreate"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:strategy":{"f:type":{}}}},"manager":"editor","operation":"Update","time":"<time-step-7>"}],"name":"becomes-recreate","namespace":"shop","uid":"<uid-32>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"type":"Recreate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","drops-scaled-replicas"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{}}},"manager":"colleague","operation":"Apply"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"drops-scaled-replicas","namespace":"shop","uid":"<uid-33>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","loses-and-gains-variables"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"B\"}":{".":{},"f:name":{}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"loses-and-gains-variables","namespace":"shop","uid":"<uid-34>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"B"}],"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","kept-with-replicas"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-2>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:name":{}}}}}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"kept-with-replicas","namespace":"shop","uid":"<uid-35>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"app":"web"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"web:1","imagePullPolicy":"IfNotPresent","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["example.com/v1","Gadget","","without-a-namespace"],"object":{"apiVersion":"example.com/v1","kind":"Gadget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:a":{},"f:b":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"without-a-namespace","uid":"<uid-36>"},"spec":{"a":"two","b":"two"}}}
          {"name":["example.com/v1","Widget","shop","field-removed"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"field-removed","namespace":"shop","uid":"<uid-37>"},"spec":{"a":"one"}}}
          {"name":["example.com/v1","Widget","shop","set-by-a-failed-revision"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:a":{},"f:b":{}}},"manager":"helm","operation":"Update","time":"<time-step-14>"}],"name":"set-by-a-failed-revision","namespace":"shop","uid":"<uid-38>"},"spec":{"a":"two","b":"two"}}}
          {"name":["example.com/v1","Widget","shop","odd-keys"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:a":{".":{},"f:b":{".":{},"f:c":{}}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:":{".":{},"f:c":{}},"f:0":{".":{},"f:c":{}},"f:a":{".":{},"f:b":{}},"f:a.b":{".":{},"f:c":{}},"f:list":{},"f:x[1]":{".":{},"f:c":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"odd-keys","namespace":"shop","uid":"<uid-39>"},"spec":{"":{"c":"one"},"0":{"c":"one"},"a":{"b":{"c":"three"}},"a.b":{"c":"one"},"list":[{"c":"one"},{"c":"one"}],"x[1]":{"c":"one"}}}}
          {"name":["example.com/v1","Widget","shop","list-of-lists"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:rows":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"list-of-lists","namespace":"shop","uid":"<uid-40>"},"spec":{"rows":[["one"]]}}}
          {"name":["example.com/v1","Widget","shop","nulls-a-shared-map"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:stated":{".":{},"f:theirs":{}},"f:unstated":{".":{},"f:theirs":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{".":{},"f:env":{},"f:stated":{".":{},"f:a":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"nulls-a-shared-map","namespace":"shop","uid":"<uid-41>"},"spec":{"env":[{"name":"A"}],"stated":{"a":"one","theirs":"one"},"unstated":{"theirs":"one"}}}}
          {"name":["example.com/v1","Widget","shop","moves-to-another-version"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"example.com/v1beta1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"moves-to-another-version","namespace":"shop","uid":"<uid-42>"},"spec":{"a":"two"}}}
          {"name":["v1","ConfigMap","shop","becomes-a-hook"],"object":{"apiVersion":"v1","data":{"a":"two"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"becomes-a-hook","namespace":"shop","uid":"<uid-43>"}}}
          {"name":["v1","ConfigMap","shop","annotated-becomes-a-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"a":"one","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:a":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"annotated-becomes-a-hook","namespace":"shop","uid":"<uid-44>"}}}
          {"name":["v1","ConfigMap","shop","old-name"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm-diff/base-name":"renamed","meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:helm-diff/base-name":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"old-name","namespace":"shop","uid":"<uid-45>"}}}
          {"name":["v1","ConfigMap","shop","dropped"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"dropped","namespace":"shop","uid":"<uid-46>"}}}
          {"name":["example.com/v1beta1","Widget","shop","moves-to-another-version"],"object":{"apiVersion":"example.com/v1beta1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"cases","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-9>"},{"apiVersion":"example.com/v1beta1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"moves-to-another-version","namespace":"shop","uid":"<uid-42>"},"spec":{"a":"two"}}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-47>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true},{"name":"v1beta1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":false}]}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-48>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.cases.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"cases","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.cases.v1","namespace":"shop","uid":"<uid-49>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm diff version
    stdout: |
      3.15.11
  - run: helm diff upgrade cases ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "annotated-becomes-a-hook",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.annotations",
              "field": "helm.sh/hook",
              "change": "add",
              "newValue": "pre-upgrade"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "becomes-a-hook",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.annotations",
              "field": "helm.sh/hook",
              "change": "add",
              "newValue": "post-upgrade"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changes-beside-the-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "ignored",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "changes-its-data",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "-------- # (20 bytes)",
              "newValue": "++++++++ # (20 bytes)"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "changes-its-label",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "web",
              "newValue": "shop"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changes-only-the-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "ignored",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "drops-a-map-with-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "data",
              "change": "remove",
              "oldValue": {
                "a": "one"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "drops-a-removed-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "b",
              "change": "remove",
              "oldValue": "one"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "drops-scaled-replicas",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "replicas",
              "change": "remove",
              "oldValue": 0
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "gains-a-map-with-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "add",
              "newValue": "one"
            }
          ]
        },
        {
          "name": "shop, list-of-lists, Widget (example.com)",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": false,
            "newExists": false
          }
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "loses-and-gains-variables",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "A",
              "newValue": "D"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "name",
              "change": "replace",
              "oldValue": "C",
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "3",
              "change": "add",
              "newValue": {
                "name": "C"
              }
            }
          ]
        },
        {
          "apiVersion": "example.com/v1beta1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "moves-to-another-version",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "apiVersion",
              "change": "replace",
              "oldValue": "example.com/v1beta1",
              "newValue": "example.com/v1"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "nulls-a-shared-map",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "A"
              }
            },
            {
              "path": "spec",
              "field": "stated",
              "change": "remove",
              "oldValue": {
                "a": "one"
              }
            },
            {
              "path": "spec",
              "field": "unstated",
              "change": "remove"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "nulls-its-own-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "remove",
              "oldValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "nulls-shared-data",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "data",
              "change": "remove",
              "oldValue": {
                "a": "-------- # (3 bytes)"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "odd-keys",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "007",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "404",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "a.b",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "odd-keys",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec[0]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.a.b",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.list[1]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.x[1]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "old-name",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata",
              "field": "name",
              "change": "replace",
              "oldValue": "old-name",
              "newValue": "new-name"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "shared-with-former-deployer",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "data",
              "field": "added",
              "change": "add",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "networking.k8s.io/v1",
          "kind": "NetworkPolicy",
          "namespace": "shop",
          "name": "two-ports-of-one-number",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ingress[0].ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "port": 53,
                "protocol": "UDP"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "was-a-hook",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata",
              "field": "annotations",
              "change": "remove",
              "oldValue": {
                "helm.sh/hook": "pre-install",
                "helm.sh/hook-delete-policy": "hook-succeeded"
              }
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Gadget",
          "namespace": "shop",
          "name": "without-a-namespace",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "dropped",
          "changeType": "REMOVE",
          "resourceStatus": {
            "oldExists": true,
            "newExists": false
          }
        },
        {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "ClusterRole",
          "namespace": "shop",
          "name": "gains-a-namespace",
          "changeType": "REMOVE",
          "resourceStatus": {
            "oldExists": true,
            "newExists": false
          }
        },
        {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "ClusterRole",
          "namespace": "default",
          "name": "gains-a-namespace",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "added",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "kept-with-ignored-key",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "kept-with-replicas",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "of-former-deployer",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "patched-by-helm",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        }
      ]
    stderr: |
      Error: Found duplicate key "shop, plain-and-hook, ConfigMap (v1)" in manifest
      Error: Found duplicate key "shop, plain-and-hook, ConfigMap (v1)" in manifest
      Warning: failed to build structured entry for shop, list-of-lists, Widget (example.com) (kind: Widget, changeType: MODIFY): Invalid JSON Document
  - run: helm diff upgrade cases ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "becomes-node-port",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "externalTrafficPolicy",
              "change": "remove",
              "oldValue": "Cluster"
            },
            {
              "path": "spec.ports[0]",
              "field": "nodePort",
              "change": "remove",
              "oldValue": 30900
            },
            {
              "path": "spec",
              "field": "type",
              "change": "replace",
              "oldValue": "NodePort",
              "newValue": "ClusterIP"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "becomes-recreate",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.strategy.rollingUpdate",
              "field": "maxSurge",
              "change": "add",
              "newValue": "25%"
            },
            {
              "path": "spec.strategy.rollingUpdate",
              "field": "maxUnavailable",
              "change": "add",
              "newValue": "25%"
            },
            {
              "path": "spec.strategy",
              "field": "type",
              "change": "replace",
              "oldValue": "Recreate",
              "newValue": "RollingUpdate"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changes-beside-the-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "b",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "changes-its-data",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "-------- # (20 bytes)",
              "newValue": "++++++++ # (20 bytes)"
            },
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "other",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "changes-its-label",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "-------- # (3 bytes)",
              "newValue": "++++++++ # (20 bytes)"
            },
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "web",
              "newValue": "shop"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changes-only-the-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "drops-a-map-with-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "remove",
              "oldValue": "one"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "drops-scaled-replicas",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "replicas",
              "change": "replace",
              "oldValue": 0,
              "newValue": 1
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "empty-value-is-filled",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "-------- # (3 bytes)",
              "newValue": "++++++++ # (0 bytes)"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "gains-a-map-with-ignored-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "add",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "ignored-and-changed",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "name": "shop, list-of-lists, Widget (example.com)",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": false,
            "newExists": false
          }
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "loses-and-gains-variables",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "D"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "A"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "B"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "3",
              "change": "add",
              "newValue": {
                "name": "C"
              }
            }
          ]
        },
        {
          "apiVersion": "example.com/v1beta1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "moves-to-another-version",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "apiVersion",
              "change": "replace",
              "oldValue": "example.com/v1beta1",
              "newValue": "example.com/v1"
            },
            {
              "path": "metadata.labels",
              "field": "app.kubernetes.io/managed-by",
              "change": "add",
              "newValue": "Helm"
            },
            {
              "path": "spec",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "null-beside-a-changed-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "remove",
              "oldValue": ""
            },
            {
              "path": "data",
              "field": "b",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            },
            {
              "path": "metadata.labels",
              "field": "x",
              "change": "remove",
              "oldValue": ""
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "null-map-is-filled",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "data",
              "change": "remove",
              "oldValue": {
                "theirs": "one"
              }
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "nulls-a-shared-map",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.env",
              "field": "1",
              "change": "add",
              "newValue": {
                "name": "A"
              }
            },
            {
              "path": "spec",
              "field": "stated",
              "change": "remove",
              "oldValue": {
                "a": "one",
                "theirs": "one"
              }
            },
            {
              "path": "spec",
              "field": "unstated",
              "change": "remove",
              "oldValue": {
                "theirs": "one"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "nulls-its-own-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "remove",
              "oldValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "nulls-shared-data",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "data",
              "change": "remove",
              "oldValue": {
                "a": "-------- # (3 bytes)",
                "theirs": "-------- # (3 bytes)"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "odd-keys",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "007",
              "change": "replace",
              "oldValue": "one",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "404",
              "change": "replace",
              "oldValue": "two",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "500",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            },
            {
              "path": "data",
              "field": "a.b",
              "change": "replace",
              "oldValue": "two",
              "newValue": "three"
            },
            {
              "path": "data",
              "field": "c.d",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Widget",
          "namespace": "shop",
          "name": "odd-keys",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec[0]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.a.b",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.list[1]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "spec.x[1]",
              "field": "c",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "rbac.authorization.k8s.io/v1",
          "kind": "ClusterRole",
          "name": "of:the-cluster",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "other",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "only-a-null",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "field": "data",
              "change": "remove",
              "oldValue": {
                "a": ""
              }
            },
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "other",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "overwritten-by-former-deployer",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "patched-by-helm",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "plain-and-hook",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "old-name",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata",
              "field": "name",
              "change": "replace",
              "oldValue": "old-name",
              "newValue": "new-name"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "shared-with-former-deployer",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            },
            {
              "path": "data",
              "field": "added",
              "change": "replace",
              "oldValue": "one",
              "newValue": "two"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "states-the-label-of-helm",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "app.kubernetes.io/managed-by",
              "change": "replace",
              "oldValue": "Helm",
              "newValue": "Other"
            }
          ]
        },
        {
          "apiVersion": "networking.k8s.io/v1",
          "kind": "NetworkPolicy",
          "namespace": "shop",
          "name": "two-ports-of-one-number",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ingress[0].ports",
              "field": "1",
              "change": "add",
              "newValue": {
                "port": 53,
                "protocol": "UDP"
              }
            }
          ]
        },
        {
          "apiVersion": "example.com/v1",
          "kind": "Gadget",
          "namespace": "shop",
          "name": "without-a-namespace",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "three"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "without-data",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "tier",
              "change": "replace",
              "oldValue": "other",
              "newValue": "web"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "without-managed-fields",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "a",
              "change": "replace",
              "oldValue": "two",
              "newValue": "one"
            },
            {
              "path": "data",
              "field": "b",
              "change": "remove",
              "oldValue": "two"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "annotated-becomes-a-hook",
          "changeType": "REMOVE",
          "resourceStatus": {
            "oldExists": true,
            "newExists": false
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "becomes-a-hook",
          "changeType": "REMOVE",
          "resourceStatus": {
            "oldExists": true,
            "newExists": false
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "dropped",
          "changeType": "REMOVE",
          "resourceStatus": {
            "oldExists": true,
            "newExists": false
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "added",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "was-a-hook",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        }
      ]
    stderr: |
      Error: Found duplicate key "shop, moves-to-another-version, Widget (example.com)" in manifest
      Warning: failed to build structured entry for shop, list-of-lists, Widget (example.com) (kind: Widget, changeType: MODIFY): Invalid JSON Document
  - run: helm diff upgrade cases ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color --post-renderer=/bin/sh --post-renderer-args=<tmp>/plugins/sluiceway-leave/run.sh
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, becomes-node-port, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: becomes-node-port
          namespace: shop
        spec:
          clusterIP: <cluster-ip-1>
          clusterIPs:
          - <cluster-ip-1>
      -   externalTrafficPolicy: Cluster
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          ipFamilyPolicy: SingleStack
          ports:
      -   - nodePort: 40001
      -     port: 80
      +   - port: 80
            protocol: TCP
            targetPort: 80
          sessionAffinity: None
      -   type: NodePort
      +   type: ClusterIP
      shop, becomes-recreate, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: becomes-recreate
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
      -     type: Recreate
      +     rollingUpdate:
      +       maxSurge: 25%
      +       maxUnavailable: 25%
      +     type: RollingUpdate
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, changes-beside-the-ignored-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      -   b: two
      +   a: three
      +   b: one
          ignored: two
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: changes-beside-the-ignored-key
          namespace: shop
      shop, changes-its-data, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     tier: other
      +     tier: web
          name: changes-its-data
          namespace: shop
        data:
      -   a: '-------- # (20 bytes)'
      +   a: '++++++++ # (20 bytes)'
        type: Opaque

      shop, changes-its-label, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     tier: web
      +     tier: shop
          name: changes-its-label
          namespace: shop
        data:
      -   a: '-------- # (3 bytes)'
      +   a: '++++++++ # (20 bytes)'
        type: Opaque

      shop, changes-only-the-ignored-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      +   a: one
          ignored: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: changes-only-the-ignored-key
          namespace: shop
      shop, drops-a-map-with-ignored-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: one
          ignored: two
          theirs: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: drops-a-map-with-ignored-key
          namespace: shop
      shop, drops-scaled-replicas, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: drops-scaled-replicas
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
      -   replicas: 0
      +   replicas: 1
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
              - image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, empty-value-is-filled, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: empty-value-is-filled
          namespace: shop
        data:
      -   a: '-------- # (3 bytes)'
      +   a: '++++++++ # (0 bytes)'
        type: Opaque

      shop, gains-a-map-with-ignored-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      +   a: one
          ignored: two
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: gains-a-map-with-ignored-key
          namespace: shop
      shop, ignored-and-changed, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      +   a: one
          ignored: two
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: ignored-and-changed
          namespace: shop
      shop, list-of-lists, Widget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Widget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: list-of-lists
          namespace: shop
        spec:
          rows:
      -   - - one
      +   - - two
      shop, loses-and-gains-variables, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: loses-and-gains-variables
          namespace: shop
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
              - env:
      +         - name: D
      +         - name: A
                - name: B
      +         - name: C
                image: web:1
                imagePullPolicy: IfNotPresent
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, moves-to-another-version, Widget (example.com) has changed:
      - apiVersion: example.com/v1beta1
      + apiVersion: example.com/v1
        kind: Widget
        metadata:
      +   labels:
      +     app.kubernetes.io/managed-by: Helm
          name: moves-to-another-version
          namespace: shop
        spec:
      -   a: one
      +   a: two
      shop, null-beside-a-changed-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: ""
      -   b: two
      +   b: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     x: ""
          name: null-beside-a-changed-key
          namespace: shop
      shop, null-map-is-filled, ConfigMap (v1) has changed:
        apiVersion: v1
      - data:
      -   theirs: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: null-map-is-filled
          namespace: shop
      shop, nulls-a-shared-map, Widget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Widget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: nulls-a-shared-map
          namespace: shop
        spec:
          env:
          - name: A
      -   stated:
      -     a: one
      -     theirs: one
      -   unstated:
      -     theirs: one
      +   - name: A
      shop, nulls-its-own-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: one
          theirs: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: nulls-its-own-key
          namespace: shop
      shop, nulls-shared-data, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: nulls-shared-data
          namespace: shop
      - data:
      -   a: '-------- # (3 bytes)'
      -   theirs: '-------- # (3 bytes)'
        type: Opaque

      shop, odd-keys, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   "007": one
      -   "404": two
      -   "500": two
      -   a.b: two
      -   c.d: two
      +   "007": three
      +   "404": three
      +   "500": one
      +   a.b: three
      +   c.d: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: odd-keys
          namespace: shop
      shop, odd-keys, Widget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Widget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: odd-keys
          namespace: shop
        spec:
          "":
      -     c: one
      +     c: two
          "0":
      -     c: one
      +     c: two
          a:
            b:
              c: three
          a.b:
      -     c: one
      +     c: two
          list:
      -   - c: one
          - c: one
      +   - c: two
          x[1]:
      -     c: one
      +     c: two
      shop, of:the-cluster, ClusterRole (rbac.authorization.k8s.io) has changed:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     tier: other
      +     tier: web
          name: of:the-cluster
        rules: null
      shop, only-a-null, ConfigMap (v1) has changed:
        apiVersion: v1
      - data:
      -   a: ""
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     tier: other
      +     tier: web
          name: only-a-null
          namespace: shop
      shop, overwritten-by-former-deployer, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      +   a: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: overwritten-by-former-deployer
          namespace: shop
      shop, patched-by-helm, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: one
      +   a: two
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: patched-by-helm
          namespace: shop
      shop, plain-and-hook, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      +   a: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: plain-and-hook
          namespace: shop
      shop, renamed, ConfigMap (v1) has changed:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          annotations:
            helm-diff/base-name: renamed
      -   name: old-name
      +   name: new-name
          namespace: shop
      shop, shared-with-former-deployer, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: one
      -   added: one
      +   a: two
      +   added: two
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: shared-with-former-deployer
          namespace: shop
      shop, states-the-label-of-helm, ConfigMap (v1) has changed:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          labels:
      -     app.kubernetes.io/managed-by: Helm
      +     app.kubernetes.io/managed-by: Other
          name: states-the-label-of-helm
          namespace: shop
      shop, two-ports-of-one-number, NetworkPolicy (networking.k8s.io) has changed:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: two-ports-of-one-number
          namespace: shop
        spec:
          ingress:
          - ports:
            - port: 53
              protocol: TCP
      +     - port: 53
      +       protocol: UDP
          podSelector: {}
          policyTypes:
          - Ingress
      shop, without-a-namespace, Gadget (example.com) has changed:
        apiVersion: example.com/v1
        kind: Gadget
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: without-a-namespace
        spec:
      -   a: two
      +   a: three
          b: two
      shop, without-data, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
      -     tier: other
      +     tier: web
          name: without-data
          namespace: shop
        type: Opaque

      shop, without-managed-fields, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: two
      -   b: two
      +   a: one
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: without-managed-fields
          namespace: shop
      shop, annotated-becomes-a-hook, ConfigMap (v1) has been removed:
      - apiVersion: v1
      - kind: ConfigMap
      - metadata:
      -   annotations:
      -     a: one
      -   name: annotated-becomes-a-hook
      -   namespace: shop
      + 
      shop, becomes-a-hook, ConfigMap (v1) has been removed:
      - apiVersion: v1
      - data:
      -   a: one
      - kind: ConfigMap
      - metadata:
      -   name: becomes-a-hook
      -   namespace: shop
      + 
      shop, dropped, ConfigMap (v1) has been removed:
      - apiVersion: v1
      - kind: ConfigMap
      - metadata:
      -   name: dropped
      -   namespace: shop
      + 
      shop, added, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + kind: ConfigMap
      + metadata:
      +   name: added
      +   namespace: shop
      shop, was-a-hook, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + kind: ConfigMap
      + metadata:
      +   name: was-a-hook
      +   namespace: shop
    stderr: |
      Error: Found duplicate key "shop, moves-to-another-version, Widget (example.com)" in manifest
