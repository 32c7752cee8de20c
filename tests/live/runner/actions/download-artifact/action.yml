name: Stands in for actions/download-artifact
description: Copies the files of the run's artifacts into one directory.
inputs:
  name: {description: Of the artifact., default: ""}
  pattern: {description: Of the names of several., default: "*"}
  path: {description: The directory., default: .}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        NAMES: ${{ inputs.name || inputs.pattern }}
        PLACE: ${{ inputs.path }}
      run: |
        mkdir -p "$PLACE"
        cp "$ARTIFACTS/$GITHUB_RUN_ID"/$NAMES/* "$PLACE"
