# Sluiceway's dashboard: https://docs.github.com/actions explains the keys, docs/dashboard.md of Sluiceway the rest.
name: Sluiceway

on:
  push: # scans what the push touches
    branches: [main]
  pull_request: # checks sluiceway.yaml; no token, no cluster
  issues: # somebody ticked a box
    types: [edited]
  schedule: # scans everything, and gives a result to what a run left behind
    - cron: "17 4 * * *"
  workflow_dispatch:

permissions: {} # each job below asks for what it needs

jobs:
  check:
    name: Check sluiceway.yaml
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read # the checkout
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: your-org/sluiceway@main

  dashboard:
    name: Dashboard
    # Not in a fork, and of issues only where a person edited the text of a bot's. That it is the dashboard, and who
    # ticked, Sluiceway asks GitHub.
    if: >-
      github.event_name != 'pull_request' && !github.event.repository.fork &&
      (github.event_name != 'issues' ||
      (github.event.changes.body && github.event.issue.user.type == 'Bot' && github.event.sender.type != 'Bot'))
    runs-on: ubuntu-latest
    timeout-minutes: 60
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
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Here go the tools (kubectl, helm, tofu or terraform) in the versions that you use, and their credentials. Give
      # them to this job alone, and don't set GITHUB_TOKEN: Sluiceway has its own token, which no tool gets.
      - uses: your-org/sluiceway@main
