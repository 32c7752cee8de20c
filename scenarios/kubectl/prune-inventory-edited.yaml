description: >-
  Each stack has an inventory that someone edited, or that is behind, or is of an earlier id of the stack.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: one.yaml, name: no-json, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: no-object, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: no-name, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: unknown-key, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: empty-name, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: number, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: nul, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: flag, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: one.yaml, name: no-list, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: own-name.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: labels.yaml, tool: kubectl, options: {namespace: shop, prune: true, inventoryLabels: {team: shop}, inventoryAnnotations: {example.com/owner: Zoë, contact: ops}}}
  - {path: new-id.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: neighbour.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
  - {path: broken.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: one.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: b}}
  - write: own-name.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-eb69673d09a3d2b0}, data: {a: b}}
  - write: labels.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled}, data: {a: b}}
  - write: new-id.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
  # It deletes nothing while another stack can't be rendered.
  - write: neighbour.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - write: broken.yaml
    text: |
      kind: [ConfigMap
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      # The inventory of one.yaml:no-json.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-21c035bc07609e65
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-json}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            ConfigMap settings
      # The inventory of one.yaml:no-object.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-6beef265f7a259df
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-object}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            ["v1","ConfigMap","settings"]
      # The inventory of one.yaml:no-name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b0f664f5b747e27f
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:no-name}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap"}
      # The inventory of one.yaml:unknown-key.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-bfb649e6d5775879
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:unknown-key}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"a","uid":"1"}
      # The inventory of one.yaml:empty-name.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b69fbb37cdd2c42e
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:empty-name}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":""}
      # The inventory of one.yaml:number.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-983a1daa14dd43cd
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:number}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":7}
      # The inventory of one.yaml:nul.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-eed359020b0cc163
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:nul}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"a\u0000"}
      # The inventory of one.yaml:flag.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b7062f4580d2d45c
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: one.yaml:flag}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"one"}
            {"apiVersion":"v1","kind":"--all","name":"a"}
      # The inventory of one.yaml:no-list.
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: sluiceway-414a42d1ad8c5cd8}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: labelled}, data: {a: b}}
      # The inventory of labels.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-85117abea6387665
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: labels.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"labelled"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: carried-over}, data: {a: b}}
      # The inventory of old-id.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b043b2d764a5cd15
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: old-id.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"carried-over"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"left-behind"}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: perhaps-moved}, data: {a: b}}
      # The inventory of neighbour.yaml.
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b8bdc1309acd51df
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: neighbour.yaml}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"perhaps-moved"}
            {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, deployed.yaml]
  - preview: recorded
