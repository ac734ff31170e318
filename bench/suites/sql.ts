/** A plugin on `@engenho/sdk/sql`, compared with the PostgreSQL backend. */

import { plugin as backendPlugin } from "@engenho/backend-postgres";
import type { BackendPlugin } from "@engenho/sdk";
import { findServer, postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { callAll } from "@engenho/sdk/internal";
import { plugin as blockPlugin } from "../../examples/mysql/test/postgres-plugin.ts";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { freshManifests } from "../src/fixtures.ts";

function applies(writers: number, atLeast: number, operations: BenchCase["operations"]): BenchCase {
  const contestant = (name: string, plugin: BackendPlugin): Contestant => ({
    name,
    async open(count) {
      const server = await startPostgres(await findServer(postgres));
      const location = plugin.parse(server.address, { base: ".", environment: {} });
      const store = await location.open({ create: true, defaultNamespace: "default" });
      let manifests = freshManifests(0);
      return {
        before: () => void (manifests = freshManifests(count)),
        run: () => callAll(manifests, writers, ({ bytes }) => store.apply("yaml", bytes)),
        async close() {
          await store.close();
          await server.close();
        },
      };
    },
  });
  return {
    name: `applies of 1 KiB, ${writers} ${writers === 1 ? "writer" : "writers"}, on loopback`,
    measures: "rate",
    unit: "applies/s",
    operations,
    rounds: { full: 7, small: 5, tiny: 1 },
    subject: contestant("createSqlPlugin on PostgreSQL", blockPlugin),
    floor: contestant("PostgreSQL backend", backendPlugin),
    bar: { atLeast },
  };
}

export const cases: readonly BenchCase[] =
  (await serverForTests(postgres)) === undefined
    ? []
    : [
        applies(1, 0.45, { full: 500, small: 200, tiny: 3 }),
        applies(64, 0.7, { full: 3_200, small: 1_280, tiny: 8 }),
      ];
