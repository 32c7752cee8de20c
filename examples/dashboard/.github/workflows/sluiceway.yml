# Runs Sluiceway's dashboard. See Sluiceway's docs/dashboard.md, and https://docs.github.com/actions for the keys.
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

  dashboard:
    name: Dashboard
    # This job has write permissions and credentials, so it runs only for these events, and never in a fork. An
    # issue event counts only if a user edited the body of a bot's issue. Sluiceway then asks GitHub whether that
    # issue is the dashboard, and who ticked it.
    if: >-
      !github.event.repository.fork &&
      (github.event_name == 'push' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' ||
      (github.event_name == 'issues' &&
      github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot'))
    # Keep the credentials in this environment, and let only the default branch use it, because a workflow on any
    # branch can read the repository's own secrets. Don't add required reviewers: the tick is the review.
    environment: sluiceway-dashboard
    runs-on: ubuntu-latest
    timeout-minutes: 60 # Sluiceway reads this limit, and interrupts a deploy five minutes before it
    permissions:
      contents: read # the checkout, and which files a push changed
      issues: write # the dashboard, its label and its comments
      deployments: write # the records of what was approved
      actions: read # whether a run that left a record open has ended
    # There are three queues: the ticks of an issue, pushes, and full scans. A newer run may replace a waiting
    # one, and then does its work too. A running one is never cancelled. Pull requests and unrelated edits each
    # get a group of their own, so that they never replace a waiting run.
    concurrency:
      group: >-
        sluiceway-${{ github.event_name == 'push' && 'pushes' ||
        (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'scans' ||
        github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot' &&
        format('ticks-{0}', github.event.issue.number) || github.run_id }}
      cancel-in-progress: false
      # queue: max # on github.com, this keeps every waiting run, and each one uses minutes
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      # The runner's kubectl is used. It must be within one minor version of the cluster. To pin it:
      # - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
      #   with: {version: v1.37.1}
      # The secret KUBECONFIG holds a kubeconfig. For a cloud's own login instead, see examples/ci of Sluiceway.
      - name: Give the tools their cluster
        env:
          CONFIG: ${{ secrets.KUBECONFIG }}
        run: |
          [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG is not set: put a kubeconfig there."; exit; }
          (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      # Don't set GITHUB_TOKEN: Sluiceway has its own token, which no tool gets.
      - uses: YOUR.ORG/sluiceway@main

  # The two jobs below comment on a pull request with what merging it would deploy (see Sluiceway's docs/pull-
  # requests.md). To use them, remove the first `# ` from each of their lines. They need an account that can preview and
  # can't write: examples/preview-account has one.

  # pr-preview:
  #   name: Preview the pull request
  #   # A preview runs code from the branch, so forks are excluded. So is Dependabot, whose runs get no secrets. An
  #   # edit of the pull request counts only if it changes the base.
  #   if: >-
  #     github.event_name == 'pull_request' && !github.event.repository.fork &&
  #     (github.event.action != 'edited' || github.event.changes.base) &&
  #     github.event.pull_request.head.repo.full_name == github.repository &&
  #     github.actor != 'dependabot[bot]' && github.event.pull_request.user.login != 'dependabot[bot]'
  #   runs-on: ubuntu-latest
  #   timeout-minutes: 40
  #   permissions:
  #     contents: read # the checkout
  #   steps:
  #     - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
  #       with:
  #         fetch-depth: 2 # the merge commit and its parent on the default branch
  #         persist-credentials: false
  #     # The runner's kubectl is used. It must be within one minor version of the cluster. To pin it:
  #     # - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
  #     #   with: {version: v1.37.1}
  #     # The secret KUBECONFIG_PREVIEW holds a kubeconfig. For a cloud's own login instead, see examples/ci of Sluiceway.
  #     - name: Give the tools their cluster
  #       env:
  #         CONFIG: ${{ secrets.KUBECONFIG_PREVIEW }}
  #       run: |
  #         [ -n "$CONFIG" ] || { echo "::warning::The secret KUBECONFIG_PREVIEW is not set: put a kubeconfig there."; exit; }
  #         (umask 077 && printf '%s\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
  #         echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
  #     - uses: YOUR.ORG/sluiceway@main
  #       with:
  #         command: pr-preview --tool kubectl --rows sluiceway-rows.json
  #       timeout-minutes: 30 # shorter than the job's limit, so that the comment can report a timeout
  #     - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
  #       if: ${{ !cancelled() }}
  #       with:
  #         name: sluiceway-pull-request
  #         path: sluiceway-rows.json
  #         overwrite: true
  #         retention-days: 1

  # pr-comment:
  #   name: Comment on the pull request
  #   needs: pr-preview
  #   # Neither job sets `concurrency`, which could let an older run cancel a newer one. The comment follows the
  #   # latest push anyway.
  #   if: >-
  #     !cancelled() && github.event_name == 'pull_request' &&
  #     (needs.pr-preview.result == 'success' || needs.pr-preview.result == 'failure')
  #   runs-on: ubuntu-latest
  #   timeout-minutes: 10
  #   permissions:
  #     contents: read # sluiceway.yaml of the default branch, which says what may be shown
  #     pull-requests: write # the comment
  #   steps: # no checkout, tool or cluster
  #     - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
  #       continue-on-error: true # without the file, the comment says that there is no result
  #       with:
  #         name: sluiceway-pull-request
  #         path: preview
  #     - uses: YOUR.ORG/sluiceway@main
  #       with:
  #         command: pr-comment --rows preview/sluiceway-rows.json
