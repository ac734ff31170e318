/** Two `engenho serve` on one store, and the promotion of a replica that has missed writes. */

import { connect, createServer, type AddressInfo } from "node:net";
import { once } from "node:events";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { findServer, mysql, startMysql } from "@engenho/testbed";
import { startRelay, startServing } from "@engenho/testbed/faults";
import { expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/plugin.ts";
import { manifest, onMysql, open, patiently } from "./support.ts";

interface ConfigMap {
  readonly metadata: { readonly name: string; readonly resourceVersion: string };
  readonly data: Readonly<Record<string, string>>;
}

async function serve(port: number) {
  const flags = ["--backend", `mysql=${join(import.meta.dirname, "../src/plugin.ts")}`];
  const served = await startServing(`mysql://root@127.0.0.1:${port}/shop`, { flags });
  onTestFinished(() => served.kill());
  const url = `${served.url}/api/v1/namespaces/default/configmaps`;
  async function send(method: string, path: string, type: string, body: string): Promise<number> {
    return (await fetch(url + path, { method, headers: { "content-type": type }, body })).status;
  }
  return {
    output: () => served.output(),
    create: (name: string) => send("POST", "", "application/json", manifest(name)),
    patch: (name: string, patch: object) =>
      send("PATCH", `/${name}`, "application/merge-patch+json", JSON.stringify(patch)),
    list: async () => ((await (await fetch(url)).json()) as { items?: ConfigMap[] }).items,
  };
}

/** Returns a port that leads to the current target. Open connections stay, as with a DNS change. */
async function startRouter(target: () => number): Promise<number> {
  const router = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: "127.0.0.1", port: target(), noDelay: true });
    pipeline(client, server, client, () => {});
  });
  await once(router.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void router.close());
  return (router.address() as AddressInfo).port;
}

test.skipIf(onMysql.server === undefined)(
  "after a lagging replica is promoted, two servers agree with it and lose none of its writes",
  async () => {
    await using primary = await startMysql(await findServer(mysql));
    await using replica = await primary.startReplica();
    let target = primary;
    const port = await startRouter(() => target.port);
    const relay = await startRelay({ host: "127.0.0.1", port, delayMs: 5 });
    onTestFinished(() => relay.close());
    const [early, late] = await Promise.all([serve(port), serve(relay.port)]);
    expect(await early.create("base")).toBe(201);
    const stored = `SELECT ref, CAST(envelope AS CHAR CHARACTER SET latin1) AS body
      FROM shop.engenho_sql_entries WHERE ref LIKE 'ConfigMap/default/%' ORDER BY ref`;
    await expect.poll(() => replica.sql(stored), patiently).toHaveLength(1);
    await expect(open(plugin, replica.address)).rejects.toMatchObject({ code: "unavailable" });

    await replica.sql("STOP REPLICA");
    expect(await late.create("lost")).toBe(201);
    expect(await late.patch("base", { data: { lost: "yes" } })).toBe(200);
    const resourceVersion = (await early.list())?.[0]?.metadata.resourceVersion;
    // One server misses the whole failover. The other stays connected to the demoted primary.
    relay.block();
    await primary.sql("SET GLOBAL read_only = ON");
    await replica.promote();
    target = replica;

    // The same writes again, so that a counter would be back at the same position.
    await expect.poll(early.list, patiently).toHaveLength(1);
    await primary.kill();
    expect(await early.create("kept")).toBe(201);
    expect(await early.patch("base", { data: { early: "yes" } })).toBe(200);
    const stale = { metadata: { resourceVersion }, data: { stale: "yes" } };
    expect(await early.patch("base", stale)).toBe(409);
    relay.restore();
    await expect.poll(() => late.patch("base", { data: { late: "yes" } }), patiently).toBe(200);

    expect(await replica.sql(stored)).toMatchObject([
      { ref: "ConfigMap/default/base", body: expect.stringMatching(/"early":.*"late":/s) },
      { ref: "ConfigMap/default/kept" },
    ]);
    for (const one of [early, late]) {
      const items = await one.list();
      expect(items?.map(({ metadata }) => metadata.name)).toEqual(["base", "kept"]);
      expect(items?.[0]?.data).toEqual({ value: "", early: "yes", late: "yes" });
      await expect.poll(one.output, patiently).toContain("acknowledged writes may be lost");
    }
  },
);
