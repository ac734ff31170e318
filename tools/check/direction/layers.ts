/** The layers of the repository, and which of them may import which. */

/** A group of files with the same import rules. */
export interface Layer {
  readonly name: string;
  /** Matches the paths of its files; the first layer that matches has the file. */
  readonly files: RegExp;
  /** The layers of the same package that its files may import; its own always. */
  readonly uses: readonly string[];
  /** The packages of this workspace that its files may import. */
  readonly packages: readonly string[];
  /** Whether its files may use Node's built-in modules. */
  readonly node: boolean;
}

const SDK = "@engenho/sdk";
const CONFORMANCE = "@engenho/conformance";
const TESTBED = "@engenho/testbed";

/**
 * sdk: `contract ← reference ← codec ← adapters ← backend ← memory, stub`, on any JavaScript
 * engine; files, sealed, tracing on Node.
 */
const contract = ["sdk/contract"];
const reference = [...contract, "sdk/reference"];
const codec = [...reference, "sdk/codec"];
const adapters = [...codec, "sdk/adapters"];
const backend = [...adapters, "sdk/backend"];
const everything = [...backend, "sdk/plugin", "sdk/memory", "sdk/stub"];
/** Folders that need Node, which the main entry may not import. */
const nodeOnly = [
  "sdk/files",
  "sdk/sealed",
  "sdk/tracing",
  "sdk/plugins",
  "sdk/program",
  "sdk/object-store",
  "sdk/sql",
  "sdk/internal",
];

/** The folders of the suite. Each imports only those before it. */
const suiteFolders = [
  "runtime",
  "subject",
  "stores",
  "checks",
  "requirements",
  "verdict",
  "run",
  "report",
  "interop",
  "bench",
  "vitest",
];
const suite = suiteFolders.map((folder) => `conformance/${folder}`);

function suiteLayer(folder: string, index: number): Layer {
  return {
    name: `conformance/${folder}`,
    files: new RegExp(`^packages/conformance/src/${folder}/`),
    // A verdict follows from recorded facts alone, so it cannot reach a store or a timer.
    uses: folder === "verdict" ? ["conformance/requirements"] : suite.slice(0, index),
    packages: [SDK],
    node: folder !== "requirements" && folder !== "verdict",
  };
}

/** The folders of the command. Each imports only those before it. */
const commandFolders = [
  "terminal",
  "stores",
  "files",
  "server",
  "etcd",
  "kinds",
  "cluster-file",
  "restore",
  "mix",
  "open",
  "commands",
];
const command = commandFolders.map((folder) => `cli/${folder}`);

/** Backends other than the directory are loaded by name, where they are installed. */
const commandPackages = [
  SDK,
  "@engenho/backend-fs",
  "@engenho/backend-kube",
  "@engenho/backend-nomad",
  "@engenho/backend-postgres",
  "@engenho/backend-raft",
  "@engenho/backend-systemd",
  CONFORMANCE,
  "@engenho/etcd-face",
  "@engenho/faces",
  "@engenho/kube-face",
];

function commandLayer(folder: string, index: number): Layer {
  return {
    name: `cli/${folder}`,
    files: new RegExp(`^packages/cli/src/${folder}/`),
    uses: ["cli/shared", ...command.slice(0, index)],
    packages: commandPackages,
    node: true,
  };
}

function sdkLayer(name: string, uses: readonly string[]): Layer {
  const files = new RegExp(`^packages/sdk/src/${name}/`);
  const layer = `sdk/${name}`;
  return { name: layer, files, uses, packages: [], node: nodeOnly.includes(layer) };
}

