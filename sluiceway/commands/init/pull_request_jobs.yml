pr-preview:
  name: Preview the pull request
  # A preview runs code from the branch, so forks are excluded. So is Dependabot, whose runs get no secrets. An
  # edit of the pull request counts only if it changes the base.
  if: >-
    github.event_name == 'pull_request' && !github.event.repository.fork &&
    (github.event.action != 'edited' || github.event.changes.base) &&
    github.event.pull_request.head.repo.full_name == github.repository &&
    github.actor != 'dependabot[bot]' && github.event.pull_request.user.login != 'dependabot[bot]'
  runs-on: ubuntu-latest
  timeout-minutes: 40
  permissions:
    contents: read # the checkout
  steps:
    - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
      with:
        fetch-depth: 2 # the merge commit and its parent on the default branch
        persist-credentials: false
    # <install>
    # <preview_credentials>
    - uses: YOUR.ORG/sluiceway@main
      with:
        command: pr-preview<tools> --rows sluiceway-rows.json
      timeout-minutes: 30 # shorter than the job's limit, so that the comment can report a timeout
    - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
      if: ${{ !cancelled() }}
      with:
        name: sluiceway-pull-request
        path: sluiceway-rows.json
        overwrite: true
        retention-days: 1

pr-comment:
  name: Comment on the pull request
  needs: pr-preview
  # Neither job sets `concurrency`, which could let an older run cancel a newer one. The comment follows the
  # latest push anyway.
  if: >-
    !cancelled() && github.event_name == 'pull_request' &&
    (needs.pr-preview.result == 'success' || needs.pr-preview.result == 'failure')
  runs-on: ubuntu-latest
  timeout-minutes: 10
  permissions:
    contents: read # sluiceway.yaml of the default branch, which says what may be shown
    pull-requests: write # the comment
  steps: # no checkout, tool or cluster
    - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
      continue-on-error: true # without the file, the comment says that there is no result
      with:
        name: sluiceway-pull-request
        path: preview
    - uses: YOUR.ORG/sluiceway@main
      with:
        command: pr-comment --rows preview/sluiceway-rows.json
