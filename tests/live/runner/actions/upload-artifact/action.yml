name: Stands in for actions/upload-artifact
description: Copies one file to the run's directory in ARTIFACTS.
inputs:
  name: {description: Of the artifact., default: artifact}
  path: {description: The file., required: true}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        NAME: ${{ inputs.name }}
        FILE: ${{ inputs.path }}
      run: |
        mkdir -p "$ARTIFACTS/$GITHUB_RUN_ID/$NAME"
        cp "$FILE" "$ARTIFACTS/$GITHUB_RUN_ID/$NAME"
