/**
 * The code blocks of the manual, and of the READMEs of packages and examples, work as they are
 * written, and so do those of the last release.
 */

import { existsSync, globSync, readFileSync } from "node:fs";
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import {
  etcd,
  type EtcdCluster,
  freePorts,
  type Postgres,
  postgres,
  serverForTests,
  startPostgres,
  startEtcd,
  startSystemd,
  type SystemdMachine,
  systemdProblem,
  type ControlPlane,
  kubeApiserver,
  kubeControllerManager,
  kubectl,
  startControlPlane,
} from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { copyRepository, installCopy } from "../../tools/workspace/copy-repository.ts";
import { publishedPackages, readManifest } from "../../tools/workspace/published-packages.ts";
import { runCommand } from "../run-command.ts";
import { type CodeBlock, codeBlocks } from "../../tools/workspace/code-blocks.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import {
  hasChanged,
  makeReleasedProject,
  type Page,
  releasedPages,
  typedBlocks,
} from "./released-project.ts";
import { type Reader, runBlock, shownOutput, shownStatus } from "./run-block.ts";

const repository = join(import.meta.dirname, "../..");
/** The soak installs what each README names. Otherwise all pages share one installation. */
const installsEach = process.env["SOAK"] === "true";
const installOptions = ["--prefer-offline", "--no-audit", "--no-fund"];
/** Languages of blocks that are only shown. */
const shownOnly = ["text", "json", "yaml", "hcl", "rust", "ini", "go", "python", "md"];

/** The etcd that pages use. Without a server, their blocks are skipped. */
const exampleEndpoint = "http://127.0.0.1:2379";
/** The peer URL that pages use. */
const examplePeer = "http://127.0.0.1:2380";
const server = await serverForTests(etcd);
/** The PostgreSQL that pages use. */
const exampleDatabase = "postgres://postgres@127.0.0.1:5432/postgres";
const sqlServer = await serverForTests(postgres);
/** The systemd that pages use. It is replaced, so that no test touches this machine's. */
const exampleRoot = 'root: "/"';
const noSystemd = await systemdProblem();
if (noSystemd !== undefined && process.env["CI"] === "true") throw new Error(noSystemd);
const apiserver = await serverForTests(kubeApiserver);
/** The example of real Kubernetes looks for these on PATH. */
const kubernetesPrograms = [
  apiserver,
  await serverForTests(kubeControllerManager),
  await serverForTests(kubectl),
];

let database: Postgres | undefined;
let machine: SystemdMachine | undefined;
let cluster: EtcdCluster | undefined;
/** The cluster in the reader's kubeconfig. */
let plane: ControlPlane | undefined;
let peerPort: number | undefined;
let place: string;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-readmes-"));
  environment = await newcomersEnvironment();
  await installEverything();
  if (noSystemd === undefined) machine = await startSystemd();
  if (sqlServer !== undefined) database = await startPostgres(sqlServer);
  if (server === undefined) return;
  cluster = await startEtcd({ server });
  [peerPort] = await freePorts(1);
  environment["PATH"] += `${delimiter}${dirname(server.path)}`;
  for (const program of kubernetesPrograms)
    if (program !== undefined) environment["PATH"] += `${delimiter}${dirname(program.path)}`;
  if (apiserver === undefined) return;
  plane = await startControlPlane({ server: apiserver, etcd: server });
  environment["KUBECONFIG"] = plane.kubeconfig;
});

afterAll(async () => {
  await plane?.close();
  await cluster?.close();
  await database?.close();
  await machine?.close();
  await rm(place, { recursive: true, force: true });
});

const released = releasedPages("{docs,packages}/**/*.md")
  .filter(hasChanged)
  .map(({ path, blocks }) => ({ path: `released/${path}`, blocks }));

describe.each([...readmes("packages"), ...manualPages(), ...released].filter(hasBlocks))(
  "$path",
  ({ path, blocks }) => {
    let reader: Reader;

    // A project outside the repository. A package's README says what to install; the manual assumes
    // everything.
    beforeAll(async () => {
      const directory = join(place, path.replace(/\.md$/, ""));
      await mkdir(directory, { recursive: true });
      await writeFile(join(directory, "package.json"), '{ "private": true, "type": "module" }');
      if (!installsEach || !blocks.some(isInstallation))
        await symlink(join(place, "installed/node_modules"), join(directory, "node_modules"));
      reader = {
        directory,
        environment: { ...environment },
        rewrite: (code) => fromTarballs(inPlace(code)),
      };
    });

    test.for(blocks)("line $line: $language", async (block, { skip }) => {
      const needsEtcd = [exampleEndpoint, examplePeer].some((url) => block.code.includes(url));
      skip(cluster === undefined && needsEtcd, "there is no etcd");
      skip(
        database === undefined && block.code.includes(exampleDatabase),
        "there is no PostgreSQL",
      );
      skip(machine === undefined && block.code.includes(exampleRoot), noSystemd);
      skip(plane === undefined && path.includes("kube"), "there is no kube-apiserver");
      await linkVitest(reader.directory);
      await expectToWork(block, reader, path);
    });
  },
);

