# Sluiceway's dashboard for many stacks: the same work as in ../dashboard, spread over jobs. docs/dashboard.md explains it.
# The four jobs that give the tools their cluster, from the secret KUBECONFIG, also need the steps that `sluiceway init`
# wrote for your tools, such as the one that installs helm's diff plugin. Keep that secret in the environments that the
# jobs name, and let only the default branch use them: a workflow of any branch can read the repository's own secrets.
name: Sluiceway

on:
  push: # scans the affected stacks; a push made with a job's own token starts no run
    branches: [main]
  issues: # deploys a stack when someone ticks its box
    types: [edited]
  pull_request: # checks sluiceway.yaml, without a token or a cluster
    types: [opened, synchronize, reopened, edited] # an edit can change the base to the default branch
  merge_group: # the same, for a merge queue
  schedule: # scans all stacks, and closes the records that an interrupted run left open
    - cron: "17 4 * * *"
  workflow_dispatch:

permissions: {} # each job below asks for what it needs

# There are three queues: the ticks of an issue, pushes, and full scans. A newer run may replace a waiting one,
# and then does its work too. A running one is never cancelled. Pull requests and unrelated edits each get a group
# of their own, so that they never replace a waiting run.
concurrency:
  group: >-
    sluiceway-${{ github.event_name == 'push' && 'pushes' ||
    (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'scans' ||
    github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot' &&
    format('ticks-{0}', github.event.issue.number) || github.run_id }}
  cancel-in-progress: false
  # queue: max # on github.com, this keeps every waiting run, and each one uses minutes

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

  # Scans the stacks that a push affects, in one job.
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

  # Creates a deployment record for each tick. The matrix below runs one job per record. It needs no cluster.
  resolve:
    name: Read the ticks
    needs: scan
    # This job never runs in a fork, or for a branch other than the default one. An issue event counts only if a
    # user edited the body of a bot's issue. Sluiceway then asks GitHub whether that issue is the dashboard, and
    # who ticked it.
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

  # Closes abandoned records, and starts the stacks that waited for those above. It needs no cluster.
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

  # Scans all stacks in shards. These jobs need no token, because they pass their rows to the next job as files.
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

  # If a shard is missing, the dashboard stays unchanged and the run fails.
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
