name: weekly

on:
  schedule:
    - cron: "23 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The pieces of `npm run soak`, side by side, because GitHub ends a job after six hours.
  soak:
    name: ${{ matrix.piece }}
    strategy:
      fail-fast: false
      matrix:
        piece:
          - tests-1
          - tests-2
          - tests-3
          - tests-4
          - tests-5
          - tests-6
          - tests-7
          - tests-8
          - tests-9
          - tests-10
          - tests-11
          - tests-12
          - mutants-1
          - mutants-2
          - mutants-3
          - libraries-1
          - libraries-2
          - libraries-3
          - fuzz
          - faults
    runs-on: ubuntu-latest
    timeout-minutes: 350
    # The tests need Debian's packages, and the privilege to mount filesystems and boot systemd.
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /dev:/dev --volume /mnt:/tmp
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/testbed
      # Each run has a new seed. Its jobs share it, and keep it when they are repeated.
      - run: echo "SEED=$((GITHUB_RUN_ID % 2147483647))" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: npm run soak -- ${{ matrix.piece }}

  coverage:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    container:
      image: node:26-bookworm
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
          node-version: 26
      # This installs the pinned pnpm.
      - run: npm run build
      # Any advisory counts for a runtime dependency, and only a serious one for a tool.
      - run: node_modules/.bin/pnpm audit --prod
      - run: node_modules/.bin/pnpm audit --audit-level high
