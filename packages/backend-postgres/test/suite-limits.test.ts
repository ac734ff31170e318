/** The suite as a role with few connections. */

import { plugin } from "@engenho/backend-postgres";
import { suiteByAddress } from "@engenho/testbed";
import { expect, test } from "vitest";
import { server, start } from "./support.ts";

test.skipIf(server === undefined)("only a limit that is too low for the run stops it", async () => {
  await using database = await start();
  await database.sql(
    "CREATE ROLE shop LOGIN CONNECTION LIMIT 3; GRANT CREATE ON DATABASE postgres TO shop",
  );
  const address = database.address.replace("postgres@", "shop@");
  const { status, output } = await suiteByAddress(address, ["--filter", "CORE-025"]);
  expect(status, output).toBe(2);
  expect(output).toMatch(/they stay.*the role's CONNECTION LIMIT leaves 3 connections/s);
  expect(await database.sql("SELECT count(*) FROM engenho.engenho_stores")).toMatch(/^0/);

  const obstacleAt = async (at: string, ...codes: string[]) => {
    const run = { maxHandles: 16, bytes: 0, errors: codes.map((code) => ({ code, message: "" })) };
    await plugin.testing?.obstacle?.(at, { ...run, stage: "start", errors: [] });
    return await plugin.testing?.obstacle?.(at, { ...run, stage: "failure" });
  };
  expect(await obstacleAt(address, "unavailable", "53300")).toMatch(/raise it$/);
  await database.sql("ALTER ROLE shop CONNECTION LIMIT 24");
  expect(await obstacleAt(address, "unavailable", "53300")).toMatch(/or lower --max-handles$/);
  // Two wrong translations, and a leak on a server that had enough connections.
  expect(await obstacleAt(address, "not_found", "53300")).toBeUndefined();
  expect(await obstacleAt(address, "unavailable", "23505")).toBeUndefined();
  expect(await obstacleAt(database.address, "unavailable", "53300")).toBeUndefined();

  await database.sql("ALTER ROLE shop CONNECTION LIMIT -1");
  const most = Number.parseInt(await database.sql("SHOW max_connections"));
  await database.sql(`ALTER SYSTEM SET reserved_connections = ${most - 10}`);
  await database.restart();
  expect(await obstacleAt(address, "unavailable", "53300")).toMatch(/^max_connections leaves/);
  await database.sql("GRANT pg_use_reserved_connections TO shop");
  expect(await obstacleAt(address, "unavailable", "53300")).toBeUndefined();
});
