description: >-
  A destroy reaches objects through claim policies and hooks, and a living stack has some of them. An upgrade drops what
  that stack has, but deletes none of it. Each object is named after its case.
example: helm-cases
repository: octo-org/shop
values: true
showInputs: true
showInternals: true
stacks:
  - {path: cases, name: destroyed, tool: helm, destroy: true, options: {release: destroyed, namespace: shop, chart: ./}}
  - {path: cases, name: upgraded, tool: helm, options: {release: upgraded, namespace: shop, chart: ./, valuesFiles: [secrets.yaml]}}
  - {path: cases, name: living, tool: helm, options: {release: living, namespace: shop, chart: ./}}
steps:
  # Without its service account a workload gets no pods. In default, the recorder does not wait for them.
  - write: cases/objects.yaml
    text: |
      {{- define "claim" }}{storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}{{ end }}
      {{- define "set" }}replicas: 2, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, volumeClaimTemplates: [{metadata: {name: data}, spec: {{ template "claim" }} }], selector: {matchLabels: {a: {{ . }} }}, template: {metadata: {labels: {a: {{ . }} }}, spec: {serviceAccountName: none, containers: [{name: web, image: web}]}}{{ end }}
      {{- $ours := "labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: destroyed, meta.helm.sh/release-namespace: shop}" }}
      history:
        {{- range $name := list "policy-by-hand" "kept" }}
        {{- range $ordinal := until 2 }}
        - {hook: pre-install, kind: PersistentVolumeClaim, name: data-{{ $name }}-{{ $ordinal }}, metadata: {namespace: default}, spec: {{ template "claim" }} }
        {{- end }}
        - {hook: post-install, kind: StatefulSet, name: {{ . }}, metadata: {namespace: default, {{ $ours }} }, spec: { {{ template "set" . }} }}
        {{- end }}
        {{- range list "shop" "kept" "replaced-by-a-hook" "deleted-by-a-hook" "left-by-a-hook" "plain-and-hook" }}
        - {hook: pre-install, name: {{ . }}, metadata: { {{ $ours }} } }
        {{- end }}
        - {hook: pre-install, name: dropped}
        - {hook: pre-install, name: dropped-hook}
  - write: cases/revisions.yaml
    text: |
      destroyed:
        1:
          objects:
            - {kind: StatefulSet, name: policy-by-hand, metadata: {namespace: default}, spec: &claims {volumeClaimTemplates: [{metadata: {name: data}}]}}
            - {kind: StatefulSet, name: kept, metadata: {namespace: default, annotations: &keep {helm.sh/resource-policy: keep}}, spec: *claims}
            # The claims of this namespace are not listed for either of these.
            - {kind: StatefulSet, name: without-claims}
            - {kind: Deployment, name: no-stateful-set, spec: *claims}
            - {name: shop}
            - {name: kept, metadata: {annotations: *keep}}
            - {name: replaced-by-a-hook, hook: pre-delete}
            - {name: deleted-by-a-hook, hook: pre-delete, deletePolicy: "before-hook-creation,hook-succeeded"}
            - {name: left-by-a-hook, hook: pre-install}
            - {name: plain-and-hook}
            - {name: plain-and-hook, hook: pre-install}
            - {kind: Job, name: farewell, hook: pre-delete}
      upgraded: {1: {objects: [{name: dropped}, {name: already-gone}, {name: dropped-hook, hook: pre-install}]}}
  - outside: [helm, install, history, ./cases, --namespace=shop]
  - remove: cases/revisions.yaml
  - remove: cases/templates/history.yaml
  # The comment shifts the second list, so nothing in it counts as stored in clear.
  - write: cases/secrets.yaml
    text: |
      aligned:
          - name_unencrypted: shown-one
            password: ENC[AES256_GCM,data:W1c4wJxvcnX8rov6yqAEjIFhOMPM,iv:2rA8KVd9uP/eyaKdVSZGTQUGaqeLcBBho9d3OFYmM8s=,tag:C81TjlJDWqD/wgwnTfYn1A==,type:str]
      shifted:
          - ENC[AES256_GCM,data:Hme9N+rmZWwzHJvBltlh7ZFj0n3K8NplaxhLY/fL,iv:boW2q2ACg350anWtyekSVcblpDgHYzUti6Im2JwLehw=,tag:EadpYVIux2aiPT9sQtL5CQ==,type:comment]
          - name_unencrypted: hidden-two
          - name_unencrypted: hidden-two
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBBalhyRWlFcHZ6TEo3Rm95
                  dW56Vzg0dkY2aUh6TkJON3VUamZWcFhXR1hjCmJTbm5tcGdvVGppalI4MWhmT1pk
                  MXQyVldadFNQWEU3UjJsYTN4V21zQjAKLS0tIEtOK2lmaXJONmdFZEZoVHd0a3BH
                  YkNQWHBpU0RTclhaSTl2bmluWE1wWmMKB1j1PryyLvwqupSDF8+wURvuh9AJukKb
                  QQydVUZz6A/FN+PPgJWLhsbYqjP9dKawev5RjPVRe7bUamnCV1orrg==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9
          lastmodified: "2026-12-26T20:14:22Z"
          mac: ENC[AES256_GCM,data:dYAgr6NgibO2D8lRE2JQAw5PwZkrRd2ZtU7xL/aqesL9eNhYkkKeulqEiuBCcLF55Q9la+XUS9psIq2pgOHqRlZQlcKB1O9zo1awuO3l+6afWFC7mRVXhXIQrSLjn2FFv0jcnSHkpBDn+AWqE+nueomnRei/Thctr/piXIx/leg=,iv:kq0HFZWZSY1ikbu6vQ4eXtaF8IwqsqmjGta0pI/Nhx8=,tag:0RtScH2RxVqK+qFdeObUuA==,type:str]
          unencrypted_suffix: _unencrypted
          version: 3.13.1
  - write: cases/objects.yaml
    text: |
      living: [{name: already-gone}, {name: dropped-hook}, {name: kept}]
  - preview: recorded
    name: upgraded
    stack: "cases:upgraded"
    environment: &key {SOPS_AGE_KEY: AGE-SECRET-KEY-1UW5RU2E3ADM9JAMULZ52UN80MH8TAZ9NLHLKUFHAJZ5HPGZQD93SYZ3EEH}
  - {preview: recorded, name: destroyed, stack: "cases:destroyed", environment: *key}
  - write: cases/objects.yaml
    text: |
      living:
        - {name: kept}
        - {name: replaced-by-a-hook}
        - {name: deleted-by-a-hook}
        - {kind: PersistentVolumeClaim, name: data-policy-by-hand-1, metadata: {namespace: default}}
  - {deploy: recorded, name: refused, stack: "cases:destroyed", environment: *key}
