description: >-
  Someone changes the cluster between a deploy's preview and its upgrade, and each step is named after that change. Until
  helm has started, the deploy stops and writes nothing.
example: helm-cases
repository: octo-org/shop
stacks:
  - {path: cases, name: cases, tool: helm, deployTimeout: 20, options: {release: cases, namespace: shop, chart: ./}}
steps:
  - write: cases/objects.yaml
    text: |
      {{- $switch := (lookup "v1" "ConfigMap" "shop" "switch").data | default dict }}
      {{- if $switch.broken }}{{ fail "broken" }}{{ end }}
      cases:
        - {only: install, name: settings, data: {a: one, b: one, c: one}}
        - {only: upgrade, name: settings, data: {a: two, b: one, c: one}}
        - {name: second, data: {a: one}}
        - {only: install, name: dropped}
        - {only: install, name: dropped-too}
        - {name: hook, hook: pre-upgrade}
        - {name: looked-up, data: {a: "{{ $switch.text }}"}}
        - {name: "named-{{ $switch.text | default "plainly" }}", hook: post-upgrade}
        - {name: "test-{{ $switch.text | default "plainly" }}", hook: test}
  - write: marked.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: dropped
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: cases, meta.helm.sh/release-namespace: shop}
  - outside: [helm, install, cases, ./cases, --namespace=shop]
  - deploy: recorded
    name: makes-a-dropped-object-anew
    meanwhile:
      - {outside: [kubectl, delete, configmap/dropped-too, --namespace=shop], after: sluiceway-live, before: helm template}
      - {outside: [kubectl, replace, --force, --namespace=shop, -f, marked.yaml], before: helm template}
  - deploy: recorded
    name: keeps-a-dropped-object
    meanwhile:
      - {outside: [kubectl, annotate, configmap/dropped, --namespace=shop, helm.sh/resource-policy=keep], after: sluiceway-live, before: helm template}
  - deploy: recorded
    name: rolls-back
    meanwhile:
      - {outside: [helm, rollback, cases, "1", --namespace=shop], after: sluiceway-live, before: helm template}
  - deploy: recorded
    name: takes-the-name-of-a-hook
    meanwhile:
      - {outside: [kubectl, create, configmap, hook, --namespace=shop], after: sluiceway-live, before: helm template}
  - outside: [kubectl, delete, configmap/hook, --namespace=shop]
  - {edit: marked.yaml, old: "name: dropped", new: "name: hook"}
  - deploy: recorded
    name: hands-an-object-to-a-hook
    meanwhile:
      - {outside: [kubectl, create, --namespace=shop, -f, marked.yaml], after: sluiceway-live, before: helm template}
  - deploy: recorded
    name: changes-what-the-chart-looks-up
    meanwhile:
      - {outside: [kubectl, create, configmap, switch, --namespace=shop, --from-literal=text=one], after: sluiceway-live, before: helm template}
  - deploy: recorded
    name: changes-it-after-an-outdated-approval
    hash: "0123456789abcdef"
    meanwhile:
      - {outside: [kubectl, delete, configmap/switch, --namespace=shop], after: sluiceway-live, before: helm template}
  - deploy: recorded
    name: breaks-the-render
    meanwhile:
      - {outside: [kubectl, create, configmap, switch, --namespace=shop, --from-literal=broken=yes], after: sluiceway-live, before: helm template}
  - outside: [kubectl, delete, configmap/switch, --namespace=shop]
  - deploy: recorded
    name: gives-an-object-to-another-release
    meanwhile:
      - {outside: [kubectl, annotate, --overwrite, configmap/second, --namespace=shop, meta.helm.sh/release-name=other], after: sluiceway-live, before: helm template}
  - outside: [kubectl, annotate, --overwrite, configmap/second, --namespace=shop, meta.helm.sh/release-name=cases]
  # From here on helm starts. It refuses a release that another deploy is at work on.
  - {write: cases/revisions.yaml, text: "cases: {3: {status: pending-upgrade}}"}
  - deploy: recorded
    name: starts-another-deploy
    meanwhile:
      - outside: [helm, install, history, ./cases, --namespace=shop]
  - outside: [kubectl, delete, secret/sh.helm.release.v1.cases.v3, --namespace=shop]
  # Helm 4 fails on the conflicts, and so does its rollback. Helm 3 overwrites the fields.
  # Only two readings tell what a failed deploy left, so the colleague's changes count as its own.
  - write: marked.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {b: two, c: two}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: second}, data: {a: two}}
  - deploy: recorded
    name: takes-fields
    meanwhile:
      - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, marked.yaml]
