format: 2
scenario: deleted-owners
description: A chart drops objects that own others, or that only look as if a delete would take something along. Each release and object is named after its case. The release `live` creates the objects as hooks, so that they have no owning release.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:a41274d2dfdc58b0b71923c72e8f65326dcb84bb1cc832a3d752419d684c323e
scenario_digest: sha256:fe28e7c197edb7e45644ce17b11e422c
steps:
- preview: preview
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/objects.yaml: |
      owned-by-hand: [{name: released}, {name: child}]
      owned-by-the-chart: [{name: child-of-another, metadata: {ownerReferences: [{{ template "owner" "dropped" }}]}}]
      harmless:
        - {name: has-another-owner, metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: other, uid: other}]}}
        - {name: child-hook, hook: pre-delete, metadata: {ownerReferences: [{{ template "owner" "dropped" }}]}}
        - {name: becomes-a-kept-install-hook, hook: pre-install, metadata: {annotations: {helm.sh/resource-policy: keep}}}
        - {name: generated-, metadata: {generateName: generated-}}
        - {name: in-the-kept-namespace, metadata: {namespace: kept-by-hand}}
        - {kind: StatefulSet, name: new, {{ template "claims" }} }
        - {apiVersion: example.com/v1, kind: Gadget, name: loses-its-definition}
        - {apiVersion: example.com/v1, kind: Lever, name: of-a-dropped-hook}
        - { {{ template "kind" "Spring" }}, hook: pre-upgrade, deletePolicy: hook-succeeded}
        - {name: test-twice, hook: test}
        - {name: test-twice, hook: "test,test-success"}
        - {name: no/name, hook: pre-delete}
        - {name: in-no-namespace, hook: pre-delete, metadata: {namespace: "a%b"}}
        - {kind: List, name: list, hook: pre-delete, items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: in-a-list-of-hooks}}]}
      neighbour: [{name: dropped, hook: test}]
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
    cases/templates/_owner.tpl: |
      {{- define "owner" }}{apiVersion: v1, kind: ConfigMap, name: {{ . }}, uid: "{{ lookup "v1" "ConfigMap" "shop" . | dig "metadata" "uid" "" }}"}{{ end }}
      {{- define "kind" }}apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, name: {{ lower . }}s.example.com, spec: {group: example.com, scope: Cluster, names: {kind: {{ . }}, plural: {{ lower . }}s}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}{{ end }}
      {{- define "claims" }}spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}}]}{{ end }}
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
        name: kept-child
        tool: helm
        options:
          release: kept-child
          namespace: shop
          chart: ./
      - path: cases
        name: owned-by-hand
        tool: helm
        options:
          release: owned-by-hand
          namespace: shop
          chart: ./
      - path: cases
        name: owned-by-the-chart
        tool: helm
        options:
          release: owned-by-the-chart
          namespace: shop
          chart: ./
      - path: cases
        name: cannot-be-looked-up
        tool: helm
        options:
          release: cannot-be-looked-up
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all cannot-be-looked-up --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: in-an-impossible-namespace
        namespace: ..

  - run: helm template cannot-be-looked-up ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template "\n"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &install |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:29:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 0)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: invalid namespace "..": [may not be '..']
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *install
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all kept-child --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped-too
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kept-child

  - run: helm template kept-child ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","dropped"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"dropped","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","dropped-too"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"dropped-too","namespace":"shop","uid":"<uid-2>"}}}
          {"name":["v1","ConfigMap","shop","kept-child"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","helm.sh/resource-policy":"keep"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/resource-policy":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"kept-child","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-3>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.kept-child.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all owned-by-hand --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: released
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: dropped
          uid: <uid-1>
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: child

  - run: helm template owned-by-hand ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: released

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: child
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","released"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"released","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","child"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"child","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","shop","dropped"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"dropped","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.owned-by-hand.v2"],"object":{}}

      MANIFEST:

  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all owned-by-the-chart --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: child-of-another

  - run: helm template owned-by-the-chart ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: child-of-another
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: dropped
          uid: <uid-1>
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","child-of-another"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-7>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"child-of-another","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"stays","uid":"<uid-7>"}],"uid":"<uid-8>"}}}
          {"name":["v1","ConfigMap","shop","dropped"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"dropped","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.owned-by-the-chart.v2"],"object":{}}

      MANIFEST:

