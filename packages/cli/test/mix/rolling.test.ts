/** Moves a kind back and forth on real servers, while clients write through the old routes. */

import { etcd, postgres, serverForTests, startEtcd, startPostgres } from "@engenho/testbed";
import { startRelay } from "@engenho/conformance";
import { assert, expect, onTestFinished, test } from "vitest";
import { start } from "../support.ts";
import { siteWith } from "./site.ts";

const [etcdServer, postgresServer] = [await serverForTests(etcd), await serverForTests(postgres)];
const moves = process.env["SOAK"] === "true" ? 20 : 4;
const timeout = 900_000;
const path = "/api/v1/namespaces/default/secrets";

test.skipIf(!etcdServer)("on etcd, a move loses no write", { timeout }, async () => {
  assert(etcdServer);
  await using cluster = await startEtcd({ server: etcdServer, size: 1 });
  const port = Number(new URL(cluster.endpoints[0] ?? "").port);
  const relay = await startRelay({ host: "127.0.0.1", port, delayMs: 5 });
  onTestFinished(() => relay.close());
  await expectMovesUnderLoad((name) => `etcd://127.0.0.1:${relay.port}/${name}`);
});

test.skipIf(!postgresServer)("on PostgreSQL, a move loses no write", { timeout }, async () => {
  assert(postgresServer);
  await using database = await startPostgres(postgresServer);
  const relay = await startRelay({ host: "127.0.0.1", port: database.port, delayMs: 5 });
  onTestFinished(() => relay.close());
  await expectMovesUnderLoad(
    (name) => `postgres://postgres@127.0.0.1:${relay.port}/postgres?store=${name}`,
  );
});

async function expectMovesUnderLoad(at: (name: string) => string): Promise<void> {
  const site = await siteWith("memory:", "");
  async function serve(round: number) {
    const kinds = round % 2 === 0 ? ["Lease"] : ["Lease", "Secret"];
    await site.route({
      routes: [{ kinds, store: at("two") }],
      otherwise: at("one"),
      misplaced: "move",
    });
    const command = start(["serve", site.file]);
    return { ...command, url: await command.shows(/is at (\S+),/) };
  }

  // Each client creates, updates and deletes one Secret. Its last write may have no answer.
  const possible = new Map<string, (string | undefined)[]>();
  let serial = 0;
  async function writeUntilRefused(url: string, name: string, exists: boolean): Promise<number> {
    for (let count = 0; ; count++) {
      const value = exists && count % 4 === 3 ? undefined : `${++serial}`;
      const object = { apiVersion: "v1", kind: "Secret", metadata: { name, labels: { value } } };
      possible.get(name)?.push(value);
      const response = await fetch(`${url}${path}${exists ? `/${name}` : ""}`, {
        method: value === undefined ? "DELETE" : exists ? "PUT" : "POST",
        headers: { "content-type": "application/json" },
        body: value === undefined ? null : JSON.stringify(object),
      }).catch(() => undefined);
      const text = await response?.text().catch(() => "");
      if (response === undefined || response.status >= 500) return count;
      expect(response.ok, text).toBe(true);
      possible.set(name, [value]);
      exists = value !== undefined;
    }
  }

  const clients = Array.from({ length: 8 }, (_, index) => `s${index}`);
  let server = await serve(0);
  let shown = new Map<string, string>();
  for (let round = 1; round <= moves; round++) {
    for (const name of clients) possible.set(name, [shown.get(name)]);
    const old = server;
    const writing = Promise.all(
      clients.map((name) => writeUntilRefused(old.url, name, shown.has(name))),
    );
    server = await serve(round);
    expect(Math.max(...(await writing))).toBeGreaterThan(0);
    expect((await old.ended).stderr).toContain("has changed the routes");
    const { items } = JSON.parse(await (await fetch(server.url + path)).text());
    shown = new Map();
    for (const { metadata } of items) shown.set(metadata.name, metadata.labels.value);
    for (const name of clients) expect(possible.get(name), name).toContain(shown.get(name));
  }
  await server.stop();
}
