# Sluiceway's dashboard for many stacks: the same work as in ../dashboard, spread over jobs. docs/dashboard.md explains it.
# The four jobs that give the tools their cluster, from the secret KUBECONFIG, also need the steps that `sluiceway init`
# wrote for your tools, such as the one that installs helm's diff plugin. Keep that secret in the environments that the
# jobs name, and let only the default branch use them: a workflow of any branch can read the repository's own secrets.
name: Sluiceway

on:
  push: # scans what the push touches; GitHub starts nothing for a push that a job made with its own token
    branches: [main]
  issues: # somebody ticked a box
    types: [edited]
  pull_request: # checks sluiceway.yaml; no token, no cluster
    types: [opened, synchronize, reopened, edited] # `edited`: it may now be aimed at the default branch
  merge_group: # the same, for a merge queue
  schedule: # scans everything, and gives a result to what a run left behind
    - cron: "17 4 * * *"
  workflow_dispatch:

permissions: {} # each job below asks for what it needs

# Ticks wait for ticks of their issue, pushes for pushes, scans of everything for one another. A run that waits may be
# replaced by a newer one, which sees all that it would have seen; one that has begun is never cancelled. A pull request,
# and an edit that is none of ours, stay by themselves.
concurrency:
  group: >-
    sluiceway-${{ github.event_name == 'push' && 'pushes' ||
    (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'scans' ||
    github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot' &&
    format('ticks-{0}', github.event.issue.number) || github.run_id }}
  cancel-in-progress: false
  # queue: max # on github.com: no waiting run is cancelled, and each costs its minutes

jobs:
  check:
    name: Check sluiceway.yaml
    if: github.event_name == 'pull_request' || github.event_name == 'merge_group'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read # the checkout
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: YOUR.ORG/sluiceway@main

  # A push: the stacks that it touches, in one job.
  scan:
    name: Scan
    if: github.event_name == 'push' && !github.event.repository.fork
    environment: sluiceway-dashboard
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read # the checkout, and which files a push changed
      issues: write # the dashboard, its label and its comments
      deployments: write # the records of what was approved
      actions: read # whether a run that left a record open has ended
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Give the tools their cluster
        env:
          CONFIG: ${{ secrets.KUBECONFIG }}
        run: |
          [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG is not set: put a kubeconfig there."; exit; }
          (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - uses: YOUR.ORG/sluiceway@main
        with:
          command: scan

  # From ticks to records of what was approved, one for each job of the matrix below. It needs no cluster.
  resolve:
    name: Read the ticks
    needs: scan
    # Not in a fork, of branches only the default one, and of issues only where a person edited the text of a bot's. That
    # it is the dashboard, and who ticked, Sluiceway asks GitHub.
    if: >-
      !cancelled() && !github.event.repository.fork && (github.event_name == 'push' || github.event_name == 'schedule' ||
      (github.event_name == 'workflow_dispatch' && github.ref_name == github.event.repository.default_branch) ||
      (github.event_name == 'issues' &&
      github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot'))
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      issues: write
      deployments: write
    outputs:
      matrix: ${{ steps.ticks.outputs.matrix }}
      rescan: ${{ steps.ticks.outputs.rescan }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: YOUR.ORG/sluiceway@main
        id: ticks
        with:
          command: resolve

  # A job gets the rules and secrets of its stack's `environment`, else those of `sluiceway`. Give these a branch rule and
  # no reviewers: the tick was the review, and a job that waits for one holds up all later ticks.
  deploy:
    name: Deploy
    needs: resolve
    if: ${{ !cancelled() && needs.resolve.outputs.matrix }}
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.resolve.outputs.matrix) }}
    environment: ${{ matrix.environment }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      issues: write
      deployments: write
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Give the tools their cluster
        env:
          CONFIG: ${{ secrets.KUBECONFIG }}
        run: |
          [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG is not set: put a kubeconfig there."; exit; }
          (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - uses: YOUR.ORG/sluiceway@main
        with:
          command: apply --deployment-id ${{ matrix.deployment }}

  # Results for what a run left behind, and the start of stacks that waited for those above. It needs no cluster.
  settle:
    name: Settle
    needs: [resolve, deploy]
    if: ${{ !cancelled() && needs.resolve.result != 'skipped' }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      issues: write
      deployments: write
      actions: read
    outputs:
      matrix: ${{ steps.settle.outputs.matrix }}
      rescan: ${{ steps.settle.outputs.rescan }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: YOUR.ORG/sluiceway@main
        id: settle
        with:
          command: settle

  # The second layer of dependsOn. A third one goes out in the next run, or in another pair of settle and deploy here.
  deploy-next:
    name: Deploy what waited
    needs: settle
    if: ${{ !cancelled() && needs.settle.outputs.matrix }}
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.settle.outputs.matrix) }}
    environment: ${{ matrix.environment }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      issues: write
      deployments: write
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Give the tools their cluster
        env:
          CONFIG: ${{ secrets.KUBECONFIG }}
        run: |
          [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG is not set: put a kubeconfig there."; exit; }
          (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - uses: YOUR.ORG/sluiceway@main
        with:
          command: apply --deployment-id ${{ matrix.deployment }}

  # All stacks, each job a part of them. They need no token: what they find goes to the next job as files.
  preview:
    name: Preview
    needs: [resolve, settle, deploy-next]
    if: >-
      ${{ !cancelled() && needs.resolve.result != 'skipped' && (github.event_name == 'schedule' ||
      github.event_name == 'workflow_dispatch' || needs.resolve.outputs.rescan || needs.settle.outputs.rescan) }}
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4] # as many as below, and in the job that puts them together
    environment: sluiceway-dashboard
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Give the tools their cluster
        env:
          CONFIG: ${{ secrets.KUBECONFIG }}
        run: |
          [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG is not set: put a kubeconfig there."; exit; }
          (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - uses: YOUR.ORG/sluiceway@main
        with:
          token: ""
          command: scan --shard ${{ matrix.part }}/4 --rows rows-${{ matrix.part }}.json
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: rows-${{ matrix.part }}
          path: rows-${{ matrix.part }}.json
          if-no-files-found: error
          retention-days: 1

  # Where a part is missing, the dashboard stays as it was, and the run is red.
  merge:
    name: Write the dashboard
    needs: preview
    if: ${{ !cancelled() && needs.preview.result == 'success' }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      issues: write
      deployments: write
      actions: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: rows-*
          merge-multiple: true
      - uses: YOUR.ORG/sluiceway@main
        with:
          command: scan --merge rows-1.json --merge rows-2.json --merge rows-3.json --merge rows-4.json
