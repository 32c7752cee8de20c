# Looks on every pull request, and deploys from main what a person has approved. Copy it to .github/workflows/.
#
# Set up once:
# - a secret KUBECONFIG_PREVIEW of the repository, for an account that may read and dry-run,
# - an environment `review` with required reviewers (Settings > Environments): theirs is the approval,
# - an environment `production` for the branch main alone, without reviewers, and its secret KUBECONFIG_DEPLOY, for an
#   account that may write.
# docs/kubectl.md and docs/helm.md say which rights that takes.
#
# In a private repository required reviewers take the Enterprise plan. Without them a push deploys nothing, and its run
# is red: set the variable DEPLOY_BY_HAND to true, and start each deploy as the preview's summary says. On the Free plan
# a private repository has no environments: make KUBECONFIG_DEPLOY a secret of the repository.
name: Sluiceway

on:
  pull_request:
  merge_group:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      preview:
        description: With DEPLOY_BY_HAND, the id of the run to deploy, copied from the end of a preview's summary. Leave it empty for a new preview.

permissions: {}

env:
  # What pip installs. Say here where your wheel is.
  SLUICEWAY: https://example.com/sluiceway-0.1.0-py3-none-any.whl
  KUBECTL: v1.37.1

jobs:
  check:
    name: Check sluiceway.yaml
    if: github.event_name == 'pull_request' || github.event_name == 'merge_group'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - run: pip install "$SLUICEWAY"
      - run: sluiceway check

  preview:
    name: Preview
    # Forks and Dependabot get no secrets, so they can't look.
    if: >-
      github.actor != 'dependabot[bot]' &&
      (github.event_name == 'push' || (github.event_name == 'workflow_dispatch' && !inputs.preview) ||
      (github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository))
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      # id-token: write # for a cloud login, below
    outputs:
      pending: ${{ steps.preview.outputs.pending }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
        with:
          version: ${{ env.KUBECTL }}
      - run: pip install "$SLUICEWAY"
      - name: Let kubectl in
        env:
          CONFIG: ${{ secrets.KUBECONFIG_PREVIEW }}
        run: |
          install -m 600 /dev/null "$RUNNER_TEMP/kubeconfig"
          printf '%s' "$CONFIG" > "$RUNNER_TEMP/kubeconfig"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      # Without a secret, by the job's own token (and `id-token: write` above). One of these in the place of the step
      # before:
      # - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
      #   with: {role-to-assume: "arn:aws:iam::111122223333:role/preview", aws-region: eu-central-1}
      # - run: aws eks update-kubeconfig --name production
      #
      # - uses: google-github-actions/auth@7c6bc770dae815cd3e89ee6cdf493a5fab2cc093 # v3.0.0
      #   with: {workload_identity_provider: "projects/1/locations/global/workloadIdentityPools/ci/providers/github"}
      # - uses: google-github-actions/get-gke-credentials@3da1e46a907576cefaa90c484278bb5b259dd395 # v3.0.0
      #   with: {cluster_name: production, location: europe-west3}
      #
      # - uses: azure/login@f5d393ae46f8fde4be8b75f32e3fc50e654ad0ca # v3.0.1
      #   with: {client-id: "...", tenant-id: "...", subscription-id: "..."}
      # - uses: azure/aks-set-context@60623acbdcbbdcf799ad50a1adf8703874339f8b # v5.0.0
      #   with: {resource-group: production, cluster-name: production}
      - id: preview
        name: Preview
        env:
          BY_HAND: ${{ vars.DEPLOY_BY_HAND }}
        # The report is in the log and, as Markdown, in the step's summary, where the reviewer reads it.
        run: |
          code=0
          sluiceway preview --exit-code --output json=preview.json --output html=preview.html || code=$?
          [ "$code" = 3 ] || exit "$code" # 3: there is something to deploy
          echo "pending=true" >> "$GITHUB_OUTPUT"
          if [ "${BY_HAND:-}" = true ] && [ "$GITHUB_REF" = refs/heads/main ]; then
            printf '\nTo deploy this by hand, run this workflow with: %s\n' "$GITHUB_RUN_ID" >> "$GITHUB_STEP_SUMMARY"
          fi
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: ${{ !cancelled() }}
        with:
          name: preview
          path: preview.*
          retention-days: 30

  # A job of its own: one that waits for a review would hold the deploy's concurrency group, for up to 30 days.
  review:
    name: Review
    needs: preview
    # A preview that failed leaves this out, and so does one with nothing to deploy.
    if: github.ref == 'refs/heads/main' && needs.preview.outputs.pending == 'true' && vars.DEPLOY_BY_HAND != 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    environment: review
    permissions:
      actions: read # who approved this run
    steps:
      # An environment without reviewers lets every job through, and GitHub makes one that is missing.
      - name: Refuse what nobody approved
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          reviews=$(gh api "repos/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID/approvals")
          grep -Eq '"state": ?"approved"' <<< "$reviews" || {
            echo "::error::Nobody approved this, so nothing is deployed. Give the environment review required reviewers, or set the variable DEPLOY_BY_HAND to true."
            exit 1
          }

  deploy:
    name: Deploy
    needs: [preview, review]
    # After a review; or, only where the repository has none, started by hand with the id of a preview's run.
    if: >-
      !cancelled() && github.ref == 'refs/heads/main' &&
      (needs.review.result == 'success' || (inputs.preview && vars.DEPLOY_BY_HAND == 'true'))
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: production
    concurrency:
      group: sluiceway-production
      cancel-in-progress: false
    permissions:
      contents: read
      actions: read # the report of the preview
      # id-token: write # for a cloud login
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.13"
      - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
        with:
          version: ${{ env.KUBECTL }}
      - run: pip install "$SLUICEWAY"
      - name: Let kubectl in
        env:
          CONFIG: ${{ secrets.KUBECONFIG_DEPLOY }}
        run: |
          install -m 600 /dev/null "$RUNNER_TEMP/kubeconfig"
          printf '%s' "$CONFIG" > "$RUNNER_TEMP/kubeconfig"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: preview
          path: ${{ runner.temp }}/approved
          run-id: ${{ inputs.preview || github.run_id }}
          github-token: ${{ github.token }}
      - name: Deploy what was approved
        # What has changed in the cluster since has another hash: that stack ends as moved, and nothing of it is deployed.
        run: sluiceway deploy --approved "$RUNNER_TEMP/approved/preview.json" --output json=deploy.json
