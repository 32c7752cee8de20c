# Inputs that make Sluiceway print its messages, for catalog.py. A message without a case fails a test.

problems:
  - says: "Entries for Pulumi's stacks:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: infra}
          - {path: infra, name: qa}
          - {path: infra, name: test, tool: pulumi}
          - {path: bare, name: dev}
          - {path: bare, tool: pulumi}
          - {path: web, name: dev, tool: pulumi}
          - {path: web}
          - {path: infra, name: dev, tool: pulumi, set: {"a:b:c": 1, tag: 1, "shop:tag": 2}}
      infra/Pulumi.yaml: "name: shop\n"
      infra/Pulumi.dev.yaml: ""
      bare/Pulumi.yaml: "name: shop\n"
      web/a.yaml: ""
  - says: "`set` and `replace` of a kubectl stack:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: web, tool: kubectl, set: {image.tag: latest}}
          - {path: web, name: jobs, tool: kubectl, options: {replace: [Deployment]}}
      web/a.yaml: ""
  - says: "Pulumi's files, in a repo that has not asked for its stacks:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: web, tool: kubectl, id: "infra:dev"}
      web/a.yaml: "kind: ConfigMap\n"
      infra/Pulumi.yaml: "name: shop\n"
      infra/Pulumi.dev.yaml: ""
      infra/Pulumi.prod.yml: ""
      infra/Pulumi.dev copy.yaml: ""
      away/Pulumi.yaml: "name: shop\nstackConfigDir: ../../elsewhere\n"
      a\b/Pulumi.yaml: "name: shop\n"
      deep/Pulumi.yaml: {repeat: ["[", 101]}
      empty/Pulumi.yaml: ""
      large/Pulumi.yaml: {repeat: ["#", 4200000]}
      nameless/Pulumi.yaml: "runtime: go\n"
      json/Pulumi.json: "{"
      latin/Pulumi.json: {hex: "7b22e9223a317d"}
  - says: "Keys and values:"
    files:
      sluiceway.yaml: |
        stack: []
        ignore: [./app/, "a[b]", "a**", ""]
        dashboard:
          showValues: ["**", "*", "a\tb"]
          tickers: []
        deploys: no
        stacks:
          - path: apps/shop/
            tool: kubctl
          - path: /srv/shop
            tool: kubectl
            namspace: shop
            prune: true
            options: {namespace: Shop, prune: yes, concurrency: 100, context: " ", fieldManager: " "}
            drift: true
            dependsOn: web
          - path: ../other
            tool: kubectl
            options: []
          - path: a\b
            options: {prune: true}
          - path: a//b
            tool: kubectl
            envFile: secrets/
          - tool: kubectl
            inputs: ["!a"]
          - just text
          - {path: c, tool: kubectl, options: {context: 7}}
          - {path: apps/*, tool: kubectl}
  - says: "Targets and variables:"
    files:
      sluiceway.yaml: |
        targets:
          staging: {vars: {zones: [a], wait: "yes", port: 80, dir: a, 1st: a}, destroy: true}
          prod: {vars: {context: eks}, tickers: admin, var: {}}
        stacks:
          - {path: web, tool: kubectl, targets: [prd, qa, prod, prod, [a]], tickers: write}
          - {path: a, tool: kubectl, targets: prod}
          - {path: b, tool: kubectl, targets: [prod], name: eu}
          - {path: c, tool: kubectl, targets: [prod], inputs: ["${contxt}", "${zone}", "${a:-b}"]}
          - {path: "${dir}", tool: kubectl, targets: [prod]}
          - {path: d, tool: kubectl, targets: [staging], id: "d-${zones}", set: {d: 1, "${dir}": 2}}
          - {path: web, tool: kubectl, targets: [staging], options: {wait: "${wait}", context: "${port}"}}
          - {path: web, tool: kubectl, name: staging}
          - {path: web, tool: kubectl, targets: [staging, prod], name: "x-${target}", id: same}
      web/a.yaml: ""
  - says: "A missing values file, which stops no other command:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: web, tool: helm, options: {release: web, namespace: shop, chart: ./, valuesFiles: [generated.yaml]}}
      web/Chart.yaml: "name: web\n"
  - says: "Path globs:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: "apps/*", tool: opentofu}
          - {path: "apps/a**", tool: kubectl}
          - {path: "apps/*", tool: kubectl, id: "${target}", destroy: true}
          - {path: "apps/*", tool: kubectl, name: a, dependsOn: ["apps/${dir}:a", "apps/a:a"], targets: [prod]}
          - {path: "apps/*", tool: kubectl, name: b, dependsOn: ["apps/a:b"]}
      apps/a/a.yaml: "{apiVersion: v1, kind: ConfigMap}"
      apps/b/a.yaml: "{apiVersion: v1, kind: ConfigMap}"
  - says: "Values of `set`:"
    files:
      sluiceway.yaml: |
        stacks:
          - path: web
            tool: kubectl
            set:
              A: [1]
              B: {limits: 1}
              C: {value: 1, env: C}
              D: {value: 1, secret: true}
              E: {env: $E}
              F: {env: INPUT_TOKEN}
              G: {stack: db}
              H: {stack: db, output: host}
              I:
              J: .inf
          - {path: web, id: db, name: db, tool: kubectl, set: {A: {stack: web, output: a}}}
      web/a.yaml: ""
  - says: "Rules:"
    files:
      sluiceway.yaml: |
        protect: ["", "Job ", "{Job,Secret}", "aws_[ds]*", 'module.a["b c"].*', "aws_instance.web[0]"]
        hold: true
        autoDeploy:
          - {op: upgrade}
          - {op: []}
          - {op: delete, paths: [spec]}
          - {op: update, type: "Job|Pod", paths: ["**", "*", /spec/replicas]}
        scan: {values: public}
        targets: {staging: {}}
        stacks:
          - {path: web, tool: kubectl, unprotect: ["Job/*"]}
          - {path: web, name: a, tool: kubectl, destroy: [staging], unprotect: {staging: [a]}}
          - {path: web, tool: kubectl, targets: [staging], destroy: [prod], unprotect: [a]}
          - {path: ., tool: kubectl, targets: [staging], unprotect: {staging: a}}
      web/a.yaml: ""
      a.yaml: ""
  - says: "Too many stacks:"
    files:
      sluiceway.yml: {repeat: ["stacks: [", 1, "{},", 10001, "]", 1]}
  - says: "Too large an expansion:"
    files:
      sluiceway.yml:
        repeat: ["targets: {a: {vars: {x: ", 1, x, 100000, "}}}\nstacks: [{targets: [a], id: '", 1, "${x}", 1000, "'}]", 1]
  - says: "Names and titles:"
    files:
      sluiceway.yaml: |
        dashboard: {title: "a\nb"}
        stacks:
          - {path: a, id: "a b", tool: kubectl, environment: "a\nb"}
          - {path: b, tool: helm, options: {release: Web, namespace: shop, chart: ./}}
  - says: "Who may tick, and when:"
    files:
      sluiceway.yaml: |
        dashboard: {title: 5, label: "a,b", timeZone: Mars}
        tickers: everyone
        stacks:
          - {path: a, tool: kubectl, tickers: [write, "@octo", "a b"]}
          - {path: b, tool: kubectl, tickers: []}
      a/a.yaml: ""
      b/a.yaml: ""
  - says: "Conflicts between entries:"
    files:
      sluiceway.yaml: |
        ignore: [old, "gone*"]
        stacks:
          - {path: web, tool: kubectl, dependsOn: [web, old, wbe, nothing-like-it]}
          - {path: web, tool: kubectl}
          - {path: old, tool: kubectl}
          - {path: db, tool: kubectl, id: web}
          - {path: a, tool: kubectl, dependsOn: [b]}
          - {path: b, tool: kubectl, dependsOn: [a]}
      web/a.yaml: ""
      old/a.yaml: ""
      db/a.yaml: ""
      a/a.yaml: ""
      b/a.yaml: ""
  - says: "Globs that match nothing, which are warnings:"
    files:
      sluiceway.yaml: |
        ignore: ["gone*", web]
        dashboard: {showValues: [/spec/replicas]}
        stacks:
          - {path: web, name: prod, tool: kubectl}
      web/a.yaml: ""
  - says: "The options of a Helm stack:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: a, tool: helm, options: {release: a, namespace: a, chart: /srv/chart}}
          - {path: b, tool: helm, options: {release: b, namespace: b, chart: "https://example.com/chart"}}
          - {path: c, tool: helm, options: {release: c, namespace: c, chart: "oci://example.com/chart:1.0.0"}}
          - {path: d, tool: helm, options: {release: d, namespace: d, chart: web}}
          - {path: m, tool: helm, options: {release: m, namespace: m, chart: ./, repository: "oci://example.com"}}
          - {path: n, tool: helm, options: {release: "n", namespace: "n", chart: web, repository: example.com}}
          - {path: login, tool: helm, options: {release: l, namespace: l, chart: web, version: 1.0.0, repository: "https://me:pw@example.com"}}
          - {path: e, tool: helm, options: {release: e, namespace: e, chart: "", version: latest}}
          - {path: f, tool: helm, options: {release: f, namespace: f, chart: "./ "}}
          - {path: g, tool: helm, options: {release: g, namespace: g, chart: repo/g}}
          - {path: h, tool: helm, options: {release: h, namespace: h, chart: ./, version: 1.0.0, wait: false, waitForJobs: true}}
          - path: i
            tool: helm
            options:
              release: i
              namespace: i
              chart: ./
              valuesFiles: ["-", "-a", /a.yaml, "a:b", "a,b", "100%", "a/", "a\u0007", "a\\b"]
      a/x: ""
      b/x: ""
      c/x: ""
      d/x: ""
      e/x: ""
      f/x: ""
      g/x: ""
      h/x: ""
      i/x: ""
  - says: "The files of Helm stacks (with a link out of the repo, a broken link and special files):"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: a, tool: helm, options: {release: a, namespace: a, chart: ../../outside}}
          - {path: b, tool: helm, options: {release: b, namespace: b, chart: ./gone}}
          - {path: c, tool: helm, options: {release: c, namespace: c, chart: ./file}}
          - {path: d, tool: helm, options: {release: d, namespace: d, chart: ./link}}
          - {path: e, tool: helm, options: {release: e, namespace: e, chart: ./}}
          - {path: f, tool: helm, options: {release: f, namespace: f, chart: repo/web, version: 1.0.0}}
          - path: g
            tool: helm
            options:
              release: g
              namespace: g
              chart: ./
              valuesFiles: [gone.yaml, dangling.yaml, list.yaml, bytes.yaml, broken.yaml, folder, out.yaml, loop.yaml, pipe.yaml]
          - {path: h, tool: helm, options: {release: h, namespace: h, chart: ./, valuesFiles: [null.yaml, large.yaml]}}
      a/x: ""
      b/x: ""
      c/file: ""
      d/link: {link: nowhere}
      e/x: ""
      f/repo/web: ""
      g/Chart.yaml: "name: g\n"
      g/dangling.yaml: {link: nowhere}
      g/list.yaml: "- a\n"
      g/bytes.yaml: {hex: "ff"}
      g/broken.yaml: "a: b: c\n"
      g/folder: {directory: true}
      g/out.yaml: {link: ../../out.yaml}
      g/loop.yaml: {link: loop.yaml}
      g/pipe.yaml: {pipe: true}
      h/Chart.yaml: "name: h\n"
      h/null.yaml: {link: /dev/null}
      h/large.yaml: {repeat: ["# a line of a comment that says nothing\n", 600000]}
  - says: "The files of kubectl stacks (with a link out of the repo, broken links and a loop):"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: gone, tool: kubectl}
          - {path: file, tool: kubectl, options: {recursive: true}}
          - {path: out, tool: kubectl}
          - {path: loop, tool: kubectl}
          - {path: empty, tool: kubectl}
          - {path: below, tool: kubectl, options: {recursive: true}}
          - {path: kustomized, tool: kubectl, options: {recursive: true}}
          - {path: ., tool: kubectl, options: {recursive: true}}
          - {path: odd, tool: kubectl}
          - {path: bare, tool: kubectl, options: {recursive: true}}
          - {path: kustomized/kustomization.yaml, tool: kubectl}
          - {path: bare/README.md, tool: helm, options: {release: a, namespace: a, chart: a/b, version: 1.0.0}}
      bare/README.md: ""
      file: ""
      out: {link: ..}
      loop: {link: loop}
      empty/README.md: ""
      below/deep/kustomization.yaml: "resources: []\n"
      kustomized/kustomization.yaml: "resources: []\n"
      odd/dangling.yaml: {link: nowhere}
      odd/out.yaml: {link: /dev/null}
      odd/folder.yaml: {directory: true}
      odd/linked.yaml: {link: folder.yaml}
  - says: "A stack that may be empty, and whose path is gone:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: gone, tool: kubectl, options: {prune: true, allowEmpty: true}}
  - says: "Invalid YAML:"
    files:
      sluiceway.yaml: |
        stacks:
          - path: a: b
  - says: "A tab:"
    files:
      sluiceway.yaml: "stacks:\n\t- path: a\n"
  - says: "A tab further down:"
    files:
      sluiceway.yaml: "stacks:\n- path: a\n\ttool: kubectl\n"
  - says: "No-break spaces, as in text from a web page:"
    files:
      sluiceway.yaml: {repeat: ["stacks:\n- path: a\n", 1, "\_", 2, "tool: kubectl\n", 1]}
  - says: "A zero-width space:"
    files:
      sluiceway.yaml: {repeat: ["\u200bstacks: []\n", 1]}
  - says: "Two files that were joined:"
    files:
      sluiceway.yaml: {repeat: ["stacks: []\n\ufeffignore: []\n", 1]}
  - says: "A Markdown fence around it:"
    files:
      sluiceway.yaml: {repeat: ["```yaml\nstacks: []\n```\n", 1]}
  - says: "A merge that is not finished:"
    files:
      sluiceway.yaml: {repeat: ["<<<<<<< HEAD\nstacks: []\n", 1]}
  - says: "A title:"
    files:
      sluiceway.yaml: "Our stacks\nstacks: []\n"
  - says: "A template:"
    files:
      sluiceway.yaml: "stacks:\n- path: {{ app }}/web\n"
  - says: "A backslash:"
    files:
      sluiceway.yaml: "stacks:\n- path: \"apps\\web\"\n"
  - says: "A key without a colon:"
    files:
      sluiceway.yaml: "stacks: []\nignore\ndashboard: {}\n"
  - says: "A line with the wrong indentation:"
    files:
      sluiceway.yaml: "stacks: []\n  - a\n"
  - says: "Text after a closing quote:"
    files:
      sluiceway.yaml: "a: 'b' c\n"
  - says: "A list with something else in it:"
    files:
      sluiceway.yaml: "stacks:\n- path: a\nb\n"
  - says: "A line among list items:"
    files:
      sluiceway.yaml: "- a\nstacks: []\n"
  - says: "A quote that is not closed:"
    files:
      sluiceway.yaml: "stacks: \"a\n"
  - says: "A value that is missing:"
    files:
      sluiceway.yaml: "stacks: [\n"
  - says: "Brackets and braces that are not closed:"
    files:
      sluiceway.yaml: "stacks: [a\n"
  - says: ""
    files:
      sluiceway.yaml: "stacks: {a: b\n"
  - says: "Anchors, tags and keys:"
    files:
      sluiceway.yaml: |
        stacks: !!seq []
        ignore: []
        ignore: []
        [a]: b
        <<: text
        ---
        second: document
  - says: "An alias without its anchor, and one inside of it:"
    files:
      sluiceway.yaml: "stacks: *nowhere\n"
  - says: ""
    files:
      sluiceway.yaml: "stacks: &a [*a]\n"
  - says: "An empty file, and one that is not a mapping:"
    files:
      sluiceway.yaml: "# nothing yet\n"
  - says: ""
    files:
      sluiceway.yaml: "- a\n"
  - says: "Brackets in brackets, 33 deep:"
    files:
      sluiceway.yaml: {repeat: ["[", 33]}
  - says: "Brackets in brackets, 20,000 deep:"
    files:
      sluiceway.yaml: {repeat: ["[", 20000]}
  - says: "Aliases of aliases:"
    files:
      sluiceway.yaml: |
        a: &a [x, x, x, x, x, x, x, x, x]
        b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a]
        c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b]
        d: &d [*c, *c, *c, *c, *c, *c, *c, *c, *c]
        e: &e [*d, *d, *d, *d, *d, *d, *d, *d, *d]
        f: [*e, *e, *e, *e, *e, *e, *e, *e, *e]
  - says: "More problems than are listed (these are the last):"
    last: 2
    files:
      sluiceway.yaml: {repeat: ["ignore: [", 1, "1,", 1002, "]\n", 1]}
  - says: "Other encodings and characters:"
    files:
      sluiceway.yaml: {hex: "fffe7300"}
  - says: ""
    files:
      sluiceway.yaml: {hex: "7300740061000a00"}
  - says: ""
    files:
      sluiceway.yaml: {hex: "613a20ff0a"}
  - says: ""
    files:
      sluiceway.yaml: {hex: "613a20070a"}
  - says: "A file of more than 4 MiB:"
    files:
      sluiceway.yaml: {repeat: ["# a line of a comment that says nothing\n", 120000]}
  - says: "Something other than one regular file:"
    files:
      sluiceway.yaml: {directory: true}
  - says: ""
    files:
      sluiceway.yaml: {link: nowhere}
  - says: ""
    files:
      sluiceway.yaml: {link: ../outside.yaml}
  - says: ""
    files:
      sluiceway.yaml: {link: /dev/null}
  - says: ""
    files:
      sluiceway.yaml: {link: sluiceway.yaml}
  - says: ""
    files:
      sluiceway.yaml: "stacks: []\n"
      sluiceway.yml: "stacks: []\n"

  - says: "A root that does not exist:"
    files: null
  - says: "A workflow that runs Sluiceway:"
    files:
      .github/workflows/sluiceway.yml: |
        on:
          push: {branches: [main]}
          pull_request_target:
        jobs:
          dashboard:
            runs-on: ubuntu-latest
            permissions: {contents: read, issues: write}
            steps:
              - uses: actions/checkout@v6
              - uses: your-org/sluiceway@main
              - uses: your-org/sluiceway@main
  - says: "A variable of `set` that depends on the run:"
    files:
      .github/workflows/sluiceway.yml: |
        on: [push, issues]
        permissions: {contents: read, issues: write, deployments: write, actions: read}
        jobs:
          dashboard:
            steps:
              - {if: "github.event_name == 'push'", run: echo BUILD=1 >> $GITHUB_ENV}
              - {uses: acme/sluiceway@v1, env: {TAG: "${{ github.sha }}"}}
      sluiceway.yml: "stacks: [{path: ., tool: opentofu, set: {tag: {env: TAG}, build: {env: BUILD}}}]\n"
      main.tf: "variable \"tag\" {}\nvariable \"build\" {}\n"
  - says: "Warnings about a workflow. The default branch of this repo is `trunk`:"
    files:
      .git/HEAD: "ref: refs/heads/trunk\n"
      .github/workflows/sluiceway.yml: |
        on:
          push: {branches: [main]}
          issues: {types: [opened]}
          pull_request_target:
        jobs:
          dashboard:
            if: vars.DEPLOYS
            env: {GITHUB_TOKEN: "${{ github.token }}"}
            steps:
              - {uses: acme/sluiceway@v1, env: {INPUT_CHART: web}}
          scan:
            if: github.event_name != 'pull_request_target'
            permissions: write-all
            steps:
              - run: sluiceway scan
                env: {INPUT_TOKEN: "${{ github.token }}"}
          settle:
            if: github.event_name != 'pull_request_target'
            permissions: {issues: write, deployments: write}
            steps:
              - {uses: acme/sluiceway@v1, with: {command: settle}}
          preview:
            if: github.event_name != 'pull_request_target'
            permissions: {pull-requests: write}
            steps:
              - {uses: acme/sluiceway@v1, with: {command: pr-preview --rows rows.json}}
  - says: ""
    files:
      .git/HEAD: "ref: refs/heads/trunk\n"
      .github/workflows/sluiceway.yml: |
        on: {push: {branches-ignore: [trunk]}}
        jobs:
          scan:
            permissions: {contents: read, issues: write, deployments: write, actions: read}
            steps:
              - run: sluiceway scan
                env: {GITHUB_TOKEN: "${{ github.token }}"}
  - says: "Valid workflows that go wrong on GitHub:"
    files:
      web/Chart.yaml: "apiVersion: v2\nname: web\nversion: 1.0.0\n"
      sluiceway.yaml: |
        stacks:
          - {path: web, tool: helm, environment: production, options: {release: web, namespace: shop, chart: ./}}
      .github/workflows/sluiceway.yml: |
        on: [push, pull_request, merge_group, issues]
        permissions: {contents: read, issues: write, deployments: write, actions: read}
        jobs:
          check:
            if: github.event_name == 'pull_request'
            steps: [{uses: acme/sluiceway@v1}]
          dashboard:
            name: Dashboard of ${{ matrix.cluster }}
            if: github.event_name != 'pull_request'
            runs-on: ubuntu-latest
            steps: [{uses: acme/sluiceway@v1}]
      .github/workflows/bump.yml: |
        on: release
        jobs:
          bump:
            steps:
              - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803
              - run: git commit --all --message=Bump && git push
  - says: ""
    files:
      .github/workflows/sluiceway.yml: |
        on: pull_request
        jobs:
          check:
            steps: [{uses: acme/sluiceway@v1}]
      .github/workflows/pipeline.yml: |
        on: [push, pull_request, merge_group]
        jobs:
          preview:
            steps: [{run: sluiceway preview, env: {CONFIG: "${{ secrets.KUBECONFIG }}"}}]
          deploy:
            environment: production
            concurrency: production
            steps: [{run: sluiceway deploy web --hash "$HASH"}]
  - says: "Inputs above the root:"
    files:
      .git: {}
      a/all.yaml: ""
      sluiceway.yaml: |
        stacks:
          - {path: a, tool: kubectl, inputs: [../base/**]}
          - {path: a, name: b, tool: kubectl, inputs: [a/../base]}
  - says: "Events and environments of a workflow:"
    files:
      a/all.yaml: ""
      sluiceway.yaml: "stacks: [{path: a, tool: kubectl, environment: production}]\n"
      .github/workflows/sluiceway.yml: |
        on: [pull_request, issues]
        permissions: {contents: read}
        jobs:
          dashboard:
            environment: sluiceway-dashboard
            steps: [{uses: acme/sluiceway@v1}]
          preview:
            steps: [{uses: acme/sluiceway@v1, with: {command: pr-preview --rows rows.json}}]
  - says: "Files that are not workflows:"
    files:
      .github/workflows/sluiceway.yml: "# later\n"
  - says: ""
    files:
      .github/workflows/sluiceway.yml: "- push\n"
  - says: ""
    files:
      .github/workflows/sluiceway.yml: "jobs: {}\n"

  - says: "Root modules of OpenTofu and Terraform:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: empty, tool: opentofu}
          - {path: new, tool: terraform}
          - {path: wrapped, tool: opentofu}
          - {path: net, name: a, tool: opentofu, options: {varFiles: [prod.tfvars, ../../prod.tfvars]}}
          - {path: net, name: b, tool: terraform, options: {workspace: eu/prod}}
          - {path: net, name: c, tool: opentofu, options: {varFiles: [/prod.tfvars], backendConfigFiles: [key=prod]}}
          - {path: huge, tool: opentofu}
          - {path: db, tool: terraform, options: {backendConfig: {bucket: state, secret_key: abc}}}
          - {path: db, name: b, tool: terraform, options: {backendConfig: {Bucket: state, key: "a\nb"}}}
      huge/main.tf: {repeat: ["########", 4194305]}
      empty/notes.txt: ""
      new/main.tofu: ""
      wrapped/terragrunt.hcl: ""
      net/main.tf: ""
      db/main.tf: ""

  - says: "Units of Terragrunt:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: generated, tool: terragrunt}
          - {path: empty, tool: terragrunt}
          - {path: live, tool: terragrunt}
      generated/terragrunt.stack.hcl: ""
      empty/notes.txt: ""
      live/terragrunt.hcl: ""
      live/app/terragrunt.hcl: "include { path = find_in_parent_folders() }"

  - says: "Units of Terragrunt that depend on each other:"
    files:
      sluiceway.yaml: "stacks: [{path: live/**, tool: terragrunt}]"
      live/app/terragrunt.hcl: 'dependencies { paths = ["../db"] }'
      live/db/terragrunt.hcl: 'dependencies { paths = ["../app"] }'

  - says: "Variables and var files of a root module:"
    files:
      sluiceway.yaml: |
        stacks:
          - path: net
            tool: opentofu
            options: {varFiles: [generated.tfvars]}
            set: {size: 1, token: {env: TOKEN, secret: true}}
      net/main.tf: "variable \"token\" {}\n"

  - says: "A partial backend:"
    files:
      sluiceway.yaml: |
        stacks:
          - {path: net, tool: opentofu}
      net/main.tf: "terraform {\n  backend \"s3\" {}\n}\n"

unseen: # messages that no case can produce, with the reason
  "is not supported for": only for an adapter of another package
  "passes more than": needs 200,000 directories
  "passes a directory that can't be read": root can read every directory
  "so its spelling is lost": tests/config/test_expansion.py
  "the others were not searched": it takes 200,000 directories
  "such as a terminal colour code": only for manifests; sluiceway.yaml is rejected before it is parsed
  "it has no default": every key has a description
  "is a link that forms a loop": a newer Python reports it as a broken link

refusals:
  - typed: preview wbe
  - typed: preview db*
  - typed: preview --target prod
  - typed: deploy
  - typed: deploy web --all
  - typed: deploy --approved nowhere.json
  - typed: deploy --approved sluiceway.yaml
  - typed: deploy web --hash 1
  - typed: deploy web* --hash 0123456789abcdef
    files: &targets
      sluiceway.yaml: "targets: {dev: {}, prod: {}}\nstacks:\n- {path: web, tool: kubectl, targets: [dev, prod]}\n"
  - {typed: diff web*, files: *targets}
  - {typed: "preview web:dev --target prod", files: *targets}
  - typed: deploy old
  - typed: deploy web --hash db=0123456789abcdef
  - typed: deploy web --hash 0123456789abcdef --hash fedcba9876543210
  - typed: preview
    environment: {SLUICEWAY_SEAL_KEY: secret}
  - typed: preview --replay nowhere
  - typed: preview --root . --replay nowhere
  - typed: preview --output page.html
  - typed: preview --output html=-
  - typed: preview --output html=/
  - typed: preview --output html=reports/page.html
  - typed: preview --output html=/dev/null/page.html
  - typed: preview --output html=a.html --output json=a.html
  - typed: stacks --format junit
