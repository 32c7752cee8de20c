description: >-
  The context on a row is read from the job's kubeconfig files, which here lie beside each stack. The manifests are
  refused, or kubectl can't use the kubeconfig and quotes a password, so no command reaches a server.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: as-kubectl-writes-it, tool: kubectl}
  - {path: first-file-wins, tool: kubectl}
  - {path: first-file-missing, tool: kubectl}
  - {path: first-file-sets-none, tool: kubectl}
  - {path: first-file-sets-null, tool: kubectl}
  - {path: first-file-is-a-list, tool: kubectl}
  - {path: first-file-sets-a-list, tool: kubectl}
  - {path: first-file-is-no-yaml, tool: kubectl}
  - {path: first-file-is-a-directory, tool: kubectl}
  - {path: plain-line-before-no-yaml, tool: kubectl}
  - {path: key-twice, tool: kubectl}
  - {path: in-a-second-document, tool: kubectl}
  - {path: json-that-is-no-yaml, tool: kubectl}
  - {path: no-file, tool: kubectl}
  - {path: password-as-alias, tool: kubectl}
  - {path: password-as-key, tool: kubectl}
  - {path: password-with-tag, tool: kubectl}
  - {path: password-in-server, tool: kubectl}
  - {path: password-in-proxy, tool: kubectl}
  - {path: as-kubectl-writes-it/refused.yaml, tool: kubectl, options: {context: of-the-option}}
steps:
  - {write: as-kubectl-writes-it/refused.yaml, text: word}
  - write: as-kubectl-writes-it/first
    text: |
      kind: Config
      current-context: plain
      users: []
  - {write: first-file-wins/refused.yaml, text: word}
  - write: first-file-wins/first
    text: |
      current-context: first
  - write: first-file-wins/second
    text: |
      current-context: second
  - {write: first-file-missing/refused.yaml, text: word}
  - write: first-file-missing/second
    text: |
      current-context: second
  - {write: first-file-sets-none/refused.yaml, text: word}
  - write: first-file-sets-none/first
    text: |
      current-context: ''
  - write: first-file-sets-none/second
    text: |
      current-context: second
  - {write: first-file-sets-null/refused.yaml, text: word}
  - write: first-file-sets-null/first
    text: |
      current-context: null
  - write: first-file-sets-null/second
    text: |
      current-context: second
  - {write: first-file-is-a-list/refused.yaml, text: word}
  - write: first-file-is-a-list/first
    text: |
      [a]
  - write: first-file-is-a-list/second
    text: |
      current-context: second
  - {write: first-file-sets-a-list/refused.yaml, text: word}
  - write: first-file-sets-a-list/first
    text: |
      current-context: [a]
  - write: first-file-sets-a-list/second
    text: |
      current-context: second
  - {write: first-file-is-no-yaml/refused.yaml, text: word}
  - write: first-file-is-no-yaml/first
    text: |
      [a
  - write: first-file-is-no-yaml/second
    text: |
      current-context: second
  - {write: first-file-is-a-directory/refused.yaml, text: word}
  - write: first-file-is-a-directory/first/file
    text: |
      a
  - write: first-file-is-a-directory/second
    text: |
      current-context: second
  - {write: plain-line-before-no-yaml/refused.yaml, text: word}
  - write: plain-line-before-no-yaml/first
    text: |
      current-context: plain
      users: [a
  - {write: key-twice/refused.yaml, text: word}
  - write: key-twice/first
    text: |
      current-context: earlier
      kind: Config
      current-context: later
  - {write: in-a-second-document/refused.yaml, text: word}
  - write: in-a-second-document/first
    text: |
      kind: Config
      ---
      current-context: dropped
  - {write: json-that-is-no-yaml/refused.yaml, text: word}
  - write: json-that-is-no-yaml/first
    text: |
       {"current-context": "json", "a": "\ud83d\ude00"}
  - {write: no-file/refused.yaml, text: word}
  - {write: password-as-alias/object.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'}
  - write: password-as-alias/first
    text: |
      users: [{name: a, user: {password: *CANARY-credentials}}]
  - {write: password-as-key/object.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'}
  - write: password-as-key/first
    text: |
      users: [{name: a, user: {password: {{CANARY-credentials}}}}]
  - {write: password-with-tag/object.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'}
  - write: password-with-tag/first
    text: |
      users: [{name: a, user: {password: !!int CANARY-credentials}}]
  - {write: password-in-server/object.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'}
  - write: password-in-server/first
    text: |
      clusters: [{name: a, cluster: {server: 'https://name:CANARY-credentials a@/'}}]
      contexts: [{name: a, context: {cluster: a}}]
      current-context: a
  - {write: password-in-proxy/object.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'}
  - write: password-in-proxy/first
    text: |
      clusters: [{name: a, cluster: {server: 'https://name:CANARY-credentials a@/', proxy-url: 'CANARY-credentials a'}}]
      contexts: [{name: a, context: {cluster: a}}]
      current-context: a
  - preview: recorded
    environment: {KUBECONFIG: ':first:second'}
  - check_version: recorded
    name: kubectl-missing
    stack: no-file
    environment: {PATH: no-file}