- preview: harmless
  files:
    same-release/Chart.yaml: |-
      {apiVersion: v2, name: same-release, version: 1.0.0}
    same-release/templates/dropped.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped}}
    sluiceway.yaml: |
      stacks:
        - {path: cases, name: harmless, tool: helm, options: {release: harmless, namespace: shop, chart: ./}}
        - {path: cases, name: neighbour, tool: helm, options: {release: neighbour, namespace: shop, chart: ./}}
        - {path: same-release, tool: helm, options: {release: harmless, namespace: shop, chart: ./}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all harmless --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |
      deployed 1 {  }
      ---
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped-child
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: has-another-owner
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: other
          uid: other
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: half-annotated
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: no-release-name
      ---
      apiVersion: v1
      data:
        a: one
      kind: ConfigMap
      metadata:
        name: shares-its-annotations
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: becomes-a-kept-install-hook
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        generateName: generated-
        name: generated-
      ---
      apiVersion: v1
      kind: Namespace
      metadata:
        name: kept-by-hand
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: in-the-kept-namespace
        namespace: kept-by-hand
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        annotations:
          helm.sh/resource-policy: keep
        name: kept
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        volumeClaimTemplates:
        - metadata:
            name: data
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: widgets.example.com
      spec:
        group: example.com
        names:
          kind: Widget
          plural: widgets
        scope: Cluster
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
          served: true
          storage: true
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        name: dropped-with-its-kind
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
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
          served: true
          storage: true
      ---
      apiVersion: example.com/v1
      kind: Gadget
      metadata:
        name: loses-its-definition
      ---
      apiVersion: example.com/v1
      kind: Lever
      metadata:
        name: of-a-dropped-hook

      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: child-hook
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: dropped
          uid: <uid-1>
      ---
      apiVersion: example.com/v1
      kind: Widget
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: hook-of-a-dropped-kind
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        annotations:
          helm.sh/hook: pre-install
        name: levers.example.com
      spec:
        group: example.com
        names:
          kind: Lever
          plural: levers
        scope: Cluster
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
          served: true
          storage: true
  - run: helm template harmless ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: has-another-owner
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: other
          uid: other

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        generateName: generated-
        name: generated-

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: in-the-kept-namespace
        namespace: kept-by-hand

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: new
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Delete
        volumeClaimTemplates:
        - metadata:
            name: data

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata:
        name: loses-its-definition

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata:
        name: of-a-dropped-hook
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: child-hook
        ownerReferences:
        - apiVersion: v1
          kind: ConfigMap
          name: dropped
          uid: <uid-1>

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-install
          helm.sh/resource-policy: keep
        name: becomes-a-kept-install-hook

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: test-twice

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test,test-success
        name: test-twice

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: no/name

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: in-no-namespace
        namespace: a%b

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        annotations:
          helm.sh/hook: pre-upgrade
          helm.sh/hook-delete-policy: hook-succeeded
        name: springs.example.com
      spec:
        group: example.com
        names:
          kind: Spring
          plural: springs
        scope: Cluster
        versions:
        - name: v1
          schema:
            openAPIV3Schema:
              type: object
          served: true
          storage: true

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      items:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: in-a-list-of-hooks
      kind: List
      metadata:
        annotations:
          helm.sh/hook: pre-delete
        name: list

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-18>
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
          {"name":["v1","ConfigMap","shop","has-another-owner"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"has-another-owner","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-9>"}}}
          {"name":["v1","ConfigMap","shop","generated-"],"object":{}}
          {"name":["v1","ConfigMap","kept-by-hand","in-the-kept-namespace"],"object":{}}
          {"name":["apps/v1","StatefulSet","shop","new"],"object":{}}
          {"name":["example.com/v1","Gadget","shop","loses-its-definition"],"object":{}}
          {"name":["example.com/v1","Lever","shop","of-a-dropped-hook"],"object":{}}
          {"name":["v1","ConfigMap","shop","child-hook"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"child-hook","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-10>"}}}
          {"name":["v1","ConfigMap","shop","becomes-a-kept-install-hook"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","in-a-list-of-hooks"],"object":{}}
          {"name":["v1","ConfigMap","shop","dropped"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"dropped","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","shop","dropped-child"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}},"f:ownerReferences":{"k:{\"uid\":\"<uid-1>\"}":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"dropped-child","namespace":"shop","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"dropped","uid":"<uid-1>"}],"uid":"<uid-11>"}}}
          {"name":["v1","ConfigMap","shop","half-annotated"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","meta.helm.sh/release-name":"other"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"half-annotated","namespace":"shop","uid":"<uid-12>"}}}
          {"name":["v1","ConfigMap","shop","no-release-name"],"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","meta.helm.sh/release-name":"a b","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"no-release-name","namespace":"shop","uid":"<uid-13>"}}}
          {"name":["v1","ConfigMap","shop","shares-its-annotations"],"object":{"apiVersion":"v1","data":{"a":"one"},"kind":"ConfigMap","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade","meta.helm.sh/release-name":"harmless","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"},{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}}}},"manager":"colleague","operation":"Apply","time":"<time-step-7>"}],"name":"shares-its-annotations","namespace":"shop","uid":"<uid-14>"}}}
          {"name":["v1","Namespace","","kept-by-hand"],"object":{"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{"helm.sh/hook":"pre-install","helm.sh/resource-policy":"keep"},"creationTimestamp":"<time-step-4>","labels":{"kubernetes.io/metadata.name":"kept-by-hand"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/resource-policy":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"kept-by-hand","uid":"<uid-15>"},"spec":{"finalizers":["kubernetes"]}}}
          {"name":["apps/v1","StatefulSet","shop","kept"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}},"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"widgets.example.com","uid":"<uid-16>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Widget","","dropped-with-its-kind"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","gadgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"helm.sh/hook":"pre-install","helm.sh/resource-policy":"keep"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{},"f:helm.sh/resource-policy":{}}},"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"gadgets.example.com","uid":"<uid-17>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Gadget","listKind":"GadgetList","plural":"gadgets","singular":"gadget"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["example.com/v1","Gadget","","loses-its-definition"],"object":{}}
          {"name":["example.com/v1","Lever","","of-a-dropped-hook"],"object":{}}
          {"name":["example.com/v1","Widget","","hook-of-a-dropped-kind"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{"helm.sh/hook":"pre-install"},"creationTimestamp":"<time-step-4>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}},"f:spec":{"f:group":{},"f:names":{"f:kind":{},"f:plural":{}},"f:scope":{},"f:versions":{}}},"manager":"helm","operation":"Apply","time":"<time-step-4>"}],"name":"levers.example.com","uid":"<uid-18>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Lever","listKind":"LeverList","plural":"levers","singular":"lever"},"scope":"Cluster","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["v1","PersistentVolumeClaim","shop","data-kept-0"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","finalizers":["kubernetes.io/pvc-protection"],"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{"f:storage":{}}},"f:storageClassName":{}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"data-kept-0","namespace":"shop","uid":"<uid-19>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","PersistentVolumeClaim","shop","data-new-0"],"object":{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{"helm.sh/hook":"pre-upgrade"},"creationTimestamp":"<time-step-5>","finalizers":["kubernetes.io/pvc-protection"],"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:helm.sh/hook":{}}},"f:spec":{"f:accessModes":{},"f:resources":{"f:requests":{"f:storage":{}}},"f:storageClassName":{}}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"data-new-0","namespace":"shop","uid":"<uid-20>"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},"storageClassName":"none","volumeMode":"Filesystem"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-4>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.harmless.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.harmless.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-10>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"harmless","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-10>"}],"name":"sh.helm.release.v1.harmless.v1","namespace":"shop","uid":"<uid-21>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

  - run: helm version --short=true
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: helm template neighbour ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |2+

      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        annotations:
          helm.sh/hook: test
        name: dropped

