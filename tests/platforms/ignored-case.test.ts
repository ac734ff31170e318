/** The suite and README's server on a real filesystem that ignores case, as a Mac's does. */

import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { conformanceBin, engenhoBin } from "@engenho/testbed";
import { expect, test } from "vitest";
import { mountFilesystem } from "../../packages/backend-fs/test/mounted-filesystem.ts";
import { realKubectl, serve } from "../packaging/serve.ts";
import { partWith, quickMode } from "../packaging/suite-part.ts";
import { runCommand } from "../run-command.ts";

const repository = join(import.meta.dirname, "../..");

// Only for a run that hangs. The suite has its own limits.
const timeout = 1_800_000;

test("a directory passes the suite", { timeout }, async ({ skip }) => {
  const disk = await mountFilesystem("ntfs", skip);
  const ofNames = ["CORE-03[0-9]", "CORE-10[16]", "CORE-119"];
  const args = [conformanceBin, "./", ...quickMode, ...partWith(...ofNames), "--workers=2"];
  // CI=true would make the suite run at full size.
  const environment = { ...process.env, CI: undefined };
  const { code, output } = await runCommand(process.execPath, args, disk, environment, timeout);
  expect(code, output).toBe(0);
  expect(output).toMatch(/^Conformant\b/m);
});

test.skipIf(!realKubectl)("README's serve command works", async ({ skip }) => {
  const clone = join(await mountFilesystem("ntfs", skip), "clone");
  mkdirSync(clone);
  const readme = readFileSync(join(repository, "README.md"), "utf8");
  const args = /^npm run engenho -- (serve [^#\n]*)/m.exec(readme)?.[1] ?? "missing";
  const withExamples = args.replace("examples/", `${repository}/examples/`);
  const command = `${process.execPath} ${engenhoBin} ${withExamples}`;
  const server = await serve(`${command} --port 0`, clone, process.env);
  await server.kubectl("create", "clusterrole", "system:Aux", "--verb=get", "--resource=pods");
  await server.kubectl("create", "clusterrole", "system:aux", "--verb=get", "--resource=pods");
  expect(await server.kubectl("get", "all", "-n", "shop")).toMatch(/deployment.apps\/web/);
  expect(await server.stop()).not.toMatch(/warning|error|refus|invalid|cannot/i);
});
