name: Sluiceway
description: Shows every stack in one issue, and deploys exactly what a user with write access ticked there.
author: Sluiceway

inputs:
  token:
    description: The GitHub token. The default one has the permissions that the job declares.
    default: ${{ github.token }}
  command:
    description: The command and its options, split at spaces. auto chooses the command that fits the event.
    default: auto
  root:
    description: The directory that contains sluiceway.yaml. Without that file, the directory is searched for stacks.
    default: .
  parallel:
    description: How many stacks auto may deploy at the same time. Other commands ignore it.
    default: "1"

outputs:
  outcome:
    description: Either ok or failed.
    value: ${{ steps.run.outputs.outcome || steps.result.outputs.outcome }}
  dashboard-url:
    description: The URL of the dashboard issue.
    value: ${{ steps.run.outputs.dashboard-url || steps.result.outputs.dashboard-url }}
  comment-url:
    description: The URL of the comment of pr-comment. Empty if there is no comment.
    value: ${{ steps.run.outputs.comment-url || steps.result.outputs.comment-url }}
  matrix:
    description: A matrix of the deployment records that other jobs should apply. Empty if there are none.
    value: ${{ steps.run.outputs.matrix || steps.result.outputs.matrix }}
  rescan:
    description: Is true if a scan is due that this job did not run, for example because a user asked for one.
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
    description: The path of the JSON file with the command's result. Empty if none was written.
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
        # On a runner that keeps its files, Python may have been replaced since the last install.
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
        # The token has only this name, because variables that begin with INPUT_ are not passed on to tools.
        INPUT_TOKEN: ${{ inputs.token }}
        SLUICEWAY_PYTHON: ${{ steps.install.outputs.python }}
        SLUICEWAY_COMMAND: ${{ inputs.command }}
        SLUICEWAY_ROOT: ${{ inputs.root }}
        SLUICEWAY_PARALLEL: ${{ inputs.parallel }}
      # When a run is cancelled, the runner signals this process (hence exec) and kills it ten seconds later. Sluiceway
      # itself runs in a detached process, so that a tool can stop cleanly while the next step waits for it.
      run: |
        set -f
        result="$(mktemp -d "$RUNNER_TEMP/sluiceway-result.XXXXXX")/result.json"
        echo "result=$result" >> "$GITHUB_OUTPUT"
        # The command is split into words and not interpreted otherwise. Its options come after ours.
        # shellcheck disable=SC2086
        set -- $SLUICEWAY_COMMAND
        if [ "${1:-auto}" = auto ] && [ "${SLUICEWAY_PARALLEL:-1}" != 1 ]; then
          set -- auto --parallel="$SLUICEWAY_PARALLEL" "${@:2}"
        fi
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
