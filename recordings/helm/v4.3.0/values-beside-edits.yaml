format: 2
scenario: values-beside-edits
description: With --values and rules, a row merges the code's changes with what people did to the same objects. Each object is named after its case. Helm 3 installed the releases, so both versions patch them.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:f7c79754711613a197122c7a53a0b8507908567288e42e1d531b85583df1ac69
scenario_digest: sha256:4573cb918e8141078fee8a587c94fde8
steps:
- drift: drift
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      {{- define "pods" }}{replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: web, {{ . }} }]}}}{{ end }}
      {{- $job := "{suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: work, image: work}]}}}" }}
      {{- $secret := "{name: S, valueFrom: {secretKeyRef: {name: s, key: s}}}" }}
      {{- $value := ternary "new" "old" .Release.IsUpgrade }}
      changed:
        - {only: install, name: relabelled-and-wiped, metadata: {labels: {a: old}}, data: {a: old}}
        - {only: upgrade, name: relabelled-and-wiped, metadata: {labels: {a: new}}}
        - {name: changed-twice, data: {a: {{ $value }} }}
        - {only: install, name: nulls-a-key-of-others, data: {a: old}}
        - {only: upgrade, name: nulls-a-key-of-others, data: {a: old, theirs: null}}
        - {only: install, name: drops-a-shared-and-a-removed-key, data: {a: old, shared: old, removed: old}}
        - {only: upgrade, name: drops-a-shared-and-a-removed-key, data: {a: old}}
        - {only: upgrade, name: taken-over, data: {a: new}}
        - {only: upgrade, name: hook-replaces, hook: pre-upgrade, data: {a: new}, immutable: null}
        - {only: upgrade, name: plain-hides-hook, data: {plain: (drawn)}}
        - {only: upgrade, name: plain-hides-hook, hook: pre-upgrade, data: {hook: new}}
        - {name: hook-changes, hook: "post-install,post-upgrade", data: {a: {{ $value }}, b: same}}
        - {kind: Job, name: unchanged, spec: {{ $job }} }
        - {kind: Secret, name: drifts-beside-a-label, metadata: {labels: {a: {{ $value }} }}, stringData: {a: CANARY-secret-a}}
        - {only: upgrade, kind: Secret, name: unreadable-for-the-plugin, data: {a: "*"}}
        - {only: install, kind: Deployment, name: shifted, spec: {{ template "pods" "env: [{name: A, value: old}, {name: B, value: old}, {name: C, value: old}], resources: {limits: {cpu: 1}}" }} }
        - {only: upgrade, kind: Deployment, name: shifted, spec: {{ template "pods" "env: [{name: D, value: null}, {name: A, value: old}, {name: B, value: new}, {name: C, value: new}], resources: {limits: {cpu: 2}}" }} }
        - {only: install, kind: Deployment, name: reordered, spec: {{ template "pods" "env: [{name: A, value: old}, {name: B}], ports: [{containerPort: 1, name: old}, {containerPort: 2}]" }} }
        - {only: upgrade, kind: Deployment, name: reordered, spec: {{ template "pods" "env: [{name: B}, {name: A, value: old}], ports: [{containerPort: 1, name: new}, {containerPort: 2}]" }} }
        - {only: install, kind: Deployment, name: gains-a-secret, spec: {{ template "pods" "args: [old]" }} }
        - {only: upgrade, kind: Deployment, name: gains-a-secret, spec: {{ template "pods" (print "args: [new], env: [" $secret "]") }} }
        - {kind: Deployment, name: lost-its-secret, spec: {{ template "pods" (print "args: [" $value "], env: [" $secret "]") }} }
        - {only: install, kind: Service, name: becomes-a-hook, spec: {clusterIP: None, ports: [{port: 1}]}}
        - {only: upgrade, kind: Service, name: becomes-a-hook, hook: post-upgrade, spec: {clusterIP: None, ports: [{port: 2}], selector: {"1": a}}}
        - {only: install, kind: Service, name: had-one-port-twice, spec: {clusterIP: None, ports: [{name: a, port: 1}, {name: b, port: 1, protocol: UDP}]}}
        - {only: upgrade, kind: Service, name: had-one-port-twice, spec: {clusterIP: None, ports: [{name: a, port: 1}]}}
      drifted:
        - {name: deleted, data: {a: old}}
        - {name: null-map-is-filled, data: null}
        - {name: relabelled, metadata: {labels: {app.kubernetes.io/managed-by: Helm}}, data: {a: old}}
        - {kind: Widget, name: not-repairable, spec: {a: old}}
        - {kind: Job, name: migrate, hook: post-upgrade, spec: {{ $job }} }
        - kind: Deployment
          name: states-a-default
          spec: {<<: {{ template "pods" "args: []" }}, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}}
        # A built-in kind that takes any keys. The plugin spells several of these paths alike.
        - apiVersion: resource.k8s.io/v1
          kind: DeviceClass
          name: odd-keys
          spec:
            config:
              - opaque:
                  driver: example.com
                  parameters:
                    same.a: &map {m: {x: 1}}
                    same: {a: *map}
                    map.a: *map
                    map: {a: *map}
                    list.a: *map
                    list: {a: {m: [1]}}
                    scalar.a: {m: 1}
                    scalar: {a: *map}
                    added.a: {k: 1}
                    added: {a: *map}
                    "": *map
                    "0": *map
                    "007": *map
                    "1a": *map
                    "x[1]": *map
                    x: [1, *map]
                    rows: [[*map, *map]]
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
        name: changed
        tool: helm
        autoDeploy:
        - op: update
        options:
          release: changed
          namespace: shop
          chart: ./
      - path: cases
        name: drifted
        tool: helm
        autoDeploy:
        - op: update
        options:
          release: drifted
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      v4.3.0
  - run: "helm get all changed --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          a: old
        name: drifts-beside-a-label
      stringData:
        a: CANARY-secret-a
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        labels:
          a: old
        name: relabelled-and-wiped
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        name: changed-twice
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        name: nulls-a-key-of-others
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
        removed: old
        shared: old
      kind: ConfigMap
      metadata:
        name: drops-a-shared-and-a-removed-key
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: becomes-a-hook
      spec:
        clusterIP: None
        ports:
        - port: 1
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: had-one-port-twice
      spec:
        clusterIP: None
        ports:
        - name: a
          port: 1
        - name: b
          port: 1
          protocol: UDP
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shifted
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - env:
              - name: A
                value: old
              - name: B
                value: old
              - name: C
                value: old
              image: web
              name: web
              resources:
                limits:
                  cpu: 1
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reordered
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - env:
              - name: A
                value: old
              - name: B
              image: web
              name: web
              ports:
              - containerPort: 1
                name: old
              - containerPort: 2
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: gains-a-secret
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args:
              - old
              image: web
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: lost-its-secret
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args:
              - old
              env:
              - name: S
                valueFrom:
                  secretKeyRef:
                    key: s
                    name: s
              image: web
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: unchanged
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never

      ---
      apiVersion: v1
      data:
        a: old
        b: same
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install,post-upgrade
        name: hook-changes
  - run: helm install sluiceway-live <tmp>/jobs --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: jobs/templates/status.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: status, annotations: {helm.sh/hook: test}}
      data:
        found: |
          list {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","generation":1,"labels":{"app.kubernetes.io/managed-by":"Helm"},"name":"unchanged","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":true,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"unchanged","controller-uid":"<uid-1>","job-name":"unchanged"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}},"status":{"conditions":[{"lastProbeTime":"<time-step-4>","lastTransitionTime":"<time-step-4>","message":"Job suspended","reason":"JobSuspended","status":"True","type":"Suspended"}],"ready":0,"terminating":0,"uncountedTerminatedPods":{}}}

      MANIFEST:

  - run: helm template changed ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata:
        labels:
          a: new
        name: drifts-beside-a-label
      stringData:
        a: CANARY-secret-a

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: '*'
      kind: Secret
      metadata:
        name: unreadable-for-the-plugin

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        labels:
          a: new
        name: relabelled-and-wiped

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: new
      kind: ConfigMap
      metadata:
        name: changed-twice

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
        theirs: null
      kind: ConfigMap
      metadata:
        name: nulls-a-key-of-others

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        name: drops-a-shared-and-a-removed-key

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: new
      kind: ConfigMap
      metadata:
        name: taken-over

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        plain: (drawn)
      kind: ConfigMap
      metadata:
        name: plain-hides-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: had-one-port-twice
      spec:
        clusterIP: None
        ports:
        - name: a
          port: 1

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shifted
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - env:
              - name: D
                value: null
              - name: A
                value: old
              - name: B
                value: new
              - name: C
                value: new
              image: web
              name: web
              resources:
                limits:
                  cpu: 2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reordered
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - env:
              - name: B
              - name: A
                value: old
              image: web
              name: web
              ports:
              - containerPort: 1
                name: new
              - containerPort: 2

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: gains-a-secret
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args:
              - new
              env:
              - name: S
                valueFrom:
                  secretKeyRef:
                    key: s
                    name: s
              image: web
              name: web

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: lost-its-secret
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args:
              - new
              env:
              - name: S
                valueFrom:
                  secretKeyRef:
                    key: s
                    name: s
              image: web
              name: web

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: unchanged
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: new
      immutable: null
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: hook-replaces

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        hook: new
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
        name: plain-hides-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: new
        b: same
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: post-install,post-upgrade
        name: hook-changes

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: Service
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: becomes-a-hook
      spec:
        clusterIP: None
        ports:
        - port: 2
        selector:
          "1": a

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","Secret","shop","drifts-beside-a-label"],"object":{"apiVersion":"v1","data":{"a":"aGFuZC1tYWRl"},"kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"a":"old","app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:a":{},"f:app.kubernetes.io/managed-by":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"drifts-beside-a-label","namespace":"shop","uid":"<uid-2>"},"type":"Opaque"}}
          {"name":["v1","Secret","shop","unreadable-for-the-plugin"],"object":{}}
          {"name":["v1","ConfigMap","shop","relabelled-and-wiped"],"object":{"apiVersion":"v1","data":{"a":"old","theirs":"hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"a":"hand","app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}},"f:metadata":{"f:labels":{"f:a":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"relabelled-and-wiped","namespace":"shop","uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","changed-twice"],"object":{"apiVersion":"v1","data":{"a":"hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"changed-twice","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","ConfigMap","shop","nulls-a-key-of-others"],"object":{"apiVersion":"v1","data":{"a":"old","theirs":"hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"nulls-a-key-of-others","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","drops-a-shared-and-a-removed-key"],"object":{"apiVersion":"v1","data":{"a":"old","shared":"old"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:shared":{}}},"manager":"colleague","operation":"Apply"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{},"f:shared":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"drops-a-shared-and-a-removed-key","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","taken-over"],"object":{"apiVersion":"v1","data":{"a":"hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"}],"name":"taken-over","namespace":"shop","uid":"<uid-7>"}}}
          {"name":["v1","ConfigMap","shop","plain-hides-hook"],"object":{}}
          {"name":["v1","Service","shop","had-one-port-twice"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":1,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}},"k:{\"port\":1,\"protocol\":\"UDP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:sessionAffinity":{},"f:type":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"had-one-port-twice","namespace":"shop","uid":"<uid-8>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4","IPv6"],"ipFamilyPolicy":"RequireDualStack","ports":[{"name":"a","port":1,"protocol":"TCP","targetPort":1},{"name":"b","port":1,"protocol":"UDP","targetPort":1}],"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["apps/v1","Deployment","shop","shifted"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"A\"}":{".":{},"f:name":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:env":{"k:{\"name\":\"A\"}":{"f:value":{}},"k:{\"name\":\"B\"}":{"f:value":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-12>"}],"name":"shifted","namespace":"shop","uid":"<uid-9>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"env":[{"name":"A","value":"hand"},{"name":"B","value":"hand"}],"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","reordered"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"A\"}":{".":{},"f:name":{}},"k:{\"name\":\"B\"}":{".":{},"f:name":{}}},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:ports":{".":{},"k:{\"containerPort\":1,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:name":{},"f:protocol":{}},"k:{\"containerPort\":2,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:protocol":{}}},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:env":{"k:{\"name\":\"A\"}":{"f:value":{}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-13>"}],"name":"reordered","namespace":"shop","uid":"<uid-10>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"env":[{"name":"A","value":"hand"},{"name":"B"}],"image":"web","imagePullPolicy":"Always","name":"web","ports":[{"containerPort":2,"protocol":"TCP"},{"containerPort":1,"name":"old","protocol":"TCP"}],"resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","gains-a-secret"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:args":{},"f:env":{".":{},"k:{\"name\":\"S\"}":{".":{},"f:name":{},"f:valueFrom":{".":{},"f:secretKeyRef":{}}}}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-14>"}],"name":"gains-a-secret","namespace":"shop","uid":"<uid-11>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"args":["hand"],"env":[{"name":"S","valueFrom":{"secretKeyRef":{"key":"s","name":"s"}}}],"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["apps/v1","Deployment","shop","lost-its-secret"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"2","meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{},"f:maxUnavailable":{}},"f:type":{}},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{"f:args":{}}}}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-15>"}],"name":"lost-its-secret","namespace":"shop","uid":"<uid-12>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"},"type":"RollingUpdate"},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"args":["hand"],"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["batch/v1","Job","shop","unchanged"],"object":{"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"batch/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:backoffLimit":{},"f:completionMode":{},"f:completions":{},"f:manualSelector":{},"f:parallelism":{},"f:podReplacementPolicy":{},"f:suspend":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"work\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"unchanged","namespace":"shop","uid":"<uid-1>"},"spec":{"backoffLimit":6,"completionMode":"NonIndexed","completions":1,"manualSelector":false,"parallelism":1,"podReplacementPolicy":"TerminatingOrFailed","selector":{"matchLabels":{"batch.kubernetes.io/controller-uid":"<uid-1>"}},"suspend":true,"template":{"metadata":{"labels":{"batch.kubernetes.io/controller-uid":"<uid-1>","batch.kubernetes.io/job-name":"unchanged","controller-uid":"<uid-1>","job-name":"unchanged"}},"spec":{"containers":[{"image":"work","imagePullPolicy":"Always","name":"work","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Never","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["v1","ConfigMap","shop","hook-replaces"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-7>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"}],"name":"hook-replaces","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","hook-changes"],"object":{"apiVersion":"v1","data":{"a":"old","b":"same"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"post-install,post-upgrade"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:a":{},"f:b":{}},"f:metadata":{"f:annotations":{".":{},"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"hook-changes","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","Service","shop","becomes-a-hook"],"object":{"apiVersion":"v1","kind":"Service","metadata":{"annotations":{"meta.helm.sh/release-name":"changed","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-4>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:clusterIP":{},"f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\"port\":1,\"protocol\":\"TCP\"}":{".":{},"f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:sessionAffinity":{},"f:type":{}}},"manager":"helm","operation":"Update","time":"<time-step-4>"}],"name":"becomes-a-hook","namespace":"shop","uid":"<uid-15>"},"spec":{"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4","IPv6"],"ipFamilyPolicy":"RequireDualStack","ports":[{"port":1,"protocol":"TCP","targetPort":1}],"sessionAffinity":"None","type":"ClusterIP"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-16>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.changed.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.changed.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-4>","labels":{"modifiedAt":"<time-step-4>","name":"changed","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-4>"}],"name":"sh.helm.release.v1.changed.v1","namespace":"shop","uid":"<uid-17>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm get metadata changed --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"changed","chart":"cases","version":"1.0.0","appVersion":"","labels":{"modifiedAt":"<time-step-4>","name":"changed","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"<time-step-4>"}
  - run: helm install sluiceway-live <tmp>/listings --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: listings/templates/listings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: listing, annotations: {helm.sh/hook: test}}
      data:
        found: |
          listed
          item 1 {"metadata":{"name":"drifts-beside-a-label","namespace":"shop","uid":"<uid-2>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.changed.v1","namespace":"shop","uid":"<uid-17>"}}
          item 1 {"metadata":{"name":"sh.helm.release.v1.drifted.v1","namespace":"shop","uid":"<uid-18>"}}
          item 2 {"metadata":{"name":"changed-twice","namespace":"shop","uid":"<uid-4>"}}
          item 2 {"metadata":{"name":"drops-a-shared-and-a-removed-key","namespace":"shop","uid":"<uid-6>"}}
          item 2 {"metadata":{"name":"hook-changes","namespace":"shop","uid":"<uid-14>"}}
          item 2 {"metadata":{"name":"hook-replaces","namespace":"shop","uid":"<uid-13>"}}
          item 2 {"metadata":{"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-16>"}}
          item 2 {"metadata":{"name":"null-map-is-filled","namespace":"shop","uid":"<uid-19>"}}
          item 2 {"metadata":{"name":"nulls-a-key-of-others","namespace":"shop","uid":"<uid-5>"}}
          item 2 {"metadata":{"name":"relabelled","namespace":"shop","uid":"<uid-20>"}}
          item 2 {"metadata":{"name":"relabelled-and-wiped","namespace":"shop","uid":"<uid-3>"}}
          item 2 {"metadata":{"name":"taken-over","namespace":"shop","uid":"<uid-7>"}}
          item 3 {"metadata":{"name":"becomes-a-hook","namespace":"shop","uid":"<uid-15>"}}
          item 3 {"metadata":{"name":"had-one-port-twice","namespace":"shop","uid":"<uid-8>"}}
          item 5 {"metadata":{"name":"gains-a-secret","namespace":"shop","uid":"<uid-11>"}}
          item 5 {"metadata":{"name":"lost-its-secret","namespace":"shop","uid":"<uid-12>"}}
          item 5 {"metadata":{"name":"reordered","namespace":"shop","uid":"<uid-10>"}}
          item 5 {"metadata":{"name":"shifted","namespace":"shop","uid":"<uid-9>"}}
          item 5 {"metadata":{"name":"states-a-default","namespace":"shop","uid":"<uid-21>"}}

      MANIFEST:

  - run: helm diff version
    stdout: |
      3.15.11
  - run: helm diff upgrade changed ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "Service",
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
            },
            {
              "path": "spec.ports[0]",
              "field": "port",
              "change": "replace",
              "oldValue": 1,
              "newValue": 2
            },
            {
              "path": "spec.selector",
              "field": "1",
              "change": "add",
              "newValue": "a"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changed-twice",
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
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "drifts-beside-a-label",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "metadata.labels",
              "field": "a",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "drops-a-shared-and-a-removed-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "removed",
              "change": "remove",
              "oldValue": "old"
            },
            {
              "path": "data",
              "field": "shared",
              "change": "remove",
              "oldValue": "old"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "gains-a-secret",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "0",
              "change": "add",
              "newValue": {
                "name": "S",
                "valueFrom": {
                  "secretKeyRef": {
                    "key": "s",
                    "name": "s"
                  }
                }
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "had-one-port-twice",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ports",
              "field": "1",
              "change": "remove",
              "oldValue": {
                "name": "b",
                "port": 1,
                "protocol": "UDP"
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "hook-changes",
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
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "lost-its-secret",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "nulls-a-key-of-others",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "theirs",
              "change": "remove"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "relabelled-and-wiped",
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
                "a": "old"
              }
            },
            {
              "path": "metadata.labels",
              "field": "a",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "reordered",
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
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "remove",
              "oldValue": "old"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "add",
              "newValue": "old"
            },
            {
              "path": "spec.template.spec.containers[0].ports[0]",
              "field": "name",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "shifted",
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
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "remove",
              "oldValue": "old"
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
              "path": "spec.template.spec.containers[0].env[2]",
              "field": "value",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "3",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "new"
              }
            },
            {
              "path": "spec.template.spec.containers[0].resources.limits",
              "field": "cpu",
              "change": "replace",
              "oldValue": 1,
              "newValue": 2
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "hook-replaces",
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
          "name": "plain-hides-hook",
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
          "name": "taken-over",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "name": "shop, unreadable-for-the-plugin, Secret (v1)",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": false
          }
        }
      ]
    stderr: |
      Error: Found duplicate key "shop, plain-hides-hook, ConfigMap (v1)" in manifest
      Warning: failed to build structured entry for shop, unreadable-for-the-plugin, Secret (v1) (kind: Secret, changeType: ADD): convert new manifest: yaml: mapping values are not allowed in this context
  - run: helm diff upgrade changed ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "changed-twice",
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
              "oldValue": "hand",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Secret",
          "namespace": "shop",
          "name": "drifts-beside-a-label",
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
              "oldValue": "-------- # (9 bytes)",
              "newValue": "++++++++ # (15 bytes)"
            },
            {
              "path": "metadata.labels",
              "field": "a",
              "change": "replace",
              "oldValue": "old",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "drops-a-shared-and-a-removed-key",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "shared",
              "change": "remove",
              "oldValue": "old"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "gains-a-secret",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "hand",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
          "namespace": "shop",
          "name": "had-one-port-twice",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.ports",
              "field": "1",
              "change": "remove",
              "oldValue": {
                "name": "b",
                "port": 1,
                "protocol": "UDP",
                "targetPort": 1
              }
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "lost-its-secret",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "spec.template.spec.containers[0].args",
              "field": "0",
              "change": "replace",
              "oldValue": "hand",
              "newValue": "new"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "0",
              "change": "add",
              "newValue": {
                "name": "S",
                "valueFrom": {
                  "secretKeyRef": {
                    "key": "s",
                    "name": "s"
                  }
                }
              }
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "nulls-a-key-of-others",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": true,
            "newExists": true
          },
          "changes": [
            {
              "path": "data",
              "field": "theirs",
              "change": "remove",
              "oldValue": "hand"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "relabelled-and-wiped",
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
                "a": "old",
                "theirs": "hand"
              }
            },
            {
              "path": "metadata.labels",
              "field": "a",
              "change": "replace",
              "oldValue": "hand",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "reordered",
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
              "newValue": "B"
            },
            {
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "remove",
              "oldValue": "hand"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "add",
              "newValue": "old"
            },
            {
              "path": "spec.template.spec.containers[0].ports[0]",
              "field": "containerPort",
              "change": "replace",
              "oldValue": 2,
              "newValue": 1
            },
            {
              "path": "spec.template.spec.containers[0].ports[0]",
              "field": "name",
              "change": "add",
              "newValue": "new"
            },
            {
              "path": "spec.template.spec.containers[0].ports[1]",
              "field": "containerPort",
              "change": "replace",
              "oldValue": 1,
              "newValue": 2
            },
            {
              "path": "spec.template.spec.containers[0].ports[1]",
              "field": "name",
              "change": "remove",
              "oldValue": "old"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "shifted",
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
              "path": "spec.template.spec.containers[0].env[0]",
              "field": "value",
              "change": "remove",
              "oldValue": "hand"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "name",
              "change": "replace",
              "oldValue": "B",
              "newValue": "A"
            },
            {
              "path": "spec.template.spec.containers[0].env[1]",
              "field": "value",
              "change": "replace",
              "oldValue": "hand",
              "newValue": "old"
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "2",
              "change": "add",
              "newValue": {
                "name": "B",
                "value": "new"
              }
            },
            {
              "path": "spec.template.spec.containers[0].env",
              "field": "3",
              "change": "add",
              "newValue": {
                "name": "C",
                "value": "new"
              }
            },
            {
              "path": "spec.template.spec.containers[0].resources.limits",
              "field": "cpu",
              "change": "add",
              "newValue": "2"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "taken-over",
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
              "oldValue": "hand",
              "newValue": "new"
            }
          ]
        },
        {
          "apiVersion": "v1",
          "kind": "Service",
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
          "name": "plain-hides-hook",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        },
        {
          "name": "shop, unreadable-for-the-plugin, Secret (v1)",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": false
          }
        }
      ]
    stderr: |
      Warning: failed to build structured entry for shop, unreadable-for-the-plugin, Secret (v1) (kind: Secret, changeType: ADD): convert new manifest: yaml: mapping values are not allowed in this context
  - run: helm diff upgrade changed ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, changed-twice, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: hand
      +   a: new
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: changed-twice
          namespace: shop
      shop, drifts-beside-a-label, Secret (v1) has changed:
        apiVersion: v1
        kind: Secret
        metadata:
          labels:
      -     a: old
      +     a: new
            app.kubernetes.io/managed-by: Helm
          name: drifts-beside-a-label
          namespace: shop
        data:
      -   a: '-------- # (9 bytes)'
      +   a: '++++++++ # (15 bytes)'
        type: Opaque

      shop, drops-a-shared-and-a-removed-key, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
          a: old
      -   shared: old
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: drops-a-shared-and-a-removed-key
          namespace: shop
      shop, gains-a-secret, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: gains-a-secret
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              a: b
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                a: b
            spec:
              containers:
              - args:
      -         - hand
      +         - new
                env:
                - name: S
                  valueFrom:
                    secretKeyRef:
                      key: s
                      name: s
                image: web
                imagePullPolicy: Always
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, had-one-port-twice, Service (v1) has changed:
        apiVersion: v1
        kind: Service
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: had-one-port-twice
          namespace: shop
        spec:
          clusterIP: None
          clusterIPs:
          - None
          internalTrafficPolicy: Cluster
          ipFamilies:
          - IPv4
          - IPv6
          ipFamilyPolicy: RequireDualStack
          ports:
          - name: a
            port: 1
            protocol: TCP
            targetPort: 1
      -   - name: b
      -     port: 1
      -     protocol: UDP
      -     targetPort: 1
          sessionAffinity: None
          type: ClusterIP
      shop, lost-its-secret, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: lost-its-secret
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              a: b
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                a: b
            spec:
              containers:
              - args:
      -         - hand
      +         - new
      +         env:
      +         - name: S
      +           valueFrom:
      +             secretKeyRef:
      +               key: s
      +               name: s
                image: web
                imagePullPolicy: Always
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, nulls-a-key-of-others, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
          a: old
      -   theirs: hand
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: nulls-a-key-of-others
          namespace: shop
      shop, relabelled-and-wiped, ConfigMap (v1) has changed:
        apiVersion: v1
      - data:
      -   a: old
      -   theirs: hand
        kind: ConfigMap
        metadata:
          labels:
      -     a: hand
      +     a: new
            app.kubernetes.io/managed-by: Helm
          name: relabelled-and-wiped
          namespace: shop
      shop, reordered, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: reordered
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              a: b
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                a: b
            spec:
              containers:
              - env:
      -         - name: A
      -           value: hand
                - name: B
      +         - name: A
      +           value: old
                image: web
                imagePullPolicy: Always
                name: web
                ports:
      -         - containerPort: 2
      -           protocol: TCP
                - containerPort: 1
      -           name: old
      +           name: new
      +           protocol: TCP
      +         - containerPort: 2
                  protocol: TCP
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, shifted, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: shifted
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              a: b
          strategy:
            rollingUpdate:
              maxSurge: 25%
              maxUnavailable: 25%
            type: RollingUpdate
          template:
            metadata:
              labels:
                a: b
            spec:
              containers:
              - env:
      +         - name: D
                - name: A
      -           value: hand
      +           value: old
                - name: B
      -           value: hand
      +           value: new
      +         - name: C
      +           value: new
                image: web
                imagePullPolicy: Always
                name: web
      -         resources: {}
      +         resources:
      +           limits:
      +             cpu: "2"
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, taken-over, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: hand
      +   a: new
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: taken-over
          namespace: shop
      shop, becomes-a-hook, Service (v1) has been removed:
      - apiVersion: v1
      - kind: Service
      - metadata:
      -   name: becomes-a-hook
      -   namespace: shop
      - spec:
      -   clusterIP: None
      -   ports:
      -   - port: 1
      + 
      shop, plain-hides-hook, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + data:
      +   plain: (drawn)
      + kind: ConfigMap
      + metadata:
      +   name: plain-hides-hook
      +   namespace: shop
      shop, unreadable-for-the-plugin, Secret (v1) has been added:
      - 
      + Error parsing new secret: error unmarshaling JSON: while decoding JSON: illegal base64 data at input byte 0
  - run: "helm get all drifted --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        name: deleted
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
        a: old
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/managed-by: Helm
        name: relabelled
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: states-a-default
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        strategy:
          rollingUpdate:
            maxSurge: 25%
            maxUnavailable: 25%
          type: RollingUpdate
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args: []
              image: web
              name: web
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: resource.k8s.io/v1
      kind: DeviceClass
      metadata:
        name: odd-keys
      spec:
        config:
        - opaque:
            driver: example.com
            parameters:
              "":
                m:
                  x: 1
              "0":
                m:
                  x: 1
              1a:
                m:
                  x: 1
              "007":
                m:
                  x: 1
              added:
                a:
                  m:
                    x: 1
              added.a:
                k: 1
              list:
                a:
                  m:
                  - 1
              list.a:
                m:
                  x: 1
              map:
                a:
                  m:
                    x: 1
              map.a:
                m:
                  x: 1
              rows:
              - - m:
                    x: 1
                - m:
                    x: 1
              same:
                a:
                  m:
                    x: 1
              same.a:
                m:
                  x: 1
              scalar:
                a:
                  m:
                    x: 1
              scalar.a:
                m: 1
              x:
              - 1
              - m:
                  x: 1
              x[1]:
                m:
                  x: 1
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: not-repairable
      spec:
        a: old

      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: migrate
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never
  - run: helm template drifted ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      data:
        a: old
      kind: ConfigMap
      metadata:
        name: deleted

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
        a: old
      kind: ConfigMap
      metadata:
        labels:
          app.kubernetes.io/managed-by: Helm
        name: relabelled

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: states-a-default
      spec:
        replicas: 0
        selector:
          matchLabels:
            a: b
        strategy:
          rollingUpdate:
            maxSurge: 25%
            maxUnavailable: 25%
          type: RollingUpdate
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - args: []
              image: web
              name: web

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: resource.k8s.io/v1
      kind: DeviceClass
      metadata:
        name: odd-keys
      spec:
        config:
        - opaque:
            driver: example.com
            parameters:
              "":
                m:
                  x: 1
              "0":
                m:
                  x: 1
              1a:
                m:
                  x: 1
              "007":
                m:
                  x: 1
              added:
                a:
                  m:
                    x: 1
              added.a:
                k: 1
              list:
                a:
                  m:
                  - 1
              list.a:
                m:
                  x: 1
              map:
                a:
                  m:
                    x: 1
              map.a:
                m:
                  x: 1
              rows:
              - - m:
                    x: 1
                - m:
                    x: 1
              same:
                a:
                  m:
                    x: 1
              same.a:
                m:
                  x: 1
              scalar:
                a:
                  m:
                    x: 1
              scalar.a:
                m: 1
              x:
              - 1
              - m:
                  x: 1
              x[1]:
                m:
                  x: 1

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: not-repairable
      spec:
        a: old
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: batch/v1
      kind: Job
      metadata:
        annotations:
          helm.sh/hook: post-upgrade
        name: migrate
      spec:
        suspend: true
        template:
          spec:
            containers:
            - image: work
              name: work
            restartPolicy: Never

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-16>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","deleted"],"object":{}}
          {"name":["v1","ConfigMap","shop","null-map-is-filled"],"object":{"apiVersion":"v1","data":{"theirs":"hand"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drifted","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:theirs":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"null-map-is-filled","namespace":"shop","uid":"<uid-19>"}}}
          {"name":["v1","ConfigMap","shop","relabelled"],"object":{"apiVersion":"v1","data":{"a":"Helm"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"drifted","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Other"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:labels":{"f:app.kubernetes.io/managed-by":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"relabelled","namespace":"shop","uid":"<uid-20>"}}}
          {"name":["apps/v1","Deployment","shop","states-a-default"],"object":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"deployment.kubernetes.io/revision":"1","meta.helm.sh/release-name":"drifted","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{"f:progressDeadlineSeconds":{},"f:replicas":{},"f:revisionHistoryLimit":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{".":{},"f:a":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"web\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"},{"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:strategy":{"f:type":{}}}},"manager":"kubectl-patch","operation":"Update","time":"<time-step-11>"}],"name":"states-a-default","namespace":"shop","uid":"<uid-21>"},"spec":{"progressDeadlineSeconds":600,"replicas":0,"revisionHistoryLimit":10,"selector":{"matchLabels":{"a":"b"}},"strategy":{"type":"Recreate"},"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"image":"web","imagePullPolicy":"Always","name":"web","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{},"terminationGracePeriodSeconds":30}}}}}
          {"name":["resource.k8s.io/v1","DeviceClass","","odd-keys"],"object":{"apiVersion":"resource.k8s.io/v1","kind":"DeviceClass","metadata":{"annotations":{"meta.helm.sh/release-name":"drifted","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"resource.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:config":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"resource.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"odd-keys","uid":"<uid-22>"},"spec":{"config":[{"opaque":{"driver":"example.com","parameters":{"":{},"0":{},"007":{},"1a":{},"added":{"a":{"m":{"x":2}}},"added.a":{"k":1,"m":{"x":1}},"list":{"a":{"m":[2]}},"list.a":{},"map":{"a":{"m":{"x":2}}},"map.a":{},"rows":[[{}]],"same":{"a":{"m":{"x":1}}},"same.a":{},"scalar":{"a":{"m":{"x":2}}},"scalar.a":{"m":2},"x":[1,{"m":{"x":1}}],"x[1]":{}}}}]}}}
          {"name":["example.com/v1","Widget","shop","not-repairable"],"object":{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"annotations":{"meta.helm.sh/release-name":"drifted","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm"},"managedFields":[{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:a":{}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"},{"apiVersion":"example.com/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{}}},"f:spec":{}},"manager":"helm","operation":"Update","time":"<time-step-5>"}],"name":"not-repairable","namespace":"shop","uid":"<uid-23>"},"spec":{"a":"hand"}}}
          {"name":["batch/v1","Job","shop","migrate"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-16>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drifted.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.drifted.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"creationTimestamp":"<time-step-5>","labels":{"modifiedAt":"<time-step-5>","name":"drifted","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:labels":{".":{},"f:modifiedAt":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"Helm","operation":"Update","time":"<time-step-5>"}],"name":"sh.helm.release.v1.drifted.v1","namespace":"shop","uid":"<uid-18>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm get metadata drifted --namespace=shop --output=json
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      {"name":"drifted","chart":"cases","version":"1.0.0","appVersion":"","labels":{"modifiedAt":"<time-step-5>","name":"drifted","owner":"helm","status":"deployed","version":"1"},"namespace":"shop","revision":1,"status":"deployed","deployedAt":"<time-step-5>"}
  - run: helm diff upgrade drifted ./ --namespace=shop --install --reset-values --dry-run=server --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      []
  - run: helm diff upgrade drifted ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=structured --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      [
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
                "theirs": "hand"
              }
            }
          ]
        },
        {
          "name": "shop, odd-keys, DeviceClass (resource.k8s.io)",
          "changeType": "MODIFY",
          "resourceStatus": {
            "oldExists": false,
            "newExists": false
          }
        },
        {
          "apiVersion": "v1",
          "kind": "ConfigMap",
          "namespace": "shop",
          "name": "relabelled",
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
              "oldValue": "Helm",
              "newValue": "old"
            },
            {
              "path": "metadata.labels",
              "field": "app.kubernetes.io/managed-by",
              "change": "replace",
              "oldValue": "Other",
              "newValue": "Helm"
            }
          ]
        },
        {
          "apiVersion": "apps/v1",
          "kind": "Deployment",
          "namespace": "shop",
          "name": "states-a-default",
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
          "name": "deleted",
          "changeType": "ADD",
          "resourceStatus": {
            "oldExists": false,
            "newExists": true
          }
        }
      ]
    stderr: |
      Warning: failed to build structured entry for shop, odd-keys, DeviceClass (resource.k8s.io) (kind: DeviceClass, changeType: MODIFY): Invalid JSON Document
  - run: helm diff upgrade drifted ./ --namespace=shop --install --reset-values --dry-run=server --three-way-merge --no-hooks --output=diff --no-color
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      shop, null-map-is-filled, ConfigMap (v1) has changed:
        apiVersion: v1
      - data:
      -   theirs: hand
        kind: ConfigMap
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: null-map-is-filled
          namespace: shop
      shop, odd-keys, DeviceClass (resource.k8s.io) has changed:
        apiVersion: resource.k8s.io/v1
        kind: DeviceClass
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: odd-keys
        spec:
          config:
          - opaque:
              driver: example.com
              parameters:
      -         "": {}
      -         "0": {}
      -         1a: {}
      -         "007": {}
      +         "":
      +           m:
      +             x: 1
      +         "0":
      +           m:
      +             x: 1
      +         1a:
      +           m:
      +             x: 1
      +         "007":
      +           m:
      +             x: 1
                added:
                  a:
                    m:
      -               x: 2
      +               x: 1
                added.a:
                  k: 1
      -           m:
      -             x: 1
                list:
                  a:
                    m:
      -             - 2
      -         list.a: {}
      +             - 1
      +         list.a:
      +           m:
      +             x: 1
                map:
                  a:
                    m:
      -               x: 2
      -         map.a: {}
      +               x: 1
      +         map.a:
      +           m:
      +             x: 1
                rows:
      -         - - {}
      +         - - m:
      +               x: 1
      +           - m:
      +               x: 1
                same:
                  a:
                    m:
                      x: 1
      -         same.a: {}
      +         same.a:
      +           m:
      +             x: 1
                scalar:
                  a:
                    m:
      -               x: 2
      +               x: 1
                scalar.a:
      -           m: 2
      +           m: 1
                x:
                - 1
                - m:
                    x: 1
      -         x[1]: {}
      +         x[1]:
      +           m:
      +             x: 1
      shop, relabelled, ConfigMap (v1) has changed:
        apiVersion: v1
        data:
      -   a: Helm
      +   a: old
        kind: ConfigMap
        metadata:
          labels:
      -     app.kubernetes.io/managed-by: Other
      +     app.kubernetes.io/managed-by: Helm
          name: relabelled
          namespace: shop
      shop, states-a-default, Deployment (apps) has changed:
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          labels:
            app.kubernetes.io/managed-by: Helm
          name: states-a-default
          namespace: shop
        spec:
          progressDeadlineSeconds: 600
          replicas: 0
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              a: b
          strategy:
      -     type: Recreate
      +     rollingUpdate:
      +       maxSurge: 25%
      +       maxUnavailable: 25%
      +     type: RollingUpdate
          template:
            metadata:
              labels:
                a: b
            spec:
              containers:
              - image: web
                imagePullPolicy: Always
                name: web
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              terminationGracePeriodSeconds: 30
      shop, deleted, ConfigMap (v1) has been added:
      - 
      + apiVersion: v1
      + data:
      +   a: old
      + kind: ConfigMap
      + metadata:
      +   name: deleted
      +   namespace: shop
