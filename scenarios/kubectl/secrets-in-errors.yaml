description: >-
  Secrets that don't have the shape of one, which kustomize and the server quote in their errors, and a diff that folds
  long secrets over lines. The snapshot also holds the files that kubectl is given, masked like the log.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
stacks:
  - {path: list-value.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: odd-keys.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: odd-config-keys.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: pod.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: literal-without-key, tool: kubectl, options: {namespace: shop}}
  - {path: literal-among-files, tool: kubectl, options: {namespace: shop}}
  - {path: folded.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: contested.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  # The ConfigMap repeats each value as a tool may print it.
  - write: list-value.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: misshapen}
      stringData:
        list: [CANARY-credentials-in-a-list, [CANARY-credentials-deeper]]
        map: {inner-key-stays: CANARY-credentials-in-a-map}
        flag: true
        nothing: null
        whole: 1234500000
        fraction: 0.00001234
        base64-as-text: c3RheXMtcmVhZGFibGU=
      data:
        no-base64: CANARY-credentials*plain
        star-in-base64: c3RheXMt*dG9v
        with-line-ends: "Q0FOQVJZLWNy\r\nZWRlbnRpYWxzLWRlY29kZWQ="
        number: 76543210
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: repeats}
      data:
        go-prints-numbers: 1.2345e+09, 1.234e-05 and 7.654321e+07
        decoded: CANARY-credentials-decoded
        not-decoded: stays-readable, stays-too
        python-prints: True None
  - edit: list-value.yaml
    old: "  flag: true"
    new: "  flag: true\n  with-a-mark-of-direction: CANARY-mail\u200emarked"
  - write: odd-keys.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: odd-keys, labels: {'not a key': a}}
      data: {'MIIE+CANARY-credentials/line': YQ==}
      stringData: {'CANARY-credentials with spaces': a, proper-key-stays: a}
  - write: odd-config-keys.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: odd-keys}
      data: {'not a key': a}
  - write: pod.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: fixed}
      spec:
        schedulerName: nobody
        automountServiceAccountToken: false
        containers: [{name: main, image: 'web:1', env: [{name: TOKEN, value: CANARY-old}]}]
  - write: literal-without-key/kustomization.yaml
    text: |
      secretGenerator: [{name: a, literals: [CANARY-credentials-alone]}]
  - write: literal-among-files/kustomization.yaml
    text: |
      secretGenerator: [{name: a, files: [key=CANARY-credentials-no-file]}]
  - write: folded.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: phrases}
      stringData:
        long: CANARY-credentials alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec romeo sierra tango
        ends-in-four: CANARY-mail zulu
        ends-in-three: CANARY-credentials-short tip
        other: CANARY-mail-beside
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: phrases}
      data:
        long: beside CANARY-mail-beside stands CANARY-credentials alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo lima mike november oscar papa quebec romeo sierra tango and no more
        four: the line is then broken right before the last word of the secret, CANARY-mail zulu and no more
        three: a last word of three letters is too short to be masked, CANARY-credentials-short tip and no more
  - write: contested.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: contested, labels: {example.com/team: a, plain: a}}, data: {key-stays-hidden: YQ==}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, pod.yaml, -f, contested.yaml]
  - {edit: pod.yaml, old: CANARY-old, new: CANARY-new}
  - preview: recorded
  - diff: recorded
    stack: folded.yaml
  # Others take fields between the preview and the apply, whose error lists them.
  - {edit: contested.yaml, old: 'plain: a', new: 'plain: b'}
  - deploy: recorded
    name: conflict
    stack: contested.yaml
    meanwhile:
      - outside: [kubectl, patch, secret/contested, --namespace=shop, --field-manager=a name with spaces, '--patch={"data": {"key-stays-hidden": "Yg=="}}']
      - outside: [kubectl, label, secret/contested, --namespace=shop, --overwrite, example.com/team=c, plain=c]
