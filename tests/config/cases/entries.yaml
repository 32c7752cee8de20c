# Entries against each other, and several problems in one file. test_cases.py explains the format.

two entries of one path and name:
  file: |
    stacks:
      - {path: web, tool: kubectl}
      - {path: ./web/, tool: kubectl, id: other}
  problems:
    - '3 stacks[1]: has the same path and name as `stacks[0]` (line 2): give one of them another `name`'

two stacks with one id:
  file: |
    stacks:
      - {path: web, tool: kubectl, name: eu}
      - path: other
        tool: kubectl
        id: web:eu
      - {path: "web:eu", tool: kubectl}
  problems:
    - '5 stacks[1].id: `web:eu` is the id of `stacks[0]` (line 2) too: give one of them another `id`'
    - '6 stacks[2]: `web:eu` is the id of `stacks[0]` (line 2) too: give one of them another `id`'

a dependency is a stack that is deployed:
  file: |
    stacks:
      - path: web
        tool: kubectl
        dependsOn:
          - web
          - databse
          - old
          - nowhere
      - {path: database, tool: kubectl}
      - {path: old, tool: kubectl}
    ignore: [old]
  problems:
    - '5 stacks[0].dependsOn[0]: the stack depends on itself: remove this dependency'
    - '6 stacks[0].dependsOn[1]: no stack has the id `databse`; did you mean `database`?'
    - '7 stacks[0].dependsOn[2]: `old` is excluded by `ignore`, so it would never be deployed: remove it here or from `ignore`'
    - '8 stacks[0].dependsOn[3]: no stack has the id `nowhere`: fix the id, or remove it'

a circle of dependencies is named:
  file: |
    stacks:
      - {path: a, tool: kubectl, dependsOn: [b]}
      - {path: b, tool: kubectl, dependsOn: [c, e]}
      - {path: c, tool: kubectl, dependsOn: [d, a]}
      - {path: d, tool: kubectl, dependsOn: [b]}
      - {path: e, tool: kubectl}
      - {path: f, tool: kubectl, dependsOn: [a]}
  problems:
    - '4 stacks[2].dependsOn[1]: forms a cycle. Remove one of these dependencies: a → b → c → a'
    - '5 stacks[3].dependsOn[0]: forms a cycle. Remove one of these dependencies: b → c → d → b'

a dependency may be the stack whose id another problem hides:
  file: |
    stacks:
      - {path: web, tool: kubectl, dependsOn: [db]}
      - {path: /db, tool: kubectl}
  problems:
    - '3 stacks[1].path: is absolute: write it relative to the root of the repo'

a problem of another key hides no id:
  file: |
    stacks:
      - {path: web, tool: kubectl, dependsOn: [db, x]}
      - {path: db, tool: kubectl, inputs: 1}
  problems:
    - '2 stacks[0].dependsOn[1]: no stack has the id `x`: fix the id, or remove it'
    - '3 stacks[1].inputs: expected a list, found a number'

all problems are told at once in the order of the file:
  file: |
    dashboard: {pin: 1, label: ""}
    stacks:
      - path: web
        tool: kubectl
        tool: kubectl
        options: {prune: 1, namespace: Shop}
        dependsOn: [db]
      - path: web
        tool: helm2
    nonsense: 1
  problems:
    - '1 dashboard.pin: expected true or false, found a number'
    - '1 dashboard.label: expected the name of a label: one line of at most 50 characters, without a comma'
    - '5 stacks[0].tool: appears twice, first on line 4: keep one'
    - '6 stacks[0].options.prune: expected true or false, found a number'
    - '6 stacks[0].options.namespace: expected a DNS label: at most 63 lower-case letters, digits and `-`, a letter or
      digit first and last'
    - '7 stacks[0].dependsOn[0]: no stack has the id `db`: fix the id, or remove it'
    - '8 stacks[1]: has the same path and name as `stacks[0]` (line 3): give one of them another `name`'
    - '9 stacks[1].tool: no tool has the name `helm2`; did you mean `helm`? Known tools: helm, kubectl, opentofu, pulumi, terraform, terragrunt'
    - '10 nonsense: unknown key. Known here: repository, formerRepositories, targets, stacks, drift,
        ignore, deploys, tickers, protect, hold, autoDeploy, scan, dashboard'

a problem of a merged mapping is told where it is written:
  file: |
    stacks:
      - &web
        path: web
        tool: kubectl
        options: {prune: 1}
      - {<<: *web, path: db}
  problems:
    - '5 stacks[0].options.prune: expected true or false, found a number'
    - '5 stacks[1].options.prune: expected true or false, found a number'
