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
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm run check

  # What a newcomer runs: only Node, and no root.
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: "22.19"
      - run: CI=false npm test

  linux:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests need Debian's packages, and the privilege to mount filesystems and boot systemd.
    container:
      image: node:22-bookworm
      options: --privileged --init --volume /dev:/dev --volume /mnt:/tmp
    steps:
      - uses: actions/checkout@v4
      # The testbed builds etcd and Kubernetes with Go, and installs other servers with micromamba.
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: ~/.cache/engenho-testbed
          key: testbed-${{ hashFiles('packages/testbed/**') }}
          restore-keys: testbed-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run --shard=${{ matrix.shard }}/${{ strategy.job-total }}

  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: "22.19"
      - run: npm start
      - run: npm run engenho -- apply -f examples/shop --store ../my-cluster
      - run: npm run pack
      - run: npm test
