/** The conformance suite's scratch stores, which share the tables of the store under test. */

import { env } from "node:process";
import type { PluginTesting } from "../plugin/index.ts";
import { readAddress, type Settings } from "./address.ts";
import { Connection } from "./connection.ts";
import { means } from "./errors.ts";
import { insertHead, lockHead } from "./head.ts";
import { idOf, keyOf } from "./rows.ts";
import { columns } from "./schema.ts";
import type { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";

/** A hook copies or deletes a whole store in one statement. */
const timeoutMs = 60_000;

export function sqlTesting(system: SqlSystem): PluginTesting {
  function settingsOf(address: string): Settings {
    return readAddress(system, address, { base: ".", environment: env });
  }

  async function transaction(
    address: string,
    work: (session: Session, storeId: string) => Promise<unknown>,
  ): Promise<void> {
    const settings = settingsOf(address);
    const connection = new Connection(system, { ...settings, timeoutMs });
    try {
      await connection.transaction((session) => work(session, idOf(settings.store)));
    } finally {
      await connection.close();
    }
  }

  return {
    scratch(address, name) {
      const [server, ...query] = address.split("?");
      const pairs = query.join("?").split("&");
      const others = pairs.filter((pair) => pair !== "" && !pair.startsWith("store="));
      return `${server}?${[...others, `store=scratch-${name}`].join("&")}`;
    },
    destroy: (address) =>
      transaction(address, async (session, id) => {
        for (const table of ["engenho_sql_stores", ...Object.keys(columns)])
          await session.execute(`DELETE FROM ${table} WHERE store_id = ?`, [id]);
      }).catch((error: unknown) => {
        if (!means(error, "missing")) throw error;
      }),
    copy: (from, to) =>
      transaction(from, async (session, id) => {
        const { store: name } = settingsOf(to);
        await insertHead(session, name, await lockHead(session, { system, id }));
        for (const [table, names] of Object.entries(columns)) {
          await session.execute(
            `INSERT INTO ${table} (store_id, ${names}) SELECT ?, ${names} FROM ${table} WHERE store_id = ?`,
            [idOf(name), id],
          );
        }
      }),
    truncate: (address, ref) =>
      transaction(address, (session, id) =>
        session.execute(
          "UPDATE engenho_sql_entries SET envelope = SUBSTR(envelope, 1, 20) WHERE store_id = ? AND id = ?",
          [id, idOf(keyOf(ref))],
        ),
      ),
    compact: (address) =>
      transaction(address, (session, id) =>
        session.execute("DELETE FROM engenho_sql_log WHERE store_id = ?", [id]),
      ),
  };
}
