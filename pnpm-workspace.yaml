packages:
  - packages/*
  - examples/*
  - tools/rust-vectors
  - bench
  - tests
  - tools/docs
  - tools/release
  - tools/toolchain

# The suite and the backends test each other, so their development dependencies form cycles.
ignoreWorkspaceCycles: true

# npm installs the root's devDependencies during every install by git URL. So most development tools belong to tools/toolchain, and are
# linked into the root from there.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@changesets/cli"
  - "@vitest/coverage-v8"
  - knip
  - oxc-parser
  - oxfmt
  - oxlint
  - oxlint-tsgolint
  - pnpm
  - publint

# Packages refer to these versions as "catalog:". Runtime dependencies have ranges, so that users get fixes without a new
# release of ours. Where we rely on undocumented behaviour, the range allows only patches (~).
catalog:
  "@arethetypeswrong/cli": 0.18.6
  "@bufbuild/cel": ~0.6.2
  "@bufbuild/protobuf": ^2.17.0
  "@cdktf/hcl2json": 0.21.0
  "@changesets/cli": 3.2.0
  "@grpc/grpc-js": ~1.14.7
  "@kubernetes/client-node": 2.0.3
  "@noble/hashes": ^2.5.1
  # sdk-trace-node does not accept 1.10 yet.
  "@opentelemetry/api": 1.9.1
  "@opentelemetry/sdk-trace-node": 2.12.2
  "@types/node": 26.6.13
  "@types/pg": 8.23.1
  "@types/ws": 8.18.2
  "@vitest/coverage-v8": 5.1.2
  ajv: 8.21.0
  axe-core: 4.14.2
  cbor-x: ~1.6.12
  cborg: 7.0.1
  classic-level: 3.0.0
  dbus-native: ~0.16.3
  esbuild: 0.28.2
  fast-check: ^5.0.1
  # In 1.5.5 and 1.6.0, the Linux build calls fcntl64, which musl lacks, so the first file lock crashes Node 26 on Alpine.
  fs-native-extensions: 1.5.1
  get-tsconfig: ^4.14.8
  js-yaml: 5.7.1
  junit2json: 4.0.0
  keyv: 6.3.0
  knip: 6.63.0
  libxml2-wasm: 0.7.2
  lmdb: 3.5.12
  memory-level: 3.1.0
  micromark: 4.0.3
  micromark-extension-gfm: 3.0.0
  mysql2: ^3.27.0
  oxc-parser: 0.166.0
  oxfmt: 0.86.0
  oxlint: 1.101.0
  oxlint-tsgolint: 7.1.2003
  pg: ~8.23.1
  playwright-core: 1.66.1
  pnpm: 12.32.0
  publint: 0.3.25
  re2js: ^2.14.0
  redos-detector: 6.1.4
  rolldown: 1.6.0
  tsx: ^4.23.18
  typedoc: 0.28.20
  typescript: 7.1.2
  unstorage: 1.17.6
  vitest: 5.1.2
  ws: ^8.23.4
  yaml: ^2.9.1

# typedoc cannot read TypeScript 7 yet: the API reference is built with version 6.
catalogs:
  docs:
    typescript: 6.0.3

# cbor-extract only speeds up cbor-x on large strings; esbuild's script checks its binary; classic-level and lmdb
# come built; protobufjs' script checks version ranges.
allowBuilds:
  cbor-extract: false
  classic-level: false
  esbuild: true
  lmdb: false
  msgpackr-extract: false
  pnpm: true
  protobufjs: false
