description: >-
  Each stack has made-up SOPS ciphertext in another place, and is refused. Only in meant.yaml something will decrypt
  it.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: files/whole-file.yaml, tool: kubectl}
  - {path: files/kind-encrypted.yaml, tool: kubectl}
  - {path: files/name-encrypted.yaml, tool: kubectl}
  - {path: files/in-a-list.yaml, tool: kubectl}
  - {path: files/in-folded-base64.yaml, tool: kubectl}
  - {path: files/in-binary-data.yaml, tool: kubectl}
  - {path: files/in-base64-at-0.yaml, tool: kubectl}
  - {path: files/in-base64-at-1.yaml, tool: kubectl}
  - {path: files/in-base64-at-2.yaml, tool: kubectl}
  - {path: files/not-allowed.yaml, tool: kubectl}
  - {path: files/custom-kind.yaml, tool: kubectl}
  - {path: overlays/resource, tool: kubectl}
  - {path: overlays/kustomization, tool: kubectl}
  - {path: overlays/patch, tool: kubectl}
  - {path: overlays/env-file, tool: kubectl}
  - {path: overlays/named-file, tool: kubectl}
  - {path: overlays/literal, tool: kubectl}
  - {path: overlays/inline, tool: kubectl}
  - {path: meant.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: files/whole-file.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: files/kind-encrypted.yaml
    text: |
      apiVersion: v1
      kind: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      metadata:
        name: a
        annotations: {sluiceway.dev/allow-ciphertext: "true"}
  - write: files/name-encrypted.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: files/in-a-list.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        args:
          - ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: files/in-folded-base64.yaml
    text: |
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
  - write: files/in-binary-data.yaml
    text: |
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
  - write: files/in-base64-at-0.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: RU5DW0FFUzI1Nl9HQ00sZGF0YTpjMlZoYkdWayxpdjphWFk9LHRhZzpkR0ZuLHR5cGU6c3RyXQ==
  - write: files/in-base64-at-1.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: eEVOQ1tBRVMyNTZfR0NNLGRhdGE6YzJWaGJHVmssaXY6YVhZPSx0YWc6ZEdGbix0eXBlOnN0cl0=
  - write: files/in-base64-at-2.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        a: eHhFTkNbQUVTMjU2X0dDTSxkYXRhOmMyVmhiR1ZrLGl2OmFYWT0sdGFnOmRHRm4sdHlwZTpzdHJd
  - write: files/not-allowed.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: "false"}}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: files/custom-kind.yaml
    text: |
      apiVersion: example.com/v1
      kind: Gear
      metadata: {name: a}
      spec:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/resource/kustomization.yaml
    text: "resources: [base]\n"
  - write: overlays/resource/base/kustomization.yaml
    text: "resources: [plain.yaml, a.yaml]\n"
  - write: overlays/resource/base/plain.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  - write: overlays/resource/base/a.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/kustomization/kustomization.yaml
    text: |
      namePrefix: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/patch/kustomization.yaml
    text: |
      resources: [a.yaml]
      patches: [{path: meant.yaml}, {path: patch.yaml}]
  - write: overlays/patch/a.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  - write: overlays/patch/meant.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      data:
        b: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/patch/patch.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/env-file/kustomization.yaml
    text: |
      configMapGenerator: [{name: meant, files: [meant.env], options: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}}]
      secretGenerator: [{name: meant, envs: [meant.env], options: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}}, {name: a, envs: [a.env]}]
  - write: overlays/env-file/a.env
    text: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/env-file/meant.env
    text: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/named-file/kustomization.yaml
    text: "configMapGenerator: [{name: a, files: [key=a.env]}]\n"
  - write: overlays/named-file/a.env
    text: |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/literal/kustomization.yaml
    text: |
      secretGenerator:
        - name: a
          literals:
            - b=plain
            - a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/inline/kustomization.yaml
    text: |
      resources: [a.yaml]
      commonAnnotations:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlays/inline/a.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  - write: kinds.yaml
    text: |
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
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: meant.yaml
    text: |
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
  - preview: recorded
