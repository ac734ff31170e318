/**
 * The test files of a plain `npm test`. Each needs only Node, passes for an ordinary user, and
 * takes a few seconds at most. They are listed by name, so that no slow file can join unnoticed.
 */

const namesByDirectory = {
  "packages/sdk/test/adapters": [
    "adapter-registry",
    "example-manifests",
    "json-reader",
    "manifest-reference",
    "manifest-text",
    "nomad-hcl",
    "read-manifests",
    "transcode",
    "yaml-reader",
  ],
  "packages/sdk/test/backend": [
    "check-capabilities",
    "live",
    "logs",
    "managed",
    "other-copy",
    "polling",
    "selection",
    "third-parties",
    "validation",
  ],
  "packages/sdk/test/backend/cache": ["cache", "damage"],
  "packages/sdk/test/backend/changes": [
    "disconnects",
    "gaps",
    "liveness",
    "outage",
    "retries",
    "timeouts",
    "writes",
  ],
  "packages/sdk/test/backend/watch": ["translations", "watch-stream"],
  "packages/sdk/test/backend/writes": ["check", "confirm", "foreign-objects", "restore", "writes"],
  "packages/sdk/test/codec": ["cbor-reader", "cbor-writer", "rust-vectors", "wire-vectors"],
  "packages/sdk/test/contract": ["backend-error", "wrap-backend"],
  "packages/sdk/test/sealed": ["backend-snapshot", "catalog-snapshot", "rust-catalogs"],
  "packages/sdk/test": [
    "object-store/object-store",
    "plugin/addresses",
    "reference/reference",
    "stub",
    "tracing/verbs",
  ],
  "packages/conformance/test": [
    "applicability",
    "history-recorder",
    "linearizability/histories",
    "report-formats",
    "requirements",
  ],
  "packages/backend-fs/test": [
    "close",
    "durable-order",
    "layout",
    "meta-file",
    "on-disk",
    "rust-root",
  ],
  "packages/backend-kube/test": ["read-object"],
  "packages/backend-raft/test": ["etcd-error", "layout", "options"],
  "packages/backend-systemd/test": ["pod-spec"],
  "packages/etcd-face/test": ["layout", "protocol"],
  "packages/kube-face/test": [
    "definitions",
    "namespaces",
    "objects",
    "patches",
    "services",
    "values",
    "watch",
  ],
  "packages/faces/test": ["capabilities", "misplaced", "mix"],
  "packages/cli/test": ["commands", "files", "help", "routes"],
  "tests/released": ["fourth-data", "new-requirements", "recorded-files"],
};

/** Paths from the root of the repository. */
export const quickFiles = Object.entries(namesByDirectory).flatMap(([directory, names]) =>
  names.map((name) => `${directory}/${name}.test.ts`),
);
