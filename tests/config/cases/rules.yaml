# protect and autoDeploy. test_cases.py explains the format.

a rule for more than updates needs a type at every level:
  file: |
    autoDeploy: [{op: delete}]
    targets:
      prod: {autoDeploy: [{op: [update, create]}]}
    stacks:
      - {path: web, tool: kubectl, autoDeploy: [{op: replace}, {op: update}, {op: create, type: action ring, paths: [spec]}]}
  problems:
    - '1 autoDeploy[0].type: is required for anything but an update: name the types that it applies to'
    - '3 targets.prod.autoDeploy[0].type: is required for anything but an update: name the types that it applies to'
    - '5 stacks[0].autoDeploy[0].type: is required for anything but an update: name the types that it applies to'
    - '5 stacks[0].autoDeploy[2].paths: applies only to updates: add `update` to `op`, or remove it'

types and addresses of all tools can be protected:
  file: 'protect: [$value]'
  valid:
    - '*'
    - aws_db_instance
    - 'module.site["eu, west"].aws_instance.web[0]'
    - 'aws_instance.web[*]'
    - 'PersistentVolumeClaim/shop/data-?'
    - 'Certificate.cert-manager.io/*'
    - 'aws:rds/instance:Instance'
    - 'urn:pulumi:prod::shop::my:Component$aws:s3/bucket:Bucket::logs (old)'
  at: '1 protect[0]: can match nothing because of '
  invalid:
    - values: ['Job, Secret']
      problem: '`,`: only `*` and `?` are special, and each item is one glob'
    - values: ['!Job']
      problem: '`!`: only `*` and `?` are special, and each item is one glob'
    - values: ['Job/']
      problem: '`/`: only `*` and `?` are special, and each item is one glob'
  editorAccepts: ['Job, Secret', '!Job', 'Job/']
