name: Stands in for actions/checkout
description: Fetches the run's commit from the repository in ORIGIN.
inputs:
  fetch-depth: {description: How many commits., default: "1"}
  persist-credentials: {description: There are none., default: "true"}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        DEPTH: ${{ inputs.fetch-depth }}
      run: |
        git init --quiet --initial-branch=none .
        git fetch --quiet --depth="$DEPTH" "file://$ORIGIN" "$GITHUB_REF"
        git checkout --quiet --detach "$GITHUB_SHA"
