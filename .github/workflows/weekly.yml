name: weekly

on:
  schedule:
    - cron: "23 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The steps of `npm run soak`, side by side, because GitHub ends a job after six hours.
  soak:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - SOAK=true .ci/run --shard=1/6
          - SOAK=true .ci/run --shard=2/6
          - SOAK=true .ci/run --shard=3/6
          - SOAK=true .ci/run --shard=4/6
          - SOAK=true .ci/run --shard=5/6
          - SOAK=true .ci/run --shard=6/6
          - npm run mutants
          - npm run libraries -- --seed "$SEED"
          - npm run fuzz -- --seed "$SEED"
          - npm run faults -- raft --minutes 10 --seed "$SEED"
    runs-on: ubuntu-latest
    timeout-minutes: 350
    # The tests need Debian's packages, and the privilege to mount filesystems and boot systemd.
    container:
      image: node:22-bookworm
      options: --privileged --init --volume /dev:/dev --volume /mnt:/tmp
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/testbed
      # Each run has a new seed. Its jobs share it, and keep it when they are repeated.
      - run: echo "SEED=$((GITHUB_RUN_ID % 2147483647))" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: npm run build
      # The first job to finish saves the cache, so each must have every server.
      - run: npm run testbed -- prepare
      # As in `npm run soak`, only the tests have CI=true, which `--all` in .ci/run sets.
      - run: CI=false ${{ matrix.command }}

  coverage:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    container:
      image: node:22-bookworm
      options: --privileged --init --volume /dev:/dev --volume /mnt:/tmp
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/testbed
      - run: .ci/run --coverage
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: coverage
          path: coverage

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      # This installs the pinned pnpm.
      - run: npm run build
      # Any advisory counts for a runtime dependency, and only a serious one for a tool.
      - run: node_modules/.bin/pnpm audit --prod
      - run: node_modules/.bin/pnpm audit --audit-level high
