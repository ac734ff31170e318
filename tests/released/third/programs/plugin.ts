import { copyFileSync, existsSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { BackendError, type BackendPlugin, invalidAddress, parseAddress } from "@engenho/sdk";
import { openSqlite } from "./sqlite.ts";

function fileOf(address: string, base = "."): string {
  const { target } = parseAddress(address, {});
  if (target === "") throw invalidAddress("sqlite: needs a file: write sqlite:./store.db");
  return resolve(base, target);
}

export const plugin: BackendPlugin = {
  version: 1,
  help: [["sqlite:./store.db", "a SQLite file"]],
  parse(address, { base }) {
    const file = fileOf(address, base);
    return {
      key: file,
      async open({ create, defaultNamespace }) {
        if (!create && !existsSync(file))
          throw new BackendError("not_found", `${file} does not exist`);
        return await openSqlite(file, defaultNamespace);
      },
    };
  },
  testing: {
    scratch: (address, name) => `${address}.${name}`,
    async destroy(address) {
      for (const suffix of ["", "-journal"]) rmSync(fileOf(address) + suffix, { force: true });
    },
    copy: async (from, to) => copyFileSync(fileOf(from), fileOf(to)),
  },
};
