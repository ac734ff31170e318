name: testbed
description: Prepares a Debian container for the tests that need root and real servers.

runs:
  using: composite
  steps:
    # /tmp is the runner's /mnt, where only root may write. apt checks signatures as another user.
    - run: chmod 1777 /tmp
      shell: bash
    # The checkout belongs to the runner's user, and the container runs as root.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - run: .ci/install
      shell: bash
    # The testbed builds etcd and Kubernetes with Go, and installs other servers with micromamba.
    - uses: actions/setup-go@v6
      with:
        go-version: stable
        cache: false
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - uses: actions/cache@v5
      with:
        path: ~/.cache/engenho-testbed
        key: testbed-${{ hashFiles('packages/testbed/src/**', 'packages/testbed/go/**') }}
        restore-keys: testbed-
