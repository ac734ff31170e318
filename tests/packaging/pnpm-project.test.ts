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

async function shell(script: string, status = 0): Promise<string> {
  const { code, output } = await runCommand("sh", ["-ec", script], project, environment);
  expect(code, `${script}\n${output}`).toBe(status);
  return output;
}

beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), "engenho-pnpm-"));
  project = join(place, "project");
  const bin = join(place, "bin");
  for (const directory of [project, bin]) await mkdir(directory);
  const pnpm = join(import.meta.dirname, "../../node_modules/.bin/pnpm");
  await writeFile(join(bin, "pnpm"), `#!/bin/sh\nexec "${pnpm}" "$@"\n`, { mode: 0o755 });
  // The real one might download an unrelated package.
  await symlink("/bin/false", join(bin, "npx"));
  const newcomer = await newcomersEnvironment();
  const path = [bin, newcomer["PATH"]].join(delimiter);
  environment = { ...newcomer, PATH: path, npm_config_user_agent: undefined };

  const packages = inject("packedPackages").filter(({ name }) => /sdk|conformance/.test(name));
  const overrides = packages.map(({ name, tarball }) => [name, `file:${tarball}`]);
  const settings = {
    overrides: Object.fromEntries(overrides),
    allowBuilds: { "cbor-extract": false, esbuild: false },
  };
  await writeFile(join(project, "pnpm-workspace.yaml"), JSON.stringify(settings));
  await writeFile(join(project, "broken.ts"), mapBackend.replace("entries.delete", "entries.has"));
  const tarballs = packages.map(({ tarball }) => tarball).join(" ");
  // `pnpm init` asks for the newest version, which every later command would download.
  const version = (await shell("pnpm --version")).trim();
  await shell(`pnpm init\nsed -Ei 's/\\b12\\.[0-9]+\\.[0-9]+/${version}/' package.json`);
  await shell(`pnpm add --prefer-offline ${tarballs}`);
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
