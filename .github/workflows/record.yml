name: Record

# Records every scenario anew, on kind if it needs a cluster, and shows what came out otherwise. It changes nothing in
# the repository: the difference is an artifact of the run, and a person decides what becomes of it.
on:
  schedule:
    - cron: "23 4 * * 1"
  workflow_dispatch:
    inputs:
      scenarios:
        description: Which scenarios, as pytest's -k takes them. All when empty.
        default: ""

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}
  cancel-in-progress: false

jobs:
  versions:
    name: Read scenarios/versions.yaml
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      matrix: ${{ steps.read.outputs.matrix }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: requirements-dev.lock
      - run: pip install --no-deps --require-hashes -r requirements-dev.lock
      - run: pip install -e '.[dev]'
      - id: read
        run: |
          matrix=$(sluiceway-recorder matrix)
          echo "matrix=$matrix" >> "$GITHUB_OUTPUT"

  kind:
    name: ${{ matrix.tool }} ${{ matrix.version }}
    needs: versions
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.versions.outputs.matrix) }}
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: requirements-dev.lock
      - run: pip install --no-deps --require-hashes -r requirements-dev.lock
      - run: pip install -e '.[dev]'
      # The makers' own releases: other builds print their version differently, and recordings hold that text.
      # The order on PATH does not matter.
      - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
        if: matrix.kubectl
        with:
          version: ${{ matrix.kubectl }}
      - uses: azure/setup-helm@9bc31f4ebc9c6b171d7bfbaa5d006ae7abdb4310 # v5.0.1
        if: matrix.helm
        with:
          version: ${{ matrix.helm }}
      - uses: azure/setup-helm@9bc31f4ebc9c6b171d7bfbaa5d006ae7abdb4310 # v5.0.1
        if: matrix.helm-3
        with:
          version: ${{ matrix.helm-3 }}
      - uses: opentofu/setup-opentofu@a1320f892987e89d278cc92dc5adc984fb93aca4 # v2.0.2
        if: ${{ matrix.opentofu }}
        with:
          tofu_version: ${{ matrix.tofu }}
          tofu_wrapper: false
      - uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
        if: matrix.terraform
        with:
          terraform_version: ${{ matrix.terraform }}
          terraform_wrapper: false
      # Without a command it only installs.
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        if: matrix.pulumi
        with:
          pulumi-version: ${{ matrix.pulumi }}
      # Go builds the providers.
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        if: matrix.opentofu || matrix.terraform
        with:
          go-version-file: recorder/providers/source/go.mod
          cache-dependency-path: recorder/providers/source/go.sum
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          install_only: true
          version: v0.33.0
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - name: Install the other tools, such as crane, helm's diff plugin and the providers
        env:
          NEEDS: ${{ matrix.needs }}
        run: xargs sluiceway-recorder tools --install <<< "$NEEDS"
      - name: Record
        env:
          TOOL: ${{ matrix.tool }}
          VERSION: ${{ matrix.version }}
          SCENARIOS: ${{ inputs.scenarios }}
        run: |
          files=("scenarios/$TOOL"/*.yaml)
          # pytest exits with 5 when none of the chosen scenarios is this tool's.
          pytest "${files[@]/%/::$VERSION}" --record-mode=rewrite --cluster=kind -k "$SCENARIOS" || [ $? = 5 ]
      - name: Show the difference
        if: ${{ !cancelled() }}
        run: |
          git add --intent-to-add recordings scenarios
          git diff --stat -- recordings scenarios
          git diff --binary -- recordings scenarios > "$RUNNER_TEMP/recorded.patch"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: ${{ !cancelled() }}
        with:
          name: recorded-${{ matrix.tool }}-${{ matrix.version }}
          path: ${{ runner.temp }}/recorded.patch
          if-no-files-found: error
          retention-days: 30
