# The options of a kubectl stack. test_cases.py explains the format.

fieldManager:
  file: 'stacks: [{path: web, tool: kubectl, options: {fieldManager: $value}}]'
  at: '1 stacks[0].options.fieldManager: '
  valid: [k, '0', aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,
    Team-A_1.x]
  invalid:
    - values: ['', -x, .x, _x, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,
        a b, "a\n", é]
      problem: expected at most 128 letters, digits, `.`, `_` and `-`, a letter or digit first
  editorAccepts: ["a\n"]

concurrency:
  file: 'stacks: [{path: web, tool: kubectl, options: {concurrency: $value}}]'
  at: '1 stacks[0].options.concurrency: '
  valid: [1, 64]
  invalid:
    - values: [0, 65]
      problem: expected a whole number from 1 to 64, found another number
    - values: ['4']
      problem: expected a whole number from 1 to 64, found text
    - values: [true]
      problem: expected a whole number from 1 to 64, found true

context:
  file: 'stacks: [{path: web, tool: kubectl, options: {context: $value}}]'
  at: '1 stacks[0].options.context: '
  valid: [-looks=like --a flag, kind, 'arn:aws:eks:eu:1:cluster/x', a b, é, -x]
  invalid:
    - values: ['', "a\nb", ' ', "a\rb", "a\tb", "a\0", "\x7F", "\N", "\L"]
      problem: expected text of one line, not empty and without control characters
    - values: [1]
      problem: 'expected text, found a number: write it in quotes, `"1"`'
    - values: [null]
      problem: expected text, found no value

namespace:
  file: 'stacks: [{path: web, tool: kubectl, options: {namespace: $value}}]'
  at: '1 stacks[0].options.namespace: '
  valid: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, a, '0', a-b]
  invalid:
    - values: [Shop, shop.eu, '', -a, a-, A, a.b, a_b, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,
        é, "a\n", --all-namespaces]
      problem: 'expected a DNS label: at most 63 lower-case letters, digits and `-`, a letter or digit first and last'
  editorAccepts: ["a\n"]

prune:
  file: 'stacks: [{path: web, tool: kubectl, options: {prune: $value}}]'
  at: '1 stacks[0].options.prune: '
  invalid:
    - values: ['true', 'yes']
      problem: 'expected true or false, found text: write true or false, without quotes'
    - values: [1]
      problem: expected true or false, found a number
    - values: [null]
      problem: expected true or false, found no value

as a whole:
  file: |
    stacks:
      - path: web
        tool: kubectl
        $text
  at: 4 stacks[0].
  valid: ['options: {context: "🚀"}']
  invalid:
    - values: ['options: true']
      problem: 'options: expected a mapping, found true: write `options: {…}`'
    - values: ['options: []']
      problem: 'options: expected a mapping, found a list'
    - values: ["options: {prune: 'yes'}", 'options: {prune: yes}']
      problem: 'options.prune: expected true or false, found text: write true or false, without quotes'
    - values: ['options: {prune: 1}']
      problem: 'options.prune: expected true or false, found a number'
    - values: ['options: {fieldManger: x}']
      problem: 'options.fieldManger: unknown key; did you mean `fieldManager`? Known here: context, namespace, recursive,
        prune, forceConflicts, allowEmpty, fieldManager, concurrency, wait, replace, inventoryLabels, inventoryAnnotations, ignoreDifferences'
    - values: ['options: {inventoryLabels: {sluiceway.dev/stack: x}}']
      problem: 'options.inventoryLabels["sluiceway.dev/stack"]: expected a key such as `team` or `example.com/team`; `app.kubernetes.io/managed-by`
        and `sluiceway.dev/…` are reserved'
    - values: ['options: {recursive: 0}']
      problem: 'options.recursive: expected true or false, found a number'
    - values: ['options: {showSecrets: true}']
      problem: 'options.showSecrets: unknown key. Known here: context, namespace, recursive, prune, forceConflicts, allowEmpty,
        fieldManager, concurrency, wait, replace, inventoryLabels, inventoryAnnotations, ignoreDifferences'
    - values: ['options: {force_conflicts: true}']
      problem: 'options.force_conflicts: unknown key; did you mean `forceConflicts`? Known here: context, namespace, recursive,
        prune, forceConflicts, allowEmpty, fieldManager, concurrency, wait, replace, inventoryLabels, inventoryAnnotations, ignoreDifferences'
