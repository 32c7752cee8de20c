# Asks this GitHub what Sluiceway assumes of it: docs/first-run.md of Sluiceway.
name: Check GitHub for Sluiceway

on: workflow_dispatch

permissions: {}

jobs:
  check-github:
    name: Check GitHub
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions: # those of the dashboard's job
      contents: read
      issues: write
      deployments: write
      actions: read
    steps:
      - uses: YOUR.ORG/sluiceway@main
        with:
          command: check-github --wait 5
