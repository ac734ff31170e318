/** `conformance interop` on the shipped backends and real systems. The soak has every pair. */

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  conformanceBin,
  etcd,
  findServer,
  kubeApiserver,
  nomad,
  postgres,
  openWorkspace,
  serverForTests,
  startControlPlane,
  startEtcd,
  startNomad,
  startPostgres,
} from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { problem as noSystemd } from "../../packages/backend-systemd/test/support.ts";
import type { InteropReport } from "../../packages/conformance/src/interop/interop-report.ts";
import { type CommandResult, runCommand } from "../run-command.ts";

const repository = join(import.meta.dirname, "../..");
const servers = await Promise.all(
  [etcd, kubeApiserver, nomad, postgres].map((kind) => serverForTests(kind)),
);
const canRun = !servers.includes(undefined) && noSystemd === undefined;

const local = ["in-memory", "filesystem"];
const inDatabases = ["etcd-raft", "postgres"];
const ofAnyKind = new Set([...local, ...inDatabases]);
const ofConfigMaps = ["kube-apiserver", "supervised-systemd"];
const ofOwnKinds = ["nomad-http", "systemd-dbus"];
const groups = [local, inDatabases, ofConfigMaps, ofOwnKinds];

/**
 * Each two groups meet in one run, so every pair of backends is in at least one. A single run of
 * all backends would reach the limit for a hanging command on a busy machine.
 */
const everyPair = groups.flatMap((group, index) =>
  groups.slice(index + 1).map((other) => [...group, ...other]),
);

/** Each backend exchanges snapshots with two that take any kind. */
const everyBackend = [
  [...local, ...ofOwnKinds],
  [...inDatabases, ...ofConfigMaps],
];

const runs = process.env["SOAK"] === "true" ? everyPair : everyBackend;

function shareKinds(from: string, to: string): boolean {
  if (from === to || ofAnyKind.has(from) || ofAnyKind.has(to)) return true;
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

/** A directory whose `restore` leaves out the snapshot's first resource. */
const droppingPlugin = `import { plugin as dir } from "@engenho/backend-fs";
import { decodeSnapshot, encodeSnapshot, wrapBackend } from "@engenho/sdk";
const inner = (address) => address.replace("drops:", "dir:");
export const plugin = {
  version: 1,
  parse(address, context) {
    const location = dir.parse(inner(address), context);
    const open = async (options) => {
      const store = await location.open(options);
      const restore = (bytes) => store.restore(encodeSnapshot(decodeSnapshot(bytes).slice(1)));
      return wrapBackend(store, { restore });
    };
    return { ...location, open };
  },
  testing: {
    scratch: (address, name) => dir.testing.scratch(inner(address), name).replace("dir:", "drops:"),
    destroy: (address) => dir.testing.destroy(inner(address)),
  },
};`.replace(/"(@engenho\/[\w-]+)"/g, (_, name) => JSON.stringify(import.meta.resolve(name)));

function interop(
  directory: string,
  args: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<CommandResult> {
  const env = { ...process.env, XDG_CACHE_HOME: directory, ...variables };
  return runCommand(process.execPath, [conformanceBin, "interop", ...args], directory, env);
}

function expectIdentical({ code, output }: CommandResult, columns: number): void {
  expect(code, output).toBe(0);
  expect(output).toMatch(new RegExp(`^1 +dir:\\./data( +identical){${columns}}$`, "m"));
  expect(output.split("\n").length).toBeLessThan(20 + columns);
}

test.skipIf(!canRun)("it takes the addresses of databases", async () => {
  await using workspace = await openWorkspace();
  await using cluster = await startEtcd({ server: await findServer(etcd) });
  await using database = await startPostgres(await findServer(postgres));
  const databases = [`etcd://${new URL(cluster.endpoints[0] ?? "").host}/shop`, database.address];

  const result = await interop(workspace.directory, ["dir:./data", ...databases]);
  expectIdentical(result, 3);
  expect(result.output).toContain(`3  ${database.address} `);
});

test.skipIf(!canRun)("it takes the addresses of schedulers, which share no kind", async () => {
  await using workspace = await openWorkspace();
  await using scheduler = await startNomad();
  const found = { server: await findServer(kubeApiserver), etcd: await findServer(etcd) };
  await using plane = await startControlPlane(found);
  const variables = { KUBECONFIG: plane.kubeconfig };
  const schedulers = [`nomad://${new URL(scheduler.address).host}`, "kube:tests"];

  const result = await interop(workspace.directory, ["dir:./data", ...schedulers], variables);
  expectIdentical(result, 3);
  expect(result.output).toMatch(/of at least 2\d resources each/);
  expect(result.output.match(/validates the contents/g)).toHaveLength(1);

  const apart = await interop(workspace.directory, schedulers, variables);
  expect(apart.code, apart.output).toBe(2);
  expect(apart.output).toContain("No snapshot can move");
});

test("it names a plugin that drops a resource", async () => {
  await using workspace = await openWorkspace();
  await writeFile(join(workspace.directory, "drops.mjs"), droppingPlugin);

  const args = ["dir:./data", "drops:./data", "--backend", "drops=./drops.mjs"];
  const { code, output } = await interop(workspace.directory, args);
  expect(code, output).toBe(1);
  expect(output).toContain("Changes even its own snapshot: drops:./data.");
});

test.skipIf(!canRun).for(runs)(
  "snapshots are identical where %s, %s, %s and %s share a kind",
  async (backends) => {
    const directory = await mkdtemp(join(tmpdir(), "engenho-interop-"));
    onTestFinished(() => rm(directory, { recursive: true }));
    const subjects = await Promise.all(backends.map((name) => writeSubject(directory, name)));
    const patch = ["--import", join(repository, "packages/backend-systemd/test/volatile-disk.ts")];
    const args = [...patch, conformanceBin, "interop", ...subjects, "--report", directory];
    const { code, output } = await runCommand(process.execPath, args, repository);
    expect(code, output).toBe(0);

    const { cells }: InteropReport = JSON.parse(
      await readFile(join(directory, "interop.json"), "utf8"),
    );
    const expected = backends.flatMap((from) =>
      backends.map((to) => ({
        from,
        to,
        result: shareKinds(from, to) ? "identical" : "impossible",
      })),
    );
    expect(
      cells.filter(({ from }) => from !== "rust"),
      output,
    ).toMatchObject(expected);
  },
);
