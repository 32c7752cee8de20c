description: >-
  A ConfigMap repeats the values of a Secret in each spelling that is masked, and the cluster's warnings and errors
  quote values in each form that is left out. The word `hide` must reach no log.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
values: true
stacks:
  - {path: spelled.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: warned.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: denied.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: invalid.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: misshapen.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: policies.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: closed}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: closed}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations:
            - {expression: 'false', message: 'Invalid value: "hide": hide and hidehide are wrong'}
            - {expression: 'false', message: 'Invalid value: "abc": abc is short'}
            - {expression: 'false', message: 'Invalid value: 1234567: 23456 stays'}
            - {expression: 'false', message: 'Invalid value: true: stays'}
            - {expression: 'false', message: 'Invalid value: null: stays'}
            - {expression: 'false', message: 'Invalid value: only a reason, then ["hide"] stays'}
            - {expression: 'false', message: 'Invalid value: []string{"hide", "}"} stays'}
            - {expression: 'false', message: 'Invalid value: "never closed'}
            - {expression: 'false', message: 'Duplicate value: {"a":["hide"]} stays'}
            - {expression: 'false', message: 'text "{\"a\":\"hide\"}" stays'}
            - {expression: 'false', message: 'python {''a'': ''hide''} stays'}
            - {expression: 'false', message: 'go v1.Key{Name:"hide"} stays'}
            - {expression: 'false', message: 'numbers [1,2] stays'}
            - {expression: 'false', message: 'words [hide hide] stays'}
            - {expression: 'false', message: 'commas [hide, hide] stays'}
            - {expression: 'false', message: 'labels["a"] and [a-z]{2} stay'}
            - {expression: 'false', message: 'unclosed {"a": ["hide"'}
            - {expression: 'false', message: 'stray quote ["hide", it''s] hide'}
            - {expression: 'false', message: 'escaped [\"hide\"] hide'}
            - {expression: 'false', message: 'https://name:hide@example.com stays'}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: closed}
        spec: {policyName: closed, validationActions: [Warn]}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: open}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: open}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations:
            - {expression: 'false', message: 'go map[a:hide] hide'}
            - {expression: 'false', message: 'type map[string]string stays'}
            - {expression: 'false', message: 'pointer &{hide} hide'}
            - {expression: 'false', message: 'struct {a:hide} hide'}
            - {expression: 'false', message: 'format %!s(hide) hide'}
            - {expression: 'false', message: 'lines {\n hide'}
            - {expression: 'false', message: 'yaml: data:\n hide'}
            - {expression: 'false', message: 'diff\n@@ -1 hide'}
            - {expression: 'false', message: 'Ignoring non-table value (hide)'}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: open}
        spec: {policyName: open, validationActions: [Warn]}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: deny}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: deny}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations:
            - {expression: 'false', message: 'refused map[a:hide] hide'}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: deny}
        spec: {policyName: deny, validationActions: [Deny]}
  - outside: [kubectl, apply, --server-side, -f, policies.yaml]
  - write: before.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: spelled}, data: {url: none}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, before.yaml]
  - write: spelled.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: values}
      stringData:
        quotes: "CANARY-credentials'\"<\\z"
        emoji: "CANARY-mail\"<\u00e9\u0001\u200b\U0001F600\tz"
        umlaut: "CANARY-credentials-l\u00e4tin\"<z"
        url: "CANARY-credentials-a/b?\u00e9"
        spaces: "CANARY-credentials with spaces"
        base64: "CANARY-credentials???>>>~~"
        left: "overlap-middle"
        right: "middle-end"
        inner: "lap-mid"
        three: "abc"
        four: "four"
        lines: "CANARY-credentials-first-line\n  CANARY-credentials-second-line\n"
        padded: " CANARY-credentials-padded\n"
      data:
        # With DEL, a C1 control, a no-break space and a byte order mark.
        unprintable: Q0FOQVJZLW1haWwiPMOpAX/CoOKAi++7v/OggIHCnwl6
        folded: "Q0FOQVJZLWNy\r\nZWRlbnRpYWxzLWRlY29kZWQ="
        binary: Q0FOQVJZLWNyZWRlbnRpYWxzLf8tYmluYXJ5
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: spelled}
      data:
        url: https://example.com/CANARY-credentials-a%2Fb%3F%C3%A9/after
        emoji: "CANARY-mail\"<\u00e9\u0001\u200b\U0001F600\tz"
        emoji-in-json: "CANARY-mail\\\"\\u003c\u00e9\\u0001\u200b\U0001F600\\tz"
        spellings: |
          plain: CANARY-credentials'"<\z
          single quotes: CANARY-credentials''"<\z
          JSON: CANARY-credentials'\"<\\z
          Go's JSON: CANARY-credentials'\"\u003c\\z
          JSON in JSON: CANARY-credentials'\\\"<\\\\z
          Go's JSON in %q: CANARY-credentials'\\\"\\u003c\\\\z
          %q in Go's JSON: CANARY-credentials'\\\"\u003c\\\\z
          ASCII JSON: CANARY-mail\"<\u00e9\u0001\u007f\u00a0\u200b\ufeff\udb40\udc01\u009f\tz
          %q: CANARY-mail\"<é\x01\x7f\u00a0\u200b\ufeff\U000e0001\u009f\tz
          %q twice: CANARY-mail\\\"<é\\x01\\x7f\\u00a0\\u200b\\ufeff\\U000e0001\\u009f\\tz
          ASCII YAML: CANARY-mail\"<\xE9\x01\x7F\_\u200B\uFEFF\U000E0001\x9F\tz
          JSON with an umlaut: CANARY-credentials-lätin\"<z
          JSON in JSON with an umlaut: CANARY-credentials-lätin\\\"<z
          base64: Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
          base64 for URLs: Q0FOQVJZLWNyZWRlbnRpYWxzPz8_Pj4-fn4
          base64 after 0 bytes: dXNlQ0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn5AaG9zdA== and after
          base64 after 1 bytes: dXNlckNBTkFSWS1jcmVkZW50aWFscz8/Pz4+Pn5+QGhvc3Q= and after
          base64 after 2 bytes: dXNlcjpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fkBob3N0 and after
          base64 for URLs of more: dTpDQU5BUlktY3JlZGVudGlhbHM_Pz8-Pj5-fkBob3N0
          two runs: dTpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fg== between dXM6Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
          percent: a%20b=CANARY-credentials-a%2Fb%3F%C3%A9&after
          percent twice: next=CANARY-credentials-a%252Fb%253F%25C3%25A9&after
          query: q=CANARY-credentials+with+spaces&after
          query with percent: q=%43ANARY-credentials+with+spaces
          overlapping: before overlap-middle-end after
          adjacent: fourfour
          three characters stay: abc YWJj
          four go: four
          one line of two: CANARY-credentials-second-line
          stripped: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhZGRlZA==
          from data: CANARY-credentials-decoded
          replaced byte: CANARY-credentials-�-binary
  - write: warned.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: closed, labels: {policy: closed}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: open, labels: {policy: open}}, data: {a: b}}
  - write: denied.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: denied, labels: {policy: deny}}, data: {a: b}}
  - write: invalid.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: invalid}
      spec:
        sessionAffinity: hide
        ports: [{name: hide, port: 99999}, {name: hide, port: 80}]
  # The server quotes a number that should be a string, in Go's spelling.
  - write: misshapen.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: misshapen}
      stringData:
        pin: 12345678.25
  - preview: recorded
  - diff: recorded
    stack: spelled.yaml