export const layers: readonly Layer[] = [
  sdkLayer("contract", []),
  sdkLayer("reference", contract),
  sdkLayer("codec", reference),
  sdkLayer("adapters", codec),
  sdkLayer("backend", adapters),
  sdkLayer("plugin", contract),
  sdkLayer("program", [...backend, "sdk/plugin"]),
  sdkLayer("object-store", [...backend, "sdk/plugin"]),
  sdkLayer("sql", [...backend, "sdk/files", "sdk/plugin"]),
  sdkLayer("plugins", [...contract, "sdk/plugin", "sdk/program"]),
  sdkLayer("internal", [...backend, "sdk/files", "sdk/plugin", "sdk/plugins", "sdk/program"]),
  sdkLayer("memory", [...backend, "sdk/plugin"]),
  sdkLayer("stub", backend),
  sdkLayer("files", contract),
  sdkLayer("sealed", [...adapters, "sdk/files"]),
  sdkLayer("tracing", reference),
  {
    name: "sdk",
    files: /^packages\/sdk\/src\/[^/]+$/,
    uses: everything,
    packages: [],
    node: false,
  },
  {
    name: "sdk tests",
    files: /^packages\/sdk\/(?!src\/)/,
    uses: ["sdk", ...everything, ...nodeOnly],
    packages: [SDK, TESTBED],
    node: true,
  },
  ...suiteFolders.map(suiteLayer),
  {
    name: "conformance",
    files: /^packages\/conformance\/src\//,
    uses: suite,
    // The backends are optional peers, which `conformance ADDRESS` loads by name.
    packages: [
      SDK,
      ...["fs", "kube", "nomad", "postgres", "raft", "systemd"].map(
        (name) => `@engenho/backend-${name}`,
      ),
    ],
    node: true,
  },
  {
    name: "conformance tests",
    files: /^packages\/conformance\//,
    uses: ["conformance", ...suite],
    packages: [SDK, CONFORMANCE],
    node: true,
  },
  {
    // The fault runs use the suite's history checkers.
    name: "testbed/faults",
    files: /^packages\/testbed\/src\/faults\//,
    uses: [],
    packages: [SDK, CONFORMANCE],
    node: true,
  },
  {
    name: "testbed",
    files: /^packages\/testbed\/src\//,
    uses: [],
    packages: [],
    node: true,
  },
  {
    name: "testbed tests",
    files: /^packages\/testbed\//,
    uses: ["testbed", "testbed/faults"],
    packages: [SDK, CONFORMANCE, TESTBED],
    node: true,
  },
  {
    name: "backend",
    files: /^packages\/backend-[^/]+\/src\//,
    uses: [],
    packages: [SDK],
    node: true,
  },
  {
    name: "backend tests",
    files: /^packages\/backend-[^/]+\//,
    uses: ["backend"],
    packages: [SDK, CONFORMANCE, TESTBED],
    node: true,
  },
  {
    name: "kube-face",
    files: /^packages\/kube-face\/src\//,
    uses: [],
    packages: [SDK, "@bufbuild/cel", "@bufbuild/cel/ext", "re2js", "ws"],
    node: true,
  },
  {
    // These tests run the face on real backends.
    name: "kube-face tests",
    files: /^packages\/kube-face\//,
    uses: ["kube-face"],
    packages: [
      SDK,
      TESTBED,
      "@engenho/backend-fs",
      "@engenho/backend-kube",
      "@engenho/backend-raft",
      "@engenho/faces",
    ],
    node: true,
  },
  {
    name: "etcd-face",
    files: /^packages\/etcd-face\/src\//,
    uses: [],
    packages: [SDK],
    node: true,
  },
  {
    // These tests run the face on real backends, and move stores to and from the simulated API.
    name: "etcd-face tests",
    files: /^packages\/etcd-face\//,
    uses: ["etcd-face"],
    packages: [
      SDK,
      TESTBED,
      "@engenho/backend-fs",
      "@engenho/backend-raft",
      "@engenho/faces",
      "@engenho/kube-face",
    ],
    node: true,
  },
  {
    name: "faces",
    files: /^packages\/faces\/src\//,
    uses: [],
    packages: [SDK],
    node: true,
  },
  {
    // These tests mix real backends.
    name: "faces tests",
    files: /^packages\/faces\//,
    uses: ["faces"],
    packages: [
      SDK,
      CONFORMANCE,
      TESTBED,
      "@engenho/backend-fs",
      "@engenho/backend-nomad",
      "@engenho/backend-raft",
    ],
    node: true,
  },
  {
    // The files beside the folders that any of them may import.
    name: "cli/shared",
    files: /^packages\/cli\/src\/(command|runtime|suite-package|versions)\.ts$/,
    uses: [],
    packages: commandPackages,
    node: true,
  },
  ...commandFolders.map(commandLayer),
  {
    name: "cli",
    files: /^packages\/cli\/src\/[^/]+$/,
    uses: ["cli/shared", ...command],
    packages: commandPackages,
    node: true,
  },
  {
    name: "cli tests",
    files: /^packages\/cli\/(?!src\/)/,
    uses: ["cli", "cli/shared", ...command],
    packages: [
      SDK,
      CONFORMANCE,
      TESTBED,
      "@engenho/backend-fs",
      "@engenho/backend-raft",
      "@engenho/etcd-face",
      "@engenho/faces",
      "@engenho/kube-face",
    ],
    node: true,
  },
];
