# The documentation site. `mkdocs build --strict` needs no network, and neither does a browser that reads it.
site_name: Sluiceway
site_description: Preview kubectl, Helm, OpenTofu, Terraform and Pulumi stacks, find drift, and deploy exactly what was approved.
docs_dir: docs
site_dir: site
use_directory_urls: false # a page is a file: the site can be read from a disk

theme:
  name: material
  language: en
  font: false # the fonts of the reader's machine
  features:
    - navigation.indexes
    - navigation.sections
    - navigation.tabs
    - navigation.top
    - search.highlight
    - toc.follow
  palette:
    - media: "(prefers-color-scheme)"
      primary: teal
      toggle: {icon: material/brightness-auto, name: Light colours}
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: teal
      toggle: {icon: material/weather-sunny, name: Dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: teal
      toggle: {icon: material/weather-night, name: The colours of the system}
extra:
  generator: false

plugins: [search]
hooks: [docs/mkdocs_hooks.py]

markdown_extensions:
  - admonition
  - attr_list
  - tables
  - toc:
      permalink: true
      # As GitHub makes anchors, so that a link holds in both places.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight
  - pymdownx.superfences

exclude_docs: |
  /*.py

not_in_nav: |
  /examples/**

validation:
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}

nav:
  - Home: ../README.md
  - Guides:
      - tutorial.md
      - how-to/system.md
      - how-to/stacks.md
      - how-to/takeover.md
      - how-to/pipelines.md
      - how-to/rules.md
      - waiting.md
      - dashboard.md
      - pull-requests.md
      - first-run.md
      - troubleshooting.md
  - Reference:
      - configuration.md
      - inputs.md
      - rules.md
      - command-line.md
      - kubectl.md
      - helm.md
      - opentofu.md
      - terragrunt.md
      - pulumi.md
      - reports.md
      - json.md
  - Background:
      - guarantees.md
      - threat-model.md
      - secrets.md
      - comparison.md
      - figures.md
      - ../CHANGELOG.md
  - Development:
      - ../CONTRIBUTING.md
      - recording.md
      - mutation.md
      - adapters.md
      - how-to/record-any-tool.md
      - api.md
  - Design:
      - design/README.md
      - design/approval.md
      - design/secrets-and-errors.md
      - design/configuration.md
      - design/kubectl-preview.md
      - design/field-ownership.md
      - design/pruning.md
      - design/manifests-and-stages.md
      - design/helm-preview.md
      - design/helm-deploy.md
      - design/opentofu.md
      - design/pulumi.md
      - design/issue-body.md
      - design/ticks.md
      - design/scans.md
      - design/github.md
      - design/recorder.md
