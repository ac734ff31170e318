import { cpSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { defineSubject, type StoreContext } from "@engenho/conformance";
import { openSqlite } from "./sqlite.ts";

const open = ({ directory }: StoreContext) => openSqlite(`${directory}/store.db`);

export default defineSubject({
  name: "sqlite",
  open,
  reopen: open,
  crash(store, copy) {
    cpSync(store.directory, copy.directory, { recursive: true });
    return open(copy);
  },
  damage: {
    async truncate({ directory }, { kind, name, namespace }) {
      const db = new DatabaseSync(`${directory}/store.db`);
      const key = JSON.stringify({ kind, name, namespace });
      db.prepare("UPDATE entries SET envelope = substr(envelope, 1, 20) WHERE key = ?").run(key);
      db.close();
    },
  },
});
