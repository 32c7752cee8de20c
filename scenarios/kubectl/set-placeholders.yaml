description: >-
  The values of set reach plain manifests and each input of a kustomization as they are. An unused name, a placeholder
  that is left, and a missing file fail their stacks.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
values: true
stacks:
  - path: plain
    tool: kubectl
    options: {namespace: shop}
    set:
      TAG: {env: TAG}
      TEXT: {env: TEXT}
      COUNT: 3
      PORTS: {value: [{containerPort: 80}]}
      PASSWORD: {env: PASSWORD, secret: true}
  - path: overlay
    tool: kubectl
    options: {namespace: shop}
    set: {TAG: {env: TAG}, TEXT: {env: TEXT}, COUNT: 3, STAGE: prod}
  - {path: unused.yaml, tool: kubectl, set: {TAG: {env: TAG}, COUNT: 3}}
  - {path: left.yaml, tool: kubectl, set: {TAG: {env: TAG}}}
  - {path: missing, tool: kubectl, set: {STAGE: prod}}
steps:
  - write: plain/a.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: plain}
      data:
        tag: &tag ${TAG}
        alias: *tag
        key-${COUNT}: 'count ${COUNT}'
        tagged: !!str ${COUNT}
        script: |
          echo ${TAG} ${HOME}
        text: ${TEXT}
        url: db://app:${PASSWORD}@host
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: plain}
      spec:
        replicas: ${COUNT}
        selector: {matchLabels: {app: plain}}
        template:
          metadata: {labels: {app: plain}}
          spec:
            containers:
              - {name: listed, image: "web:${TAG}", ports: "${PORTS}"}
              - {name: unlisted, image: "web:${GIT_SHA}"}
  # Several JSON values in a row are not YAML.
  - write: plain/b.json
    text: |
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "first"}, "data": {"k${COUNT}": "${TEXT}"}}
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "second-${TAG}"}, "data": {"a": "${HOME}"}}
  - write: base/kustomization.yaml
    text: "resources: [web.yaml]\n"
  - write: base/web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {of-base: "${TAG}"}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: web, envFrom: [{configMapRef: {name: settings}}]}]
  - write: overlay/kustomization.yaml
    text: |
      resources: [../base]
      images: [{name: web, newTag: "${TAG}"}]
      replicas: [{name: web, count: "${COUNT}"}]
      transformers: [plugin.yaml]
      patches:
        - path: patch.yaml
        - target: {kind: Deployment}
          patch: |-
            - op: add
              path: /metadata/annotations/inline
              value: ${TEXT}
      configMapGenerator:
        - name: settings
          literals: ["literal=${TEXT}", 'quoted="${TAG}"']
          envs: ["${STAGE}.env", fixed.env]
          files: [file=file.txt]
  - write: overlay/patch.yaml
    text: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {of-patch: "${TAG}"}}}
  - write: overlay/plugin.yaml
    text: |
      {apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: plugin-patch.yaml}
  - write: overlay/plugin-patch.yaml
    text: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {of-plugin: "${STAGE}"}}}
  - write: overlay/prod.env
    text: |
      # A line break in a value starts no other key.
      env=${TEXT}
        beside="as it is"
  - write: overlay/fixed.env
    text: "fixed=${HOME}\n"
  - write: overlay/file.txt
    text: "tag ${TAG}"
  - write: unused.yaml
    text: |
      # A comment is no use of ${TAG}.
      {apiVersion: v1, kind: ConfigMap, metadata: {name: "a${COUNT}"}}
  - write: left.yaml
    text: |
      {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: bGVmdCAke1RBR30=}}
  - write: missing/kustomization.yaml
    text: "resources: ['${STAGE}.yaml']\n"
  - preview: recorded
    environment: {TAG: "1e10", TEXT: "\"a: {{ b }} # ${TAG}\nc='d'\"", PASSWORD: CANARY-secret-setting}
