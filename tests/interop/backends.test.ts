/** `conformance interop` on every pair of shipped backends, with their real systems. */

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  conformanceBin,
  etcd,
  kubeApiserver,
  nomad,
  postgres,
  serverForTests,
} from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { problem as noSystemd } from "../../packages/backend-systemd/test/support.ts";
import type { InteropReport } from "../../packages/conformance/src/interop/interop-report.ts";
import { runCommand } from "../run-command.ts";

const repository = join(import.meta.dirname, "../..");
const servers = await Promise.all(
  [etcd, kubeApiserver, nomad, postgres].map((kind) => serverForTests(kind)),
);
const canRun = !servers.includes(undefined) && noSystemd === undefined;

const ofAnyKind = ["in-memory", "filesystem", "etcd-raft", "postgres"];
const ofConfigMaps = ["kube-apiserver", "supervised-systemd"];
const backends = [...ofAnyKind, ...ofConfigMaps, "nomad-http", "systemd-dbus"];

function shareKinds(from: string, to: string): boolean {
  if (from === to || ofAnyKind.includes(from) || ofAnyKind.includes(to)) return true;
  return ofConfigMaps.includes(from) && ofConfigMaps.includes(to);
}

/** The command takes one module for each subject. */
async function writeSubject(directory: string, name: string): Promise<string> {
  const path = join(directory, `${name}.mjs`);
  const source = `import { subjectOf } from ${JSON.stringify(join(import.meta.dirname, "subjects.ts"))};
    export default subjectOf("${name}");`;
  await writeFile(path, source);
  return path;
}

test.skipIf(!canRun)("snapshots are identical between backends that share a kind", async () => {
  const directory = await mkdtemp(join(tmpdir(), "engenho-interop-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const subjects = await Promise.all(backends.map((name) => writeSubject(directory, name)));
  const args = [conformanceBin, "interop", ...subjects, "--report", directory];
  const { code, output } = await runCommand(process.execPath, args, repository);
  expect(code, output).toBe(0);

  const { cells }: InteropReport = JSON.parse(
    await readFile(join(directory, "interop.json"), "utf8"),
  );
  const expected = backends.flatMap((from) =>
    backends.map((to) => ({ from, to, result: shareKinds(from, to) ? "identical" : "impossible" })),
  );
  expect(
    cells.filter(({ from }) => from !== "rust"),
    output,
  ).toMatchObject(expected);
});
