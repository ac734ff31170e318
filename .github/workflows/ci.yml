name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run check

  # What a newcomer runs: only Node, and no root.
  quick:
    strategy:
      fail-fast: false
      matrix:
        node: [26, latest]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm test

  linux:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests need Debian's packages, and the privilege to mount filesystems and boot systemd.
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /dev:/dev --volume /mnt:/tmp
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/testbed
      - run: .ci/run --shard=${{ matrix.shard }}/${{ strategy.job-total }}

  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm start
      - run: npm run engenho -- apply -f examples/shop --store ../my-cluster
        # PowerShell can drop the "--", and npm would then take the flags as its own.
        shell: bash
      - run: npm run pack
      - run: npm test
