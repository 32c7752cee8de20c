format: 2
scenario: masked-values
description: A ConfigMap repeats the values of a Secret in each spelling that is masked, and the cluster's warnings and errors quote values in each form that is left out. The word `hide` must reach no log.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:85f52f9ceff876d026b6b53f9719dfadb0770b3d5d126aef14d100571169a249
scenario_digest: sha256:712e181358d22e255d276dae7e68b881
steps:
- preview: preview
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    before.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: spelled}, data: {url: none}}
    denied.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: denied, labels: {policy: deny}}, data: {a: b}}
    invalid.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: invalid}
      spec:
        sessionAffinity: hide
        ports: [{name: hide, port: 99999}, {name: hide, port: 80}]
    misshapen.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: misshapen}
      stringData:
        pin: 12345678.25
    policies.yaml: |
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
    sluiceway.yaml: |
      stacks:
      - path: spelled.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: warned.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: denied.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: invalid.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: misshapen.yaml
        tool: kubectl
        options:
          namespace: shop
    spelled.yaml: |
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
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
    warned.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: closed, labels: {policy: closed}}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: open, labels: {policy: open}}, data: {a: b}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: &version |
      {
        "clientVersion": {
          "major": "1",
          "minor": "37",
          "gitVersion": "v1.37.1",
          "gitCommit": "f78e722310e50bcaca9276be22276d9e91d91308",
          "gitTreeState": "clean",
          "buildDate": "2026-09-23T17:10:04Z",
          "goVersion": "go1.26.8",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.8.1"
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      The configmaps "denied" is invalid: : ValidatingAdmissionPolicy 'deny' with binding 'deny' denied request: refused map[a:hide] hide
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      The Service "invalid" is invalid: 
      * spec.ports[0].port: Invalid value: 99999: must be between 1 and 65535, inclusive
      * spec.ports[0].targetPort: Invalid value: 99999: must be between 1 and 65535, inclusive
      * spec.ports[1].name: Duplicate value: "hide"
      * spec.sessionAffinity: Unsupported value: "hide": supported values: "ClientIP", "None"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl apply --server-side --dry-run=server --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to create typed patch object (shop/misshapen; /v1, Kind=Secret): .stringData.pin: expected string, got &value.valueUnstructured{Value:1.234567825e+07}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.spelled <tmp>/MERGED-2/v1.ConfigMap.shop.spelled
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.spelled
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.spelled
      @@ -1,10 +1,45 @@
       apiVersion: v1
       data:
      -  url: none
      +  emoji: "CANARY-mail\"<é\x01​\U0001F600\tz"
      +  emoji-in-json: "CANARY-mail\\\"\\u003cé\\u0001​\U0001F600\\tz"
      +  spellings: |
      +    plain: CANARY-credentials'"<\z
      +    single quotes: CANARY-credentials''"<\z
      +    JSON: CANARY-credentials'\"<\\z
      +    Go's JSON: CANARY-credentials'\"\u003c\\z
      +    JSON in JSON: CANARY-credentials'\\\"<\\\\z
      +    Go's JSON in %q: CANARY-credentials'\\\"\\u003c\\\\z
      +    %q in Go's JSON: CANARY-credentials'\\\"\u003c\\\\z
      +    ASCII JSON: CANARY-mail\"<\u00e9\u0001\u007f\u00a0\u200b\ufeff\udb40\udc01\u009f\tz
      +    %q: CANARY-mail\"<é\x01\x7f\u00a0\u200b\ufeff\U000e0001\u009f\tz
      +    %q twice: CANARY-mail\\\"<é\\x01\\x7f\\u00a0\\u200b\\ufeff\\U000e0001\\u009f\\tz
      +    ASCII YAML: CANARY-mail\"<\xE9\x01\x7F\_\u200B\uFEFF\U000E0001\x9F\tz
      +    JSON with an umlaut: CANARY-credentials-lätin\"<z
      +    JSON in JSON with an umlaut: CANARY-credentials-lätin\\\"<z
      +    base64: Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
      +    base64 for URLs: Q0FOQVJZLWNyZWRlbnRpYWxzPz8_Pj4-fn4
      +    base64 after 0 bytes: dXNlQ0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn5AaG9zdA== and after
      +    base64 after 1 bytes: dXNlckNBTkFSWS1jcmVkZW50aWFscz8/Pz4+Pn5+QGhvc3Q= and after
      +    base64 after 2 bytes: dXNlcjpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fkBob3N0 and after
      +    base64 for URLs of more: dTpDQU5BUlktY3JlZGVudGlhbHM_Pz8-Pj5-fkBob3N0
      +    two runs: dTpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fg== between dXM6Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
      +    percent: a%20b=CANARY-credentials-a%2Fb%3F%C3%A9&after
      +    percent twice: next=CANARY-credentials-a%252Fb%253F%25C3%25A9&after
      +    query: q=CANARY-credentials+with+spaces&after
      +    query with percent: q=%43ANARY-credentials+with+spaces
      +    overlapping: before overlap-middle-end after
      +    adjacent: fourfour
      +    three characters stay: abc YWJj
      +    four go: four
      +    one line of two: CANARY-credentials-second-line
      +    stripped: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhZGRlZA==
      +    from data: CANARY-credentials-decoded
      +    replaced byte: CANARY-credentials-�-binary
      +  url: https://example.com/CANARY-credentials-a%2Fb%3F%C3%A9/after
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-4>"
         name: spelled
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-2>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.values <tmp>/MERGED-2/v1.Secret.shop.values
      --- <tmp>/LIVE-1/v1.Secret.shop.values
      +++ <tmp>/MERGED-2/v1.Secret.shop.values
      @@ -1 +1,25 @@
      -null
      +apiVersion: v1
      +data:
      +  base64: '***'
      +  binary: '***'
      +  emoji: '***'
      +  folded: '***'
      +  four: '***'
      +  inner: '***'
      +  left: '***'
      +  lines: '***'
      +  padded: '***'
      +  quotes: '***'
      +  right: '***'
      +  spaces: '***'
      +  three: '***'
      +  umlaut: '***'
      +  unprintable: '***'
      +  url: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-10>"
      +  name: values
      +  namespace: shop
      +  uid: <uid-3>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "url": "none"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-4>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:url": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-4>"
                          }
                      ],
                      "name": "spelled",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-2>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.closed <tmp>/MERGED-4/v1.ConfigMap.shop.closed
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.closed
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.closed
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-10>"
      +  labels:
      +    policy: closed
      +  name: closed
      +  namespace: shop
      +  uid: <uid-4>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.open <tmp>/MERGED-4/v1.ConfigMap.shop.open
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.open
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.open
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-10>"
      +  labels:
      +    policy: open
      +  name: open
      +  namespace: shop
      +  uid: <uid-5>
    stderr: |
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: "hide": hide and hidehide are wrong
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: "abc": abc is short
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: 1234567: 23456 stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: true: stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: null: stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: only a reason, then ["hide"] stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: []string{"hide", "}"} stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Invalid value: "never closed
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': Duplicate value: {"a":["hide"]} stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': text "{\"a\":\"hide\"}" stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': python {'a': 'hide'} stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': go v1.Key{Name:"hide"} stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': numbers [1,2] stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': words [hide hide] stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': commas [hide, hide] stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': labels["a"] and [a-z]{2} stay
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': unclosed {"a": ["hide"
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': stray quote ["hide", it's] hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': escaped [\"hide\"] hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'closed' with binding 'closed': https://name:hide@example.com stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': go map[a:hide] hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': type map[string]string stays
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': pointer &{hide} hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': struct {a:hide} hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': format %!s(hide) hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': lines {\n hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': yaml: data:\n hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': diff\n@@ -1 hide
      Warning: Validation failed for ValidatingAdmissionPolicy 'open' with binding 'open': Ignoring non-table value (hide)
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- diff: diff
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "url": "none"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-4>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:url": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-4>"
                  }
              ],
              "name": "spelled",
              "namespace": "shop",
              "resourceVersion": "<resource-version-2>",
              "uid": "<uid-2>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-5/v1.ConfigMap.shop.spelled <tmp>/MERGED-6/v1.ConfigMap.shop.spelled
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.spelled
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.spelled
      @@ -1,6 +1,41 @@
       apiVersion: v1
       data:
      -  url: none
      +  emoji: "CANARY-mail\"<é\x01​\U0001F600\tz"
      +  emoji-in-json: "CANARY-mail\\\"\\u003cé\\u0001​\U0001F600\\tz"
      +  spellings: |
      +    plain: CANARY-credentials'"<\z
      +    single quotes: CANARY-credentials''"<\z
      +    JSON: CANARY-credentials'\"<\\z
      +    Go's JSON: CANARY-credentials'\"\u003c\\z
      +    JSON in JSON: CANARY-credentials'\\\"<\\\\z
      +    Go's JSON in %q: CANARY-credentials'\\\"\\u003c\\\\z
      +    %q in Go's JSON: CANARY-credentials'\\\"\u003c\\\\z
      +    ASCII JSON: CANARY-mail\"<\u00e9\u0001\u007f\u00a0\u200b\ufeff\udb40\udc01\u009f\tz
      +    %q: CANARY-mail\"<é\x01\x7f\u00a0\u200b\ufeff\U000e0001\u009f\tz
      +    %q twice: CANARY-mail\\\"<é\\x01\\x7f\\u00a0\\u200b\\ufeff\\U000e0001\\u009f\\tz
      +    ASCII YAML: CANARY-mail\"<\xE9\x01\x7F\_\u200B\uFEFF\U000E0001\x9F\tz
      +    JSON with an umlaut: CANARY-credentials-lätin\"<z
      +    JSON in JSON with an umlaut: CANARY-credentials-lätin\\\"<z
      +    base64: Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
      +    base64 for URLs: Q0FOQVJZLWNyZWRlbnRpYWxzPz8_Pj4-fn4
      +    base64 after 0 bytes: dXNlQ0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn5AaG9zdA== and after
      +    base64 after 1 bytes: dXNlckNBTkFSWS1jcmVkZW50aWFscz8/Pz4+Pn5+QGhvc3Q= and after
      +    base64 after 2 bytes: dXNlcjpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fkBob3N0 and after
      +    base64 for URLs of more: dTpDQU5BUlktY3JlZGVudGlhbHM_Pz8-Pj5-fkBob3N0
      +    two runs: dTpDQU5BUlktY3JlZGVudGlhbHM/Pz8+Pj5+fg== between dXM6Q0FOQVJZLWNyZWRlbnRpYWxzPz8/Pj4+fn4=
      +    percent: a%20b=CANARY-credentials-a%2Fb%3F%C3%A9&after
      +    percent twice: next=CANARY-credentials-a%252Fb%253F%25C3%25A9&after
      +    query: q=CANARY-credentials+with+spaces&after
      +    query with percent: q=%43ANARY-credentials+with+spaces
      +    overlapping: before overlap-middle-end after
      +    adjacent: fourfour
      +    three characters stay: abc YWJj
      +    four go: four
      +    one line of two: CANARY-credentials-second-line
      +    stripped: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhZGRlZA==
      +    from data: CANARY-credentials-decoded
      +    replaced byte: CANARY-credentials-�-binary
      +  url: https://example.com/CANARY-credentials-a%2Fb%3F%C3%A9/after
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-4>"
      diff -u -N <tmp>/LIVE-5/v1.Secret.shop.values <tmp>/MERGED-6/v1.Secret.shop.values
      --- <tmp>/LIVE-5/v1.Secret.shop.values
      +++ <tmp>/MERGED-6/v1.Secret.shop.values
      @@ -1 +1,25 @@
      -null
      +apiVersion: v1
      +data:
      +  base64: '***'
      +  binary: '***'
      +  emoji: '***'
      +  folded: '***'
      +  four: '***'
      +  inner: '***'
      +  left: '***'
      +  lines: '***'
      +  padded: '***'
      +  quotes: '***'
      +  right: '***'
      +  spaces: '***'
      +  three: '***'
      +  umlaut: '***'
      +  unprintable: '***'
      +  url: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-11>"
      +  name: values
      +  namespace: shop
      +  uid: <uid-6>
      +type: Opaque
