name: conformance

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  conformance:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    services:
      etcd:
        image: quay.io/coreos/etcd:v3.6.0
        env:
          ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
          ETCD_ADVERTISE_CLIENT_URLS: http://127.0.0.1:2379
        ports: ["2379:2379"]
    env:
      TEST_ADDRESS: my-backend://127.0.0.1/test
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Needs a committed package-lock.json.
      - run: npm ci
      - run: npm run check
      - name: Run the suite
        # Less than the job's limit, which leaves time for the steps below.
        timeout-minutes: 20
        # A timeout or a cancellation signals only the step's own process. With exec and without npm,
        # that is the suite, which then writes its report.
        # GitHub sets CI=true, which would select the much longer --full.
        run: exec node_modules/.bin/conformance ./conformance.ts --workers auto --no-full --report reports
      # That run tests one address. Add a step like this for each option and kind of server that you support.
      # - run: npx conformance ./conformance.ts --smoke
      #   env:
      #     TEST_ADDRESS: my-backend://127.0.0.1/test?option=value
      - name: Show the summary
        if: always()
        run: if [ -f reports/conformance.md ]; then cat reports/conformance.md >> "$GITHUB_STEP_SUMMARY"; fi
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: conformance
          path: reports
          if-no-files-found: ignore
