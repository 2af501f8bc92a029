name: Nightly

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@v7
      # The Kubernetes checks need cgroup v1, which hosted runners do not have.
      - id: list
        run: |
          names=$(ci/full --list | awk 'NR > 1 && $1 !~ /^(chart|kubernetes-)/ { print $1 }')
          echo "checks=$(jq -Rnc '[inputs]' <<<"$names")" >>"$GITHUB_OUTPUT"

  full:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.list.outputs.checks) }}
    steps:
      # The upgrade and surface checks build the last release from the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      # The checks of the image run podman as root.
      - run: sudo --preserve-env env "PATH=$PATH" ci/full "$CHECK"
        env:
          CHECK: ${{ matrix.check }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.check }}
          path: |
            target/full
            target/mutants

  random-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 80
    strategy:
      fail-fast: false
      matrix:
        range: [0, 1, 2, 3, 4, 5, 6, 7]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - name: Run seeds that no other job or night runs
        env:
          RANGE: ${{ matrix.range }}
        run: |
          first=$(((GITHUB_RUN_NUMBER * 100 + RANGE) * 1000000))
          echo "Seeds from $first on, at commit $GITHUB_SHA" | tee -a "$GITHUB_STEP_SUMMARY"
          ci/sim/seeds.sh --seed "$first" --for 1h --require-coverage
      - name: Upload the shrunk plans of failing seeds
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: plans-${{ matrix.range }}
          path: target/plans
