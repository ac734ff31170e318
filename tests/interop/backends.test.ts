/** `conformance interop` on every pair of shipped backends, with their real systems. */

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

test.skipIf(!canRun)("it takes addresses, and names a plugin that drops a resource", async () => {
  await using workspace = await openWorkspace();
  await using cluster = await startEtcd({ server: await findServer(etcd) });
  await using database = await startPostgres(await findServer(postgres));
  await using scheduler = await startNomad();
  const found = { server: await findServer(kubeApiserver), etcd: await findServer(etcd) };
  await using plane = await startControlPlane(found);
  const { directory } = workspace;
  const env = { ...process.env, KUBECONFIG: plane.kubeconfig, XDG_CACHE_HOME: directory };
  const interop = (...args: string[]) =>
    runCommand(process.execPath, [conformanceBin, "interop", ...args], directory, env);

  async function expectIdentical(addresses: readonly string[]): Promise<string> {
    const { code, output } = await interop("dir:./data", ...addresses);
    expect(code, output).toBe(0);
    const columns = addresses.length + 1;
    expect(output).toMatch(new RegExp(`^1 +dir:\\./data( +identical){${columns}}$`, "m"));
    expect(output.split("\n").length).toBeLessThan(20 + columns);
    return output;
  }

  const databases = [`etcd://${new URL(cluster.endpoints[0] ?? "").host}/shop`, database.address];
  const schedulers = [`nomad://${new URL(scheduler.address).host}`, "kube:tests"];
  expect(await expectIdentical(databases)).toContain(`3  ${database.address} `);
  // The next test has the pairs between the two groups.
  const output = await expectIdentical(schedulers);
  expect(output).toMatch(/of at least 2\d resources each/);
  expect(output.match(/validates the contents/g)).toHaveLength(1);

  const apart = await interop(...schedulers);
  expect(apart.code, apart.output).toBe(2);
  expect(apart.output).toContain("No snapshot can move");

  await writeFile(join(directory, "drops.mjs"), droppingPlugin);
  const broken = await interop("dir:./data", "drops:./data", "--backend", "drops=./drops.mjs");
  expect(broken.code, broken.output).toBe(1);
  expect(broken.output).toContain("Changes even its own snapshot: drops:./data.");
});

test.skipIf(!canRun)("snapshots are identical between backends that share a kind", async () => {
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
    backends.map((to) => ({ from, to, result: shareKinds(from, to) ? "identical" : "impossible" })),
  );
  expect(
    cells.filter(({ from }) => from !== "rust"),
    output,
  ).toMatchObject(expected);
});
