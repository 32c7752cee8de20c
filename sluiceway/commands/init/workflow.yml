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
      # <install>
      # <credentials>
      # Don't set GITHUB_TOKEN: Sluiceway has its own token, which no tool gets.
      - uses: YOUR.ORG/sluiceway@main
