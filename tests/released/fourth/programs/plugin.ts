import { existsSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { BackendError, type BackendPlugin, invalidAddress, parseAddress } from "@engenho/sdk";
import { openShared } from "./shared.ts";

function fileOf(address: string, base = "."): string {
  const { target } = parseAddress(address, {});
  if (target === "") throw invalidAddress("write sqlite:./store.db");
  return resolve(base, target);
}

async function run(address: string, sql: string, ...values: string[]) {
  const db = new DatabaseSync(fileOf(address), { timeout: 10_000 });
  db.prepare(sql).run(...values);
  db.close();
}

export const plugin: BackendPlugin = {
  version: 1,
  parse(address, { base }) {
    const file = fileOf(address, base);
    return {
      key: file,
      async open({ create, defaultNamespace }) {
        if (!create && !existsSync(file)) throw new BackendError("not_found", "no such file");
        return await openShared(file, defaultNamespace);
      },
    };
  },
  testing: {
    scratch: (address, name) => `${address}.${name}`,
    async destroy(address) {
      for (const suffix of ["", "-journal"]) rmSync(fileOf(address) + suffix, { force: true });
    },
    copy: (from, to) => run(from, "VACUUM INTO ?", fileOf(to)),
    compact: (address) => run(address, "DELETE FROM log"),
  },
};
