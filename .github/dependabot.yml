version: 2

updates:
  # The catalog in pnpm-workspace.yaml. The root package.json and `conformance init` repeat some of
  # its versions, and CI fails until they agree.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # A broken or malicious release is usually withdrawn within days.
    cooldown:
      default-days: 7
    groups:
      compatible:
        update-types: [minor, patch]
    ignore:
      # The types follow the Node that runs the tests.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
      # Later versions than 1.5.1 crash on musl.
      - dependency-name: fs-native-extensions
      # The API reference needs an older major version than the packages do.
      - dependency-name: typescript
        update-types: ["version-update:semver-major"]

  # The client libraries of `npm run libraries`, which are not part of the workspace.
  - package-ecosystem: npm
    directory: /tools/libraries/drivers
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      client-libraries:
        patterns: ["*"]

  # A test demands the same versions in the workflows of `conformance init`.
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/testbed]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
