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
      # <install>
      # <credentials>
      # Don't set GITHUB_TOKEN: Sluiceway has its own token, which no tool gets.
      - uses: YOUR.ORG/sluiceway@main
