description: >-
  Values in the spellings that Go's YAML reads in its own way. The items of a list are written anew for kubectl, so
  the diff shows how Sluiceway read them, and the hash covers the rest.
example: kubernetes-basic
repository: octo-org/shop
stacks:
  - {path: spelled, tool: kubectl, options: {namespace: shop}}
steps:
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
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: spelled/list.yaml
    text: |
      apiVersion: example.com/v1
      kind: GearList
      items:
        - metadata: {name: scalars}
          spec:
            words: [y, No, on, OFF, ~, Null, yep, "yes", 2001-02-03, 12:30:45]
            whole: [08, 010, 0o17, -0x1F, +0b11, 0b-11, 1_000, +5, -9223372036854775808, 9223372036854775807]
            beyond: [-9223372036854775809, +9223372036854775808, 18446744073709551616, 0x1FFFFFFFFFFFFFFFF, 1e999]
            fractions: [.5, .5_0, ._5, 1., 1e3, 2.5e-7, 1.234e17, 1e19, -1e19, 1.2.3, .e1]
            tagged: [!!str 1, !!float 2, !!float 2.5, !!int "3", !!bool yes, !!null ~, !!timestamp 2001-02-03, !own 4, ! 5]
            binary: !!binary |
              aGk
              g/w==
            # One key to a map: kubectl prints keys with digits in another order each time.
            keys: [yes: a, off: a, 0x10: a, 1.5: a, 1e6: a, 1e5: a, 0.0001: a, 0.00001: a, 3.14159265359: a]
            not-finite-keys: [1e99: a, -1e99: a, .nan: a]
            zeros: {-0.0: a, 0: b}
        - metadata: {name: only-go-reads-this}
          spec:
            escaped: &escaped ["it\'s", 'back\', "two\\", plain\'s]
            again: *escaped
            addresses: [fd00::, {"key\'s": a}]
        - metadata: {name: merges}
          spec:
            first: &first {a: first, b: first}
            second: &second {b: second, c: second}
            list-of-maps: {<<: [*first, *second]}
            key-after-merge: {<<: *first, a: own}
            merge-after-key:
              a: own
              <<: *first
            two-merges: {<<: *first, !!merge <<: *second}
            key-twice-after-merge:
              <<: *first
              a: own
              a: last
            quoted: {"<<": text}
            anchor-again: &first [later]
            alias: *first
  - write: spelled/several.json
    text: |
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "json"}, "spec": {"a": 1.0}}
      {"apiVersion": "example.com/v1", "kind": "Gear", "metadata": {"name": "json-key-twice"},
       "spec": {"a": 1,
                "a": 1e2}}
      # A comment.
  - write: spelled/windows.yaml
    text: "\ufeff# Byte order marks, and CRLF.\r\n...\r\n--- # a comment\r\n\ufeffapiVersion: example.com/v1\r\nkind: Gear\r\nmetadata: {name: windows}\r\nspec:\r\n  a: 1\r\n  a: 2\r\n"
  - preview: recorded
  - diff: recorded
