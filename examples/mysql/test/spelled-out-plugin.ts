/** A plugin for PostgreSQL as authors wrote it before there were dialects. */

import type { SqlSystem } from "@engenho/sdk/sql";
import { Client } from "pg";

export const spelledOut: SqlSystem = {
  scheme: "pg",
  port: 5432,
  passwordVariable: "PGPASSWORD",
  supportsTls: true,
  async connect({ openSocket, host, user, password, database, tls }) {
    const socket = openSocket();
    // pg calls connect() itself, but this socket is already connecting.
    const stream = () => Object.assign(socket, { connect: () => socket });
    const db = new Client({ stream, host, user, password, database, ssl: tls ?? false });
    db.on("error", () => {}); // the next statement fails too
    await db.connect();
    // A named statement is parsed once. Each size of batch has its own, so their number is limited.
    const names = new Map<string, string>();
    return {
      async query(sql, values) {
        let count = 0;
        const text = sql.replaceAll("?", () => `$${++count}`);
        if (count > 0 && names.size < 64 && !names.has(sql)) names.set(sql, `s${names.size}`);
        return (await db.query({ name: names.get(sql) ?? "", text, values })).rows;
      },
      close: () => db.end(),
    };
  },
  session: [
    `SET default_transaction_isolation = 'read committed';
     SET idle_in_transaction_session_timeout = '10s';
     SET lock_timeout = '11s'`,
    // A named statement keeps its plan, which may have been made while the tables were empty.
    "SET enable_seqscan = off",
  ],
  isPrimary: "current_setting('transaction_read_only') = 'off'",
  bytesType: "BYTEA",
  errors: {
    missing: ["42P01", "3D000"],
    conflict: ["23505", "42P07", "42710", "40P01"],
    denied: ["28000", "28P01", "42501"],
    full: ["53100"],
  },
};
