/** What the operator of `engenho serve` sees when PostgreSQL has trouble, and how to recover. */

import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import {
  engenhoBin,
  findServer,
  freePorts,
  openWorkspace,
  postgres,
  serverForTests,
  startPostgres,
} from "@engenho/testbed";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { rangeMethod } from "../src/protocol/messages.ts";
import { ModelWatcher } from "./model-watcher.ts";
import { configMapKey, connectTo, metricAt, temporaryDirectory } from "./support.ts";

const server = await serverForTests(postgres);
const repository = join(import.meta.dirname, "../../..");
const patiently = { timeout: 120_000, interval: 100 };
const disconnect = (role: string): string =>
  `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '${role}'`;

async function startFace(address: string, ...flags: readonly string[]) {
  const [port, metricsPort] = await freePorts(2);
  const workspace = await openWorkspace();
  onTestFinished(() => workspace.close());
  const command = [engenhoBin, "serve", address, "--protocol=etcd"];
  const args = [...command, `--port=${port}`, `--metrics-port=${metricsPort}`, ...flags];
  const child = await workspace.start("face", process.execPath, args);
  const log = (): string => workspace.endOfLog("face");
  await expect.poll(() => !child.running || log().includes("--etcd-servers"), patiently).toBe(true);
  const own = `http://127.0.0.1:${metricsPort}`;
  return {
    child,
    log,
    connect: () => connectTo(`http://127.0.0.1:${port}`),
    metric: (name: string) => metricAt(own, name),
    readiness: async () => (await fetch(`${own}/readyz`)).status,
  };
}

describe.skipIf(server === undefined)("on PostgreSQL", { timeout: 300_000 }, () => {
  const start = async () => startPostgres(await findServer(postgres));

  test("the manual's recipe restores a lost database, which no face fills meanwhile", async () => {
    await using database = await start();
    const page = await readFile(join(repository, "docs/backends/postgres.md"), "utf8");
    const blocks = [...page.matchAll(/^```sh no-run\n(.*?)^```$/gms)].map(([, code = ""]) => code);
    const cwd = await temporaryDirectory();
    const env = { PATH: dirname(database.psql), database: database.address };
    const runRecipe = (program: string) =>
      promisify(execFile)(
        "/bin/sh",
        ["-ec", blocks.find((code) => code.includes(program)) ?? "false"],
        { cwd, env },
      );
    const first = await startFace(database.address);
    await first.connect().put(configMapKey("a"), "saved");
    await runRecipe("pg_dump");
    const lost = await first.connect().put(configMapKey("a"), "later");
    first.child.signal("SIGTERM");
    await first.child.ended;

    await database.sql("DROP SCHEMA engenho CASCADE");
    expect((await startFace(database.address, "--must-exist")).log()).toContain(
      "there is no store",
    );
    expect(await database.sql("SELECT to_regnamespace('engenho')")).toBe("");
    await runRecipe("pg_restore");
    // It must also work over existing tables.
    await runRecipe("pg_restore");
    const client = (await startFace(database.address, "--must-exist")).connect();
    expect(await client.text(configMapKey("a"))).toBe("saved");
    expect(await client.put(configMapKey("a"), "new")).toBeGreaterThan(lost);
  });

  test("a standby without its login, and a face that cannot write, are not ready", async () => {
    await using database = await start();
    await database.sql("CREATE ROLE one LOGIN SUPERUSER; CREATE ROLE two LOGIN SUPERUSER");
    const active = await startFace(`${database.address}?user=one`);
    const standby = await startFace(`${database.address}?user=two`, "--standby");
    await expect.poll(standby.log, patiently).toContain("forwarding");
    expect(await standby.readiness()).toBe(200);
    await database.sql("ALTER ROLE two NOLOGIN");
    await database.sql(disconnect("two"));
    await expect.poll(() => standby.metric("engenho_etcd_face_standby_ready"), patiently).toBe(0);
    expect([await active.readiness(), await standby.readiness()]).toEqual([200, 503]);

    await database.sql("ALTER ROLE one SET default_transaction_read_only = on");
    await database.sql(disconnect("one"));
    await expect.poll(active.log, patiently).toContain("read-only");
    expect([await active.readiness(), await active.metric("engenho_etcd_face_writable")]).toEqual([
      503, 0,
    ]);
    // A standby that recovered first could take over.
    await database.sql("ALTER ROLE one RESET ALL");
    await expect.poll(active.readiness, patiently).toBe(200);
    await database.sql("ALTER ROLE two LOGIN");
    await expect.poll(standby.readiness, patiently).toBe(200);
  });

  test.for([
    ["has the handover", false, { continued: 2, compacted: 0 }],
    ["lags, and has an earlier handover", true, { continued: 1, compacted: 1 }],
  ] as const)("a watcher stays right if a promoted replica %s", async ([, lags, counts]) => {
    await using primary = await start();
    await using replica = await primary.startReplica();
    const address = `postgres://postgres@127.0.0.1:${primary.port},127.0.0.1:${replica.port}/postgres`;
    const watcher = new ModelWatcher("/registry/configmaps/", true);
    const writeAndStop = async (key: string): Promise<void> => {
      const face = await startFace(address, "--standby");
      const client = face.connect();
      await watcher.catchUp(client, [{ key, revision: await client.put(key, "1") }]);
      face.child.signal("SIGTERM");
      await watcher.readToEnd();
      await face.child.ended;
    };
    const untilReplicated = async (): Promise<void> => {
      const position = await primary.sql("SELECT pg_current_wal_flush_lsn()");
      const hasReplayed = () => replica.sql(`SELECT pg_last_wal_replay_lsn() >= '${position}'`);
      await expect.poll(hasReplayed, patiently).toBe("t");
    };
    await writeAndStop(configMapKey("first"));
    await untilReplicated();
    if (lags) await replica.kill();
    await writeAndStop(configMapKey("second"));
    if (!lags) await untilReplicated();
    await primary.kill();
    if (lags) await replica.restart();
    await replica.promote();
    await writeAndStop(configMapKey("third"));
    expect(watcher.counts).toEqual(counts);
  });

  test("the first list after a failover has none of the lost writes", async () => {
    await using primary = await start();
    await using replica = await primary.startReplica();
    const face = await startFace(
      `postgres://postgres@127.0.0.1:${primary.port},127.0.0.1:${replica.port}/postgres`,
    );
    const writer = face.connect();
    await writer.put(configMapKey("kept"), "1");
    await expect
      .poll(() => replica.sql("SELECT count(*) FROM engenho.engenho_entries"), patiently)
      .toBe("2");
    await replica.kill();
    await Promise.all(
      Array.from({ length: 300 }, (_, index) => writer.put(configMapKey(`lost-${index}`), "1")),
    );
    await writer.delete(configMapKey("kept"));
    await primary.kill();
    await replica.restart();
    const list = () => face.connect().call(rangeMethod, { key: "\0", rangeEnd: "\0" });
    const [{ kvs }] = await Promise.all([vi.waitFor(list, patiently), replica.promote()]);
    expect(kvs.map(({ key }) => key)).toEqual([configMapKey("kept")]);
    expect(await face.metric("engenho_store_rollbacks_total")).toBe(1);
  });
});
