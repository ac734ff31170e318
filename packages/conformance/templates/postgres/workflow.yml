name: conformance

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  conformance:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        # The oldest supported version and the current one.
        node: ["22.19", "24"]
    services:
      postgres:
        image: postgres:18
        env:
          POSTGRES_HOST_AUTH_METHOD: trust
          POSTGRES_DB: test
        ports: ["5432:5432"]
        options: --health-cmd "pg_isready --host 127.0.0.1" --health-interval 5s --health-retries 20
    env:
      TEST_ADDRESS: my-backend://postgres@127.0.0.1/test
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
      # Needs a committed package-lock.json.
      - run: npm ci
      - run: npm run check
      # GitHub sets CI=true, which would select the much longer --full.
      - run: npm run conformance -- --no-full --report reports
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: conformance-node-${{ matrix.node }}
          path: reports
          if-no-files-found: ignore
