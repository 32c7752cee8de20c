# Cases of test_documents.py, by the name of the test.

empty_documents_yield_no_objects:
- ''
- "\n\n"
- '# a comment'
- |2-
     # one more

  # and another
- '---'
- |-
  ---
  ---
  # c
  ---
- "\uFEFF"
- "\uFEFF# c\n"
- "---\n\uFEFF# c\n"
- 'null'
- |
  ---

  ...
- "~\n"
- "--- # c\n"
- "\r\n---\r\n"

invalid_yaml_is_refused_with_its_cause:
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n\tk: c4n4ry-v4lue\n"
  line: 5
  cause: a tab
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  j: x\n\tk: c4n4ry-v4lue\n"
  line: 6
  cause: a tab
- content: |
    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    ```
  line: 1
  cause: a Markdown fence
- content: |
    Here it is:

    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    ```
  line: 3
  cause: a Markdown fence
- content: |
    c4n4ry-v4lue of the shop

    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
  line: 1
  cause: a title
- content: |
    Settings
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
  line: 1
  cause: a title
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n\_\_k: c4n4ry-v4lue\n"
  line: 5
  cause: a no-break space (U+00A0)
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  k:\_c4n4ry-v4lue\n"
  line: 5
  cause: a no-break space (U+00A0)
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  k:\_c4n4ry-v4lue\n  j: x\n"
  line: 5
  cause: a no-break space (U+00A0)
- content: "{\"apiVersion\": \"v1\",\n\_\_\"kind\": \"ConfigMap\",\n\_\_\"metadata\": {\"name\": \"a\"}}"
  line: 2
  cause: a no-break space (U+00A0)
- content: "\u200BapiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
  line: 1
  cause: an invisible character (U+200B)
- content: "# c\n\uFEFFapiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
  line: 2
  cause: a byte order mark
- content: "---\n\uFEFF---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
  line: 2
  cause: a byte order mark
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    <<<<<<< HEAD
    a: 1
    =======
    a: 2
    >>>>>>> b
  line: 4
  cause: a merge conflict
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data:
      k: {{ .c4n4ry-v4lue }}
  line: 5
  cause: a template
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data:
      k: *c4n4ry-v4lue
  line: 5
  cause: an alias
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data:
      k: "\c4n4ry-v4lue"
  line: 5
  cause: an invalid escape
- content: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n--- # c\x1C\n"
  line: 4
  cause: a control character
- content: "# \xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\xE9\n\e[0mapiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
  line: 2
  cause: a control character

list_that_kubectl_would_read_partly_is_refused:
- content: |
    apiVersion: v1
    kind: List
    items: [{"kind": "List", "items": [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}]}]
  problem: list in a list
- content: |
    apiVersion: v1
    kind: List
    items: [{kind: Cart, items: null}]
  problem: list in a list
- content: |
    apiVersion: v1
    items:
    - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
  problem: cut off
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    items: []
  problem: does not apply it
- content: |
    apiVersion: v1
    kind: List
    items: [1]
  problem: not an object
- content: |
    apiVersion: v1
    kind: List
    items: [null]
  problem: not an object
- content: |
    apiVersion: v1
    kind: List
    items: [[]]
  problem: not an object
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    items: null
  problem: not a list
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    items: {a: 1}
  problem: not a list
- content: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    items: x
  problem: not a list
