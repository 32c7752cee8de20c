# Sluiceway's dashboard: https://docs.github.com/actions explains the keys, docs/dashboard.md of Sluiceway the rest.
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
    # It has rights and credentials, so it names its events. Not in a fork, and of issues only where a person edited the
    # text of a bot's. That it is the dashboard, and who ticked, Sluiceway asks GitHub.
    if: >-
      !github.event.repository.fork &&
      (github.event_name == 'push' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' ||
      (github.event_name == 'issues' &&
      github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot'))
    # Keep the credentials in this environment, and let only the default branch use it: a workflow of any branch can read
    # the repository's own secrets. Give it no reviewers, since the tick is the review.
    environment: sluiceway-dashboard
    runs-on: ubuntu-latest
    timeout-minutes: 60 # Sluiceway reads this, and interrupts a deploy five minutes ahead of it
    permissions:
      contents: read # the checkout, and which files a push changed
      issues: write # the dashboard, its label and its comments
      deployments: write # the records of what was approved
      actions: read # whether a run that left a record open has ended
    # Ticks wait for ticks of their issue, pushes for pushes, scans of everything for one another. A run that waits may be
    # replaced by a newer one, which sees all that it would have seen; one that has begun is never cancelled. A pull
    # request, and an edit that the condition above leaves out, stay by themselves, so that they take nobody's place.
    concurrency:
      group: >-
        sluiceway-${{ github.event_name == 'push' && 'pushes' ||
        (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'scans' ||
        github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot' &&
        format('ticks-{0}', github.event.issue.number) || github.run_id }}
      cancel-in-progress: false
      # queue: max # on github.com: no waiting run is cancelled, and each costs its minutes
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      # The runner's kubectl is used. It must be within one minor version of the cluster; to name one:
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

  # The two jobs below show in a comment what merging a pull request would deploy (docs/pull-requests.md of Sluiceway).
  # To use them, take the first `# ` off each of their lines. They need an account that can preview and can't write:
  # examples/preview-account has one.

  # pr-preview:
  #   name: Preview the pull request
  #   # A preview runs what the branch holds, so not for forks; and Dependabot's runs get no secrets. Of edits,
  #   # only a new base counts.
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
  #         fetch-depth: 2 # the merge, and the default branch without it
  #         persist-credentials: false
  #     # The runner's kubectl is used. It must be within one minor version of the cluster; to name one:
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
  #       timeout-minutes: 30 # before the job's limit, so that the comment can say so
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
  #   # Neither job has `concurrency`, by which an older run can cancel a newer one: the last push has the say anyway.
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
