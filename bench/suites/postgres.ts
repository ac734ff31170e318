/** The PostgreSQL backend, compared with plain upserts through the same client library. */

import { createPostgresBackend } from "@engenho/backend-postgres";
import { startRelay } from "@engenho/conformance";
import { formatReference } from "@engenho/sdk";
import { findServer, postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { Pool } from "pg";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";
import type { Manifest } from "../src/manifests.ts";

interface Client {
  write(manifest: Manifest): Promise<unknown>;
  close(): Promise<void>;
}

async function openStore(address: string): Promise<Client> {
  const store = await createPostgresBackend({ address });
  return { write: ({ bytes }) => store.apply("yaml", bytes), close: () => store.close() };
}

async function openPool(address: string): Promise<Client> {
  const pool = new Pool({ connectionString: address, max: 64, idleTimeoutMillis: 0 });
  // `end` does not wait for the sockets, which the server's end then breaks.
  pool.on("error", () => {});
  await pool.query("CREATE TABLE plain (key text PRIMARY KEY, body bytea)");
  const upsert =
    "INSERT INTO plain VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET body = excluded.body";
  return {
    write: ({ ref, bytes }) => pool.query(upsert, [formatReference(ref), bytes]),
    close: () => pool.end(),
  };
}

function applies(writers: number, delayMs: number, operations: BenchCase["operations"]): BenchCase {
  const contestant = (name: string, connect: (address: string) => Promise<Client>): Contestant => ({
    name,
    async open(count) {
      const server = await startPostgres(await findServer(postgres));
      const relay =
        delayMs > 0
          ? await startRelay({ host: "127.0.0.1", port: server.port, delayMs })
          : undefined;
      const client = await connect(
        `postgres://postgres@127.0.0.1:${(relay ?? server).port}/postgres`,
      );
      let manifests = freshManifests(0);
      return {
        before: () => void (manifests = freshManifests(count)),
        run: () => callAll(manifests, writers, (manifest) => client.write(manifest)),
        async close() {
          await client.close();
          await relay?.close();
          await server.close();
        },
      };
    },
  });
  const distance = delayMs === 0 ? "on loopback" : `${delayMs} ms away`;
  return {
    name: `applies of 1 KiB, ${writers} ${writers === 1 ? "writer" : "writers"}, ${distance}`,
    measures: "rate",
    unit: "applies/s",
    operations,
    rounds: { full: 7, small: 5, tiny: 1 },
    subject: contestant("PostgreSQL backend", openStore),
    floor: contestant("upserts, a connection for each writer", openPool),
  };
}

export const cases: readonly BenchCase[] =
  (await serverForTests(postgres)) === undefined
    ? []
    : [
        applies(1, 0, { full: 500, small: 200, tiny: 3 }),
        applies(64, 0, { full: 3_200, small: 1_280, tiny: 8 }),
        { ...applies(1, 2, { full: 150, small: 50, tiny: 3 }), bar: { atLeast: 0.55 } },
        { ...applies(64, 2, { full: 3_200, small: 1_280, tiny: 8 }), bar: { atLeast: 0.9 } },
      ];
