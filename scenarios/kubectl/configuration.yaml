description: >-
  What `sluiceway check` says about the options and the files of kubectl stacks. Each line of sluiceway.yaml is a case.
example: kubernetes-basic
repository: octo-org/shop
steps:
  - {write: nested/b/kustomization.yaml, text: "{}\n"}
  - {write: nested/a/deeper/Kustomization, text: "{}\n"}
  - {write: nested/map.yaml, text: "{}\n"}
  - {write: nested-too/z/kustomization.yaml, text: "{}\n"}
  - {write: nested-too/a/kustomization.yml, text: "{}\n"}
  - {write: no-manifest/notes.txt, text: "Nothing.\n"}
  - {write: no-manifest/directory.yaml/notes.txt, text: "Nothing.\n"}
  - write: sluiceway.yaml
    text: |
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
  - {check: recorded, name: wrong-options}
  - write: sluiceway.yaml
    text: |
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
  - {check: recorded, name: wrong-paths}

  # Made-up ciphertext. Only a file with lastmodified in its metadata can be decrypted.
  - write: plain/pasted.yaml
    text: &pasted |
      apiVersion: v1
      kind: Secret
      metadata: {name: pasted}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: plain/decryptable.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: decryptable}
      stringData:
        a: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        lastmodified: "2020-01-01T00:00:00Z"
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: plain/below/unparsable-and-incomplete.yaml
    text: &incomplete |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: plain/unparsable-and-pasted.yaml
    text: &only-a-value |
      items: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlay/kustomization.yaml
    text: |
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
  - {write: overlay/resource.yaml, text: *pasted}
  - {write: overlay/only-a-value.yaml, text: *only-a-value}
  - {write: overlay/patch.yaml, text: *incomplete}
  - {write: overlay/merge-patch.yaml, text: *incomplete}
  - write: overlay/json-patch.yaml
    text: |
      [a list, and not an object]
      ---
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlay/unreadable.yaml
    text: |
      a: [
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlay/meant.yaml
    text: |
      ---
      kind: List
      items:
        - {kind: Secret, metadata: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}, a: "ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"}
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: overlay/old.env
    text: &env |
      a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
      sops_mac=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - {write: overlay/twice.env, text: *env}
  - {write: component/kustomization.yaml, text: "secretGenerator: [{name: a, envs: [a.env]}]\n"}
  - {write: component/a.env, text: *env}
  - write: allowed-by-common-annotations/kustomization.yaml
    text: |
      commonAnnotations: {sluiceway.dev/allow-ciphertext: "true"}
      secretGenerator: [{name: a, literals: ["a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"]}]
  - write: allowed-by-generator-options/kustomization.yaml
    text: |
      generatorOptions: {annotations: {sluiceway.dev/allow-ciphertext: "true"}}
      secretGenerator: [{name: a, literals: ["a=ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]"]}]
  - write: encrypted-kustomization/kustomization.yaml
    text: |
      resources: [../plain/pasted.yaml]
      sops:
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: metadata-alone/kustomization.yaml
    text: |
      sops:
        lastmodified: "2020-01-01T00:00:00Z"
        mac: ENC[AES256_GCM,data:c2VhbGVk,iv:aXY=,tag:dGFn,type:str]
  - write: sluiceway.yaml
    text: |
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
  - {check: recorded, name: warnings}
