/** In a project of `pnpm init`, which npx refuses, the printed commands work when pasted. */

import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { runCommand } from "../run-command.ts";
import { mapBackend } from "./map-backend.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";
import { commandPart, partVerdict } from "./suite-part.ts";

let place: string;
let project: string;
let environment: NodeJS.ProcessEnv;

async function shell(script: string, status = 0, directory = project): Promise<string> {
  const { code, output } = await runCommand("sh", ["-ec", script], directory, environment);
  expect(code, `${script}\n${output}`).toBe(status);
  return output;
}

/** Makes a project with `pnpm init`, and installs the suite there. */
async function createProject(name: string, layout: object = {}): Promise<string> {
  const directory = join(place, name);
  await mkdir(directory);
  const packages = inject("packedPackages").filter((packed) => /sdk|conformance/.test(packed.name));
  const overrides = packages.map((packed) => [packed.name, `file:${packed.tarball}`]);
  const settings = {
    overrides: Object.fromEntries(overrides),
    allowBuilds: { "cbor-extract": false, esbuild: false },
    ...layout,
  };
  await writeFile(join(directory, "pnpm-workspace.yaml"), JSON.stringify(settings));
  const broken = mapBackend.replace("entries.delete", "entries.has");
  await writeFile(join(directory, "broken.ts"), broken);
  const tarballs = packages.map(({ tarball }) => tarball).join(" ");
  // `pnpm init` asks for the newest version, which every later command would download.
  const version = (await shell("pnpm --version", 0, directory)).trim();
  const pin = `sed -Ei 's/\\b12\\.[0-9]+\\.[0-9]+/${version}/' package.json`;
  await shell(`pnpm init\n${pin}\npnpm add --prefer-offline ${tarballs}`, 0, directory);
  return directory;
}

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-pnpm-"));
  const bin = join(place, "bin");
  await mkdir(bin);
  const pnpm = join(import.meta.dirname, "../../node_modules/.bin/pnpm");
  await writeFile(join(bin, "pnpm"), `#!/bin/sh\nexec "${pnpm}" "$@"\n`, { mode: 0o755 });
  // The real one might download an unrelated package.
  await symlink("/bin/false", join(bin, "npx"));
  const newcomer = await newcomersEnvironment();
  const path = [bin, newcomer["PATH"]].join(delimiter);
  environment = { ...newcomer, PATH: path, npm_config_user_agent: undefined };
  project = await createProject("project");
});

afterAll(() => rm(place, { recursive: true, force: true }));

test.each(["pnpm exec conformance", "node_modules/.bin/conformance"])(
  "the commands of a failed run, after a start with %s",
  async (start) => {
    const output = await shell(`${start} ./broken.ts --quick --filter CORE-107`, 1);
    const repeat = /^ +(.+ --scenario .+)$/m.exec(output)?.[1] ?? "";
    const whole = /For a whole one: (.+)/.exec(output)?.[1] ?? "";
    expect(whole).toBe(`${start} ./broken.ts`);
    for (const command of [repeat, `${whole} --filter CORE-107`])
      expect(await shell(command, 1)).toContain("violates CORE-107");
  },
);

/** The command that a failed part of the suite prints for a whole run. */
async function wholeRun(start: string, directory: string): Promise<string> {
  const output = await shell(`${start} ./broken.ts --quick --filter CORE-107`, 1, directory);
  return /For a whole one: (.+)/.exec(output)?.[1] ?? "";
}

test.each([
  { name: "hoisted", layout: { nodeLinker: "hoisted" } },
  // With a store of its own, the installed copy does not outlive the test.
  { name: "global-store", layout: { enableGlobalVirtualStore: true, storeDir: "../store" } },
])("the commands of a failed run in the layout $name", async ({ name, layout }) => {
  const directory = await createProject(name, layout);
  for (const start of ["pnpm exec conformance", "node_modules/.bin/conformance"]) {
    const whole = await wholeRun(start, directory);
    expect(whole).toBe(`${start} ./broken.ts`);
    expect(await shell(`${whole} --filter CORE-107`, 1, directory)).toContain("violates CORE-107");
  }
});

test("pnpm's own Plug'n'Play does not print yarn", async () => {
  // With `nodeLinker: pnp`, pnpm 10 loads Yarn's runtime, which sets this field. pnpm 12 does not.
  const node = `pnpm exec node --import 'data:text/javascript,process.versions.pnp="3"'`;
  const start = `${node} node_modules/@engenho/conformance/dist/cli/bin.js`;
  expect(await wholeRun(start, project)).toBe("pnpm exec conformance ./broken.ts");
});

test("a tree that npm has taken over prints npx, even if pnpm starts the command", async () => {
  const directory = await createProject("moved", { nodeLinker: "hoisted" });
  // npm refuses a project whose devEngines names pnpm.
  const unpin = "pnpm pkg delete devEngines packageManager";
  await shell(`${unpin}\nnpm install --prefer-offline --ignore-scripts`, 0, directory);
  const start = "pnpm --dir ../project exec sh -c 'cd ../moved && exec \"$@\"' sh";
  const whole = await wholeRun(`${start} node_modules/.bin/conformance`, directory);
  expect(whole).toBe("npx conformance ./broken.ts");
});

/** The commands under "Next:". */
function nextSteps(output: string): string[] {
  return /^Next:\n((?: {2}.*\n)+)/m.exec(output)?.[1]?.trim().split(/\n +/) ?? [];
}

test("the next steps of init", async () => {
  const output = await shell("pnpm exec conformance init mine");
  const steps = nextSteps(output);
  expect(steps).toEqual(["cd mine", "pnpm install", "pnpm run conformance -- --quick"]);
  const part = commandPart.map((word) => ` '${word}'`).join("");
  expect(await shell(steps.join("\n") + part)).toContain(partVerdict);
  expect(output).toContain("  pnpm exec engenho serve mine:demo");
});

test("the next steps of init for a driver program", async () => {
  const [run, serve] = nextSteps(await shell("pnpm exec conformance init py --language python"));
  expect(await shell(`${run} --filter CORE-001`)).toContain("Conformant");
  expect(serve).toMatch(/^pnpm exec engenho serve /);
});
