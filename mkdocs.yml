# The site that is made of docs/. `mkdocs build --strict` needs no network, and neither does a browser that reads it.
site_name: Sluiceway
site_description: See what a deploy would change, what drifted and who did it; approve exactly that; deploy exactly that.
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
  /*.yaml

not_in_nav: |
  /examples/**

validation:
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}

nav:
  - Home: index.md
  - Tutorial: tutorial.md
  - How-to guides: how-to/
  - Reference:
      - configuration.md
      - command-line.md
      - init.md
      - terminal.md
      - json.md
      - reports.md
      - kubectl.md
      - helm.md
      - helm-live.md
      - helm-crds.md
      - helm-hooks.md
      - helm-drawn.md
      - helm-failures.md
      - ignore-differences.md
      - dashboard.md
      - troubleshooting.md
      - api.md
  - Explanation:
      - explanation/promises.md
      - explanation/previews.md
      - explanation/pruning.md
      - rows.md
      - what-is-shown.md
      - comparison.md
      - performance.md
      - figures.md
  - Work on it:
      - recording.md
      - recording-services.md
      - recording-clusters.md
      - adapters.md
      - recording-rules.md
      - ../CONTRIBUTING.md
      - ../CHANGELOG.md
  - Decisions: decisions/
