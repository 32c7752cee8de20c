name: Sluiceway
description: Shows every stack in one issue, and deploys exactly what somebody with write access ticked there.
author: Sluiceway

inputs:
  token:
    description: The token for GitHub. Its rights are those that the job asks for.
    default: ${{ github.token }}
  command:
    description: auto (what the event asks for), or another command for GitHub, with options; split at blanks.
    default: auto
  root:
    description: The directory that holds sluiceway.yaml, or that is searched for stacks where there is none.
    default: .

outputs:
  outcome:
    description: ok, or failed.
    value: ${{ steps.run.outputs.outcome || steps.result.outputs.outcome }}
  dashboard-url:
    description: The page of the dashboard issue.
    value: ${{ steps.run.outputs.dashboard-url || steps.result.outputs.dashboard-url }}
  comment-url:
    description: The page of the comment that pr-comment keeps; empty where there is none.
    value: ${{ steps.run.outputs.comment-url || steps.result.outputs.comment-url }}
  matrix:
    description: What is to be applied by other jobs, for a matrix; empty where there is nothing.
    value: ${{ steps.run.outputs.matrix || steps.result.outputs.matrix }}
  rescan:
    description: true where a scan is due and this job made none, as when somebody asked for one.
    value: ${{ steps.run.outputs.rescan || steps.result.outputs.rescan }}
  pending:
    description: How many stacks have something to deploy.
    value: ${{ steps.run.outputs.pending || steps.result.outputs.pending }}
  preview-failed:
    description: How many stacks could not be previewed.
    value: ${{ steps.run.outputs.preview-failed || steps.result.outputs.preview-failed }}
  in-sync:
    description: How many stacks are in sync.
    value: ${{ steps.run.outputs.in-sync || steps.result.outputs.in-sync }}
  result-file:
    description: The JSON file that says what came of it; empty where there is none.
    value: ${{ steps.result.outputs.result-file }}

runs:
  using: composite
  steps:
    # Installs exactly what this ref names: the locked wheels, checked by their hashes, and Sluiceway from this checkout.
    # --no-deps, because the lock is complete and an older pip refuses it once the index has a newer version of a package
    # that is required with an extra. The environment is separate from the job's Python and tools, and a later step of
    # the job with the same ref reuses it.
    - name: Install
      id: install
      shell: bash
      # With -I, Python imports no module from the working directory, which is the user's repo.
      run: |
        version=$(python3 -I -c 'import sys; print("%d.%d" % sys.version_info[:2]); sys.exit(sys.version_info < (3, 11))' 2>/dev/null) || {
          echo "::error title=Sluiceway::Sluiceway needs python3 in version 3.11 or later, and the runner has ${version:-none}. Put actions/setup-python before this step."
          exit 1
        }
        lock="$GITHUB_ACTION_PATH/requirements-action.lock"
        own="$RUNNER_TEMP/sluiceway-$({ echo "$GITHUB_ACTION_PATH"; cat "$lock"; } | cksum | cut -d ' ' -f 1)"
        python="$own/bin/python"
        # A runner that keeps its files may have got another Python since.
        if [ ! -e "$own/ready" ] || ! "$python" -I -c "" 2>/dev/null; then
          { python3 -I -m venv --clear "$own" &&
            env -u PIP_TARGET -u PIP_PREFIX PIP_USER=0 "$python" -I -m pip install --quiet --disable-pip-version-check --no-compile --no-deps --require-hashes --requirement "$lock" &&
            echo "$GITHUB_ACTION_PATH" > "$("$python" -I -c 'import sysconfig; print(sysconfig.get_path("purelib"))')/sluiceway.pth" &&
            touch "$own/ready"; } || {
            echo "::error title=Sluiceway::What Sluiceway needs could not be installed: the lines above say why."
            exit 1
          }
        fi
        echo "python=$python" >> "$GITHUB_OUTPUT"
    - name: Run
      id: run
      shell: bash
      env:
        # Only under this name: variables that begin with INPUT_ are not passed on to tools.
        INPUT_TOKEN: ${{ inputs.token }}
        SLUICEWAY_PYTHON: ${{ steps.install.outputs.python }}
        SLUICEWAY_COMMAND: ${{ inputs.command }}
        SLUICEWAY_ROOT: ${{ inputs.root }}
      # exec: when a run is cancelled the runner signals this process, and kills it ten seconds later. Sluiceway itself
      # runs beside it, so that a tool can stop in good order while the next step waits.
      run: |
        set -f
        result="$(mktemp -d "$RUNNER_TEMP/sluiceway-result.XXXXXX")/result.json"
        echo "result=$result" >> "$GITHUB_OUTPUT"
        # The command is split into words and not interpreted otherwise. Its options come after ours.
        # shellcheck disable=SC2086
        set -- $SLUICEWAY_COMMAND
        export SLUICEWAY_STEP_DIRECTORY="${result%/*}"
        exec "$SLUICEWAY_PYTHON" -I -m sluiceway.processes.detached "${1:-auto}" --root="$SLUICEWAY_ROOT" --result="$result" "${@:2}"
    - name: Result
      id: result
      if: always()
      shell: bash
      env:
        RESULT: ${{ steps.run.outputs.result }}
        SLUICEWAY_PYTHON: ${{ steps.install.outputs.python }}
      run: |
        if [ -n "$RESULT" ] && [ -e "${RESULT%/*}/pid" ]; then
          SLUICEWAY_STEP_DIRECTORY="${RESULT%/*}" "$SLUICEWAY_PYTHON" -I -m sluiceway.processes.detached
        fi
        if [ -e "$RESULT" ]; then echo "result-file=$RESULT" >> "$GITHUB_OUTPUT"; fi
