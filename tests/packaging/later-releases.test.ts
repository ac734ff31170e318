/**
 * Publishes a release, a patch and, in the soak, a minor release to a local registry. After each, a
 * new project works, and so does a project of the first release that takes a part of the update.
 */

import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { versionedCopy } from "../../tools/release/rehearse-release.ts";
import { publishedPackages, readManifest } from "../../tools/workspace/published-packages.ts";
import { runOrThrow } from "../../tools/workspace/run-or-throw.ts";
import { runCommand } from "../run-command.ts";
import { codeBlocks } from "../../tools/workspace/code-blocks.ts";
import { type LocalRegistry, startRegistry } from "./local-registry.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { mapBackend } from "./map-backend.ts";

const repository = join(import.meta.dirname, "../..");
const readme = codeBlocks(readFileSync(join(repository, "README.md"), "utf8"));
const programs = {
  "package.json": '{ "private": true, "type": "module" }',
  "my-backend.ts": mapBackend,
  "mix.ts": readme.find(({ code }) => code.includes("await mix("))?.code ?? "",
  "alone.ts": `import { createFsBackend } from "@engenho/backend-fs";
    import type { StoreBackend } from "@engenho/sdk";
    const store: StoreBackend = await createFsBackend({ root: "alone" });
    console.log(store.name);
    await store.close();`,
};

/** Each install takes seconds. Only the soak repeats those that do not differ between releases. */
const isSoak = process.env["SOAK"] === "true";

let place: string;
let copy: string;
let registry: LocalRegistry;
let environment: NodeJS.ProcessEnv;

beforeAll(async () => {
  place = mkdtempSync(join(tmpdir(), "engenho-releases-"));
  copy = join(place, "copy");
  registry = await startRegistry(place);
  const newcomers = await newcomersEnvironment();
  environment = {
    ...newcomers,
    PATH: `${newcomers["PATH"]}:node_modules/.bin`,
    npm_config_audit: "false",
    npm_config_ignore_scripts: "true",
  };
  await versionedCopy(repository, copy);
  writeFileSync(join(copy, ".npmrc"), `registry=${registry.url}\n${registry.npmrc}`);
});

afterAll(async () => {
  await registry?.close();
  rmSync(place, { recursive: true, force: true });
});

describe("the first release", () => {
  beforeAll(publish);

  test("works in a new project", () => expectNewProjectToWork("first"));
});

describe.for([
  // The changeset names the suite, but `init` also needs an SDK of the same version.
  { bump: "patch", changed: "conformance", updated: "sdk" },
  ...(isSoak ? [{ bump: "minor", changed: "sdk", updated: "backend-fs" }] : []),
])("a $bump release of $changed", ({ bump, changed, updated }) => {
  test("gives all packages the next version, and publishes them", async () => {
    const [major, minor = 0, patch = 0] = currentVersion().split(".").map(Number);
    const changeset = `---\n"@engenho/${changed}": ${bump}\n---\n\nA change.\n`;
    writeFileSync(join(copy, ".changeset/change.md"), changeset);
    await runOrThrow("changeset", ["version"], copy);
    const next = bump === "patch" ? `${major}.${minor}.${patch + 1}` : `${major}.${minor + 1}.0`;
    for (const { manifest } of publishedPackages(copy)) expect(manifest.version).toBe(next);
    if (bump === "patch") renameInternalExport();
    await publish();
  });

  test("works in a new project", () => expectNewProjectToWork(bump));

  test(`works in a project of the first release that updates only ${updated}`, async () => {
    const project = join(place, `first-with-${bump}`);
    cpSync(join(place, "first"), project, { recursive: true, verbatimSymlinks: true });
    await shell(`npm install @engenho/${updated}@latest`, project);
    expect(readManifest(join(project, "node_modules/@engenho", updated)).version).toBe(
      currentVersion(),
    );
    expect(await shell("node alone.ts", project)).toContain("filesystem\n");
    expect(await shell("engenho doctor alone", project)).toContain("another copy of @engenho/sdk");
    await expectReadmeToWork(project);
    if (isSoak) await expectInitToWork(project);
  });
});

async function expectNewProjectToWork(name: string): Promise<void> {
  const project = join(place, name);
  mkdirSync(project);
  for (const [path, text] of Object.entries({ ...programs, ".npmrc": registry.npmrc })) {
    writeFileSync(join(project, path), text);
  }
  await shell("npm install @engenho/backend-fs", project);
  expect(await shell("node alone.ts", project)).toContain("filesystem\n");

  await shell("npm install @engenho/{sdk,conformance,faces,cli}", project);
  for (const command of ["engenho", "engenho-fs", "conformance"]) {
    expect(await shell(`${command} --version`, project)).toBe(`${currentVersion()}\n`);
  }
  const doctor = await shell("engenho doctor", project);
  expect(doctor).toContain(`engenho ${currentVersion()}: backend-fs, cli, conformance,`);
  expect(doctor).not.toContain("another copy");
  if (!isSoak && name !== "patch") return;
  await expectReadmeToWork(project);
  await expectInitToWork(project);
}

async function expectReadmeToWork(project: string): Promise<void> {
  const options = ["--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext"];
  const types = ["--types", "node", "--typeRoots", join(repository, "node_modules/@types")];
  await runOrThrow("tsc", [...options, ...types, ...globSync("*.ts", { cwd: project })], project);
  expect(await shell("node mix.ts && rm -r data", project)).toContain("created\n");
  await expectToConform("./my-backend.ts", project);
}

async function expectInitToWork(project: string): Promise<void> {
  const made = `${project}-made`;
  await shell(`conformance init ${made}`, project);
  // init.test.ts installs and runs the compiler and vitest, which no release of ours affects.
  const manifest = readManifest(made);
  const ours = Object.entries(manifest.devDependencies ?? {}).filter(([name]) =>
    name.startsWith("@engenho/"),
  );
  for (const [, range] of ours) expect(range).not.toMatch(/^file:/);
  const devDependencies = Object.fromEntries(ours);
  writeFileSync(join(made, "package.json"), JSON.stringify({ ...manifest, devDependencies }));
  writeFileSync(join(made, ".npmrc"), registry.npmrc);
  await shell("npm install", made);
  await expectToConform("./conformance.ts", made);
}

async function expectToConform(subject: string, project: string): Promise<void> {
  const output = await shell(`conformance ${subject} --filter '/CORE-04[0-4]/'`, project);
  expect(output).toContain("Conformant");
}

async function publish(): Promise<void> {
  const args = ["publish", "--recursive", "--no-git-checks", "--registry", registry.url];
  await runOrThrow("pnpm", args, copy);
}

/** Any release may do this, so no package may load the `internal` of another release. */
function renameInternalExport(): void {
  const internal = join(copy, "packages/sdk/dist/internal/index.js");
  for (const file of globSync(join(copy, "packages/*/dist/**/*.js"))) {
    const text = readFileSync(file, "utf8")
      .replace(/^(export \{.*)\btryLock\b/m, "$1tryLock as lockFile")
      .replace(/^(import \{.*)\btryLock\b(?=.*sdk\/internal)/m, "$1lockFile as tryLock");
    writeFileSync(file, text);
  }
  expect(readFileSync(internal, "utf8")).toContain("tryLock as lockFile");
}

function currentVersion(): string {
  return readManifest(join(copy, "packages/sdk")).version;
}

async function shell(script: string, cwd: string): Promise<string> {
  const { code, output } = await runCommand("bash", ["-euc", script], cwd, environment);
  expect(code, `${script}\n${output}`).toBe(0);
  return output;
}
