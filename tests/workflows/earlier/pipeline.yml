# Looks on every pull request, and deploys from main what a person has approved. Copy it to .github/workflows/.
#
# Set up once:
# - an environment `production` with required reviewers (Settings, Environments): its gate is the approval,
# - a secret KUBECONFIG_PREVIEW of the repository, for an account that may read and dry-run,
# - a secret KUBECONFIG_DEPLOY of that environment, for an account that may write.
# docs/kubectl.md and docs/helm.md say which rights that takes.
name: Sluiceway

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

env:
  # What pip installs. Say here where your wheel is.
  SLUICEWAY: https://example.com/sluiceway-0.1.0-py3-none-any.whl
  KUBECTL: v1.37.1

jobs:
  preview:
    name: Preview
    # A pull request from a fork gets no secrets, so it can't look.
    if: github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      # id-token: write # for a cloud login, below
    outputs:
      stacks: ${{ steps.found.outputs.stacks }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - uses: azure/setup-kubectl@v5
        with:
          version: ${{ env.KUBECTL }}
      - run: pip install "$SLUICEWAY"
      - run: sluiceway check
      - name: Let kubectl in
        env:
          CONFIG: ${{ secrets.KUBECONFIG_PREVIEW }}
        run: |
          install -m 600 /dev/null "$RUNNER_TEMP/kubeconfig"
          printf '%s' "$CONFIG" > "$RUNNER_TEMP/kubeconfig"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      # Without a secret, by the job's own token (and `id-token: write` above). One of these in the place of the step
      # before:
      # - uses: aws-actions/configure-aws-credentials@v5
      #   with: {role-to-assume: "arn:aws:iam::111122223333:role/preview", aws-region: eu-central-1}
      # - run: aws eks update-kubeconfig --name production
      #
      # - uses: google-github-actions/auth@v3
      #   with: {workload_identity_provider: "projects/1/locations/global/workloadIdentityPools/ci/providers/github"}
      # - uses: google-github-actions/get-gke-credentials@v3
      #   with: {cluster_name: production, location: europe-west3}
      #
      # - uses: azure/login@v2
      #   with: {client-id: "...", tenant-id: "...", subscription-id: "..."}
      # - uses: azure/aks-set-context@v4
      #   with: {resource-group: production, cluster-name: production}
      - name: Preview
        # The report is in the log and, as Markdown, in the step's summary, where the reviewer reads it.
        run: sluiceway preview --output json=preview.json --output html=preview.html --output junit=preview.xml
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: preview
          path: preview.*
          retention-days: 30
      - id: found
        name: Hand the hashes over
        run: |
          stacks=$(jq -c '[.stacks[] | select(.state == "pending") | {stack, hash}]' preview.json)
          echo "stacks=$stacks" >> "$GITHUB_OUTPUT"

  deploy:
    name: Deploy
    needs: preview
    # A preview that failed leaves this out, and so does one with nothing to deploy.
    if: github.event_name == 'push' && needs.preview.outputs.stacks != '[]'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: production
    concurrency:
      group: sluiceway-production
      cancel-in-progress: false
    permissions:
      contents: read
      # id-token: write # for a cloud login
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - uses: azure/setup-kubectl@v5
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
      - name: Deploy what was approved
        env:
          STACKS: ${{ needs.preview.outputs.stacks }}
        # What has changed in the cluster since has another hash: that stack ends as moved, and nothing of it is deployed.
        run: |
          mapfile -t hashes < <(jq -r '.[] | "--hash=\(.stack)=\(.hash)"' <<< "$STACKS")
          mapfile -t stacks < <(jq -r '.[].stack' <<< "$STACKS")
          sluiceway deploy --output json=deploy.json "${hashes[@]}" -- "${stacks[@]}"