describe.for([
  { prefix: "current", pages: readmes("examples"), prepare: copyWorkspace },
  {
    prefix: "released",
    pages: releasedPages("examples/*/README.md"),
    prepare: (copy: string) => makeReleasedProject(copy, inject("packedPackages")),
  },
])("$prefix examples", ({ prefix, pages, prepare }) => {
  let copy: string;

  beforeAll(async () => {
    copy = join(place, `${prefix}-examples`);
    await prepare(copy);
  });

  describe.each(pages.filter(hasBlocks))("$path", ({ path, blocks }) => {
    test.for(blocks)("line $line: $language", async (block, { skip }) => {
      skip(cluster === undefined && path.includes("raft"), "there is no etcd");
      skip(plane === undefined && path.includes("kube"), "there is no kube-apiserver");
      const reader = { directory: join(copy, dirname(path)), environment, rewrite: inPlace };
      await expectToWork(block, reader, join(prefix, path));
    });
  });
});

async function copyWorkspace(copy: string): Promise<void> {
  await copyRepository(repository, copy);
  for (const built of globSync("packages/*/dist", { cwd: repository })) {
    await cp(join(repository, built), join(copy, built), { recursive: true });
  }
  await installCopy(copy);
}

test.each([...readmes("packages"), ...readmes("examples"), ...manualPages()])(
  "$path has code in languages that are run or shown, and no others",
  ({ path }) => {
    const all = codeBlocks(readFileSync(join(repository, path), "utf8"));
    const unknown = all.filter(
      ({ language, mode }) =>
        !["ts", "sh", ...shownOnly].includes(language) ||
        !["", "no-run", "excerpt", "output", "failure"].includes(mode),
    );
    expect(unknown.map(({ line, language }) => `${path}:${line}: ${language}`)).toEqual([]);
  },
);

async function expectToWork(block: CodeBlock, reader: Reader, path: string): Promise<void> {
  const { code, output } = await runBlock(block, reader);
  expect(code, `${path}:${block.line} fails:\n${output}`).toBe(shownStatus(block));
  for (const shown of shownOutput(block)) {
    expect(output, `${path}:${block.line} shows what it does not write`).toContain(shown);
  }
  // That release's programs create files with the default mode.
  if (path.startsWith("released/")) return;
  expect(output, `${path}:${block.line} tests a public store`).not.toContain(
    "other users can read",
  );
}

/** The READMEs of a folder's members, with the blocks that a reader types. */
function readmes(folder: string) {
  const published = new Set(publishedPackages(repository).map(({ directory }) => directory));
  return globSync(`${folder}/*/README.md`, { cwd: repository })
    .filter((path) => folder !== "packages" || published.has(dirname(join(repository, path))))
    .toSorted()
    .map(pageAt);
}

function manualPages() {
  return globSync("docs/**/*.md", { cwd: repository }).toSorted().map(pageAt);
}

function pageAt(path: string): Page {
  return { path, blocks: typedBlocks(join(repository, path)) };
}

function hasBlocks({ blocks }: Page): boolean {
  return blocks.length > 0;
}

function isInstallation({ code, mode }: CodeBlock): boolean {
  return mode === "" && /^npm install .*@engenho\//m.test(code);
}

/** Replaces the paths and servers that pages name with those of this test. */
function inPlace(code: string): string {
  const endpoint = cluster?.endpoints[0] ?? exampleEndpoint;
  return code
    .replaceAll("/var/lib/", `${place}/var/lib/`)
    .replaceAll(exampleEndpoint, endpoint)
    .replaceAll(exampleDatabase, database?.address ?? exampleDatabase)
    .replaceAll(exampleRoot, `root: ${JSON.stringify(machine?.root)}`)
    .replaceAll(examplePeer, `http://127.0.0.1:${peerPort}`);
}

/**
 * The packages are on no registry yet: their tarballs, and those of the neighbours that they need.
 */
function fromTarballs(code: string): string {
  return code.replace(/^(npm install(?: --\S+)*) (@engenho\/.*)$/gm, (_line, command, names) => {
    if (!installsEach) return "true";
    const tarballs = new Set(String(names).split(" ").flatMap(withNeighbours));
    return [command, ...installOptions, ...tarballs].join(" ");
  });
}

async function installEverything(): Promise<void> {
  const directory = join(place, "installed");
  await mkdir(directory);
  await writeFile(join(directory, "package.json"), '{ "private": true }');
  const args = [
    "install",
    ...installOptions,
    ...inject("packedPackages").map(({ tarball }) => tarball),
  ];
  const { code, output } = await runCommand("npm", args, directory, environment);
  if (code !== 0) throw new Error(`npm install failed:\n${output}`);
}

function withNeighbours(name: string): readonly string[] {
  const packed = inject("packedPackages").find((each) => each.name === name);
  if (packed === undefined) return [];
  const dependencies = Object.keys(readManifest(packed.contents).dependencies ?? {});
  return [packed.tarball, ...dependencies.flatMap(withNeighbours)];
}

/** vitest is the reader's own; here it is the workspace's. */
async function linkVitest(directory: string): Promise<void> {
  const link = join(directory, "node_modules/vitest");
  if (existsSync(link) || !existsSync(dirname(link))) return;
  await symlink(join(repository, "packages/conformance/node_modules/vitest"), link);
}
