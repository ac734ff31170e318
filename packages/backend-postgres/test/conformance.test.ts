/** The suite, directly and through PgBouncer, in quick mode. The soak runs the first in full. */

import { plugin } from "@engenho/backend-postgres";
import { pluginSubject, requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { pgbouncer, serverForTests, startPgBouncer } from "@engenho/testbed";
import { afterAll, expect, test } from "vitest";
import { server, start } from "./support.ts";

const isSoak = process.env["SOAK"] === "true";
const pooler = await serverForTests(pgbouncer);
const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000, quick: true };

/** What a pooler can affect: other handles, restores, broken connections and a restart. */
const pooled = /^(CORE-(027|122)|CONC-(001|01[347])|SNAP-00.|EXT-0(0.|18|21))$/;

test.skipIf(server === undefined)("the server is a real PostgreSQL", () => {
  expect(server?.version).toMatch(/^\d+\.\d+/);
});

if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    ...settings,
    strict: true,
    full: isSoak,
  });

if (server !== undefined && pooler !== undefined) {
  const database = await start();
  const bouncer = await startPgBouncer(pooler, database.port);
  afterAll(() => Promise.all([bouncer.close(), database.close()]));
  const subject = await pluginSubject(plugin, bouncer.address, {
    restart: () => database.restart(),
  });
  conformance(
    { ...subject, name: "postgres through PgBouncer" },
    { ...settings, requirements: requirements.filter(({ id }) => isSoak || pooled.test(id)) },
  );
}
