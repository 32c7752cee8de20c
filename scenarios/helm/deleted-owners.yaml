description: >-
  A chart drops objects that own others, or that only look as if a delete would take something along. Each release and
  object is named after its case. The release `live` creates the objects as hooks, so that they have no owning release.
example: helm-cases
repository: octo-org/shop
showInputs: true
stacks:
  - {path: cases, name: kept-child, tool: helm, options: {release: kept-child, namespace: shop, chart: ./}}
  - {path: cases, name: owned-by-hand, tool: helm, options: {release: owned-by-hand, namespace: shop, chart: ./}}
  - {path: cases, name: owned-by-the-chart, tool: helm, options: {release: owned-by-the-chart, namespace: shop, chart: ./}}
  - {path: cases, name: cannot-be-looked-up, tool: helm, options: {release: cannot-be-looked-up, namespace: shop, chart: ./}}
steps:
  - {edit: cases/templates/history.yaml, old: '.Files.Get "revisions.yaml"', new: 'tpl (.Files.Get "revisions.yaml") .'}
  - write: cases/templates/_owner.tpl
    text: |
      {{- define "owner" }}{apiVersion: v1, kind: ConfigMap, name: {{ . }}, uid: "{{ lookup "v1" "ConfigMap" "shop" . | dig "metadata" "uid" "" }}"}{{ end }}
      {{- define "kind" }}apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, name: {{ lower . }}s.example.com, spec: {group: example.com, scope: Cluster, names: {kind: {{ . }}, plural: {{ lower . }}s}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}{{ end }}
      {{- define "claims" }}spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}}]}{{ end }}
  - write: cases/objects.yaml
    text: |
      {{- $owned := printf "ownerReferences: [%s]" (include "owner" "dropped") }}
      {{- $keep := "annotations: {helm.sh/resource-policy: keep}" }}
      live:
        - {hook: pre-install, name: dropped}
        - {hook: pre-install, name: dropped-too}
        - {hook: pre-install, name: stays}
        - {hook: pre-install, {{ template "kind" "Widget" }} }
        - {hook: pre-install, {{ template "kind" "Gadget" }}, metadata: { {{ $keep }} } }
        - {hook: pre-install, {{ template "kind" "Lever" }} }
        - {hook: pre-install, kind: Namespace, name: kept-by-hand, metadata: { {{ $keep }} } }
        - {hook: pre-upgrade, name: kept-child, metadata: { {{ $owned }}, {{ $keep }} } }
        - {hook: pre-upgrade, name: released, metadata: { {{ $owned }} } }
        - {hook: pre-upgrade, name: child, metadata: { {{ $owned }} } }
        - {hook: pre-upgrade, name: dropped-child, metadata: { {{ $owned }} } }
        - {hook: pre-upgrade, name: has-another-owner, metadata: { {{ $owned }} } }
        - {hook: pre-upgrade, name: child-hook, metadata: { {{ $owned }} } }
        - {hook: pre-upgrade, name: child-of-another, metadata: {ownerReferences: [{{ template "owner" "stays" }}]}}
        - {hook: pre-upgrade, name: half-annotated, metadata: {annotations: {meta.helm.sh/release-name: other}}}
        - {hook: pre-upgrade, name: no-release-name, metadata: {annotations: {meta.helm.sh/release-name: "a b", meta.helm.sh/release-namespace: shop}}}
        - {hook: pre-upgrade, name: shares-its-annotations, metadata: {annotations: {meta.helm.sh/release-name: harmless, meta.helm.sh/release-namespace: shop}}}
        {{- range list "kept" "new" }}
        - {hook: pre-upgrade, kind: PersistentVolumeClaim, name: data-{{ . }}-0, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        {{- end }}
  - outside: [helm, install, live, ./cases, --namespace=shop]
  - outside: [helm, upgrade, live, ./cases, --namespace=shop]
  - write: live.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: shares-its-annotations, annotations: {meta.helm.sh/release-name: harmless, meta.helm.sh/release-namespace: shop}}
      data: {a: one}
  - outside: [kubectl, apply, --server-side, --field-manager=colleague, --namespace=shop, -f, live.yaml]
  - remove: live.yaml
  - write: cases/revisions.yaml
    text: |
      kept-child: {1: {objects: [{name: dropped}, {name: dropped-too}, {name: kept-child}]}}
      # The chart removes the owner of the first child, so the reason names the second.
      owned-by-hand: {1: {objects: [{name: dropped}, {name: released, metadata: {ownerReferences: [{{ template "owner" "dropped" }}]}}, {name: child}]}}
      owned-by-the-chart: {1: {objects: [{name: dropped}, {name: child-of-another}]}}
      cannot-be-looked-up: {1: {objects: [{name: in-an-impossible-namespace, metadata: {namespace: ..}}]}}
      harmless:
        1:
          objects:
            - {name: dropped}
            - {name: dropped-child}
            - {name: has-another-owner, metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: other, uid: other}]}}
            - {name: child-hook, hook: pre-delete, metadata: {ownerReferences: [{{ template "owner" "dropped" }}]}}
            - {name: half-annotated}
            - {name: no-release-name}
            - {name: shares-its-annotations, data: {a: one}}
            - {name: becomes-a-kept-install-hook}
            - {name: generated-, metadata: {generateName: generated-}}
            - {kind: Namespace, name: kept-by-hand}
            - {name: in-the-kept-namespace, metadata: {namespace: kept-by-hand}}
            - {kind: StatefulSet, name: kept, metadata: {annotations: {helm.sh/resource-policy: keep}}, {{ template "claims" }} }
            - { {{ template "kind" "Widget" }} }
            - {kind: Widget, name: dropped-with-its-kind}
            - {kind: Widget, name: hook-of-a-dropped-kind, hook: pre-delete}
            - { {{ template "kind" "Gadget" }} }
            - {apiVersion: example.com/v1, kind: Gadget, name: loses-its-definition}
            - { {{ template "kind" "Lever" }}, hook: pre-install}
            - {apiVersion: example.com/v1, kind: Lever, name: of-a-dropped-hook}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - remove: cases/templates/history.yaml
  - write: cases/objects.yaml
    text: |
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
  - preview: recorded
  # Neither a test of another stack, nor a stack with the same release, keeps an object from being deleted.
  - {write: same-release/Chart.yaml, text: "{apiVersion: v2, name: same-release, version: 1.0.0}"}
  - {write: same-release/templates/dropped.yaml, text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: dropped}}"}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: cases, name: harmless, tool: helm, options: {release: harmless, namespace: shop, chart: ./}}
        - {path: cases, name: neighbour, tool: helm, options: {release: neighbour, namespace: shop, chart: ./}}
        - {path: same-release, tool: helm, options: {release: harmless, namespace: shop, chart: ./}}
  - {preview: recorded, name: harmless, stack: "cases:harmless"}
