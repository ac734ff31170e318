/** Makes `my-backend:PATH` an address for `engenho`, cluster files and `conformance`. */

import { rm } from "node:fs/promises";
import { resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type BackendPlugin, invalidAddress, parseAddress } from "@engenho/sdk";
import { keyOf } from "./driver.ts";
import { openMyBackend } from "./open.ts";

export const plugin: BackendPlugin = {
  version: 1,
  help: [["my-backend:PATH", "a my-backend store"]],

  // For a server, also return `endpoint: { host, port }`, and connect to `options.endpoint`
  // whenever that is set. The suite then breaks your connections.
  parse(address, { base }) {
    const location = locationOf(address, base);
    return { key: location, open: (options) => openMyBackend({ ...options, location }) };
  },

  // Lets the suite create, crash, corrupt and remove scratch stores.
  testing: {
    scratch: (address, name) => `${address}-${name}`,
    async destroy(address) {
      for (const suffix of ["", "-journal"])
        await rm(locationOf(address) + suffix, { force: true });
    },
    copy: (from, to) => run(from, "VACUUM INTO ?", locationOf(to)),
    compact: (address) => run(address, "DELETE FROM log"),
    truncate: (address, ref) =>
      run(
        address,
        "UPDATE entries SET envelope = substr(envelope, 1, 20) WHERE key = ?",
        keyOf(ref),
      ),
    outdate: (address) => run(address, "PRAGMA user_version = 999"),
  },
};

/** Never quote the address in an error: it may hold a password. */
function locationOf(address: string, base = "."): string {
  const { target } = parseAddress(address, {});
  if (target === "") throw invalidAddress("the path is missing: write my-backend:./store");
  return resolve(base, target);
}

async function run(address: string, statement: string, ...values: string[]): Promise<void> {
  const db = new DatabaseSync(locationOf(address), { timeout: 10_000 });
  try {
    db.prepare(statement).run(...values);
  } finally {
    db.close();
  }
}
