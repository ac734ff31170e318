/** Makes `my-backend:PATH` an address for `engenho`, cluster files and `conformance`. */

import { rm } from "node:fs/promises";
import { resolve } from "node:path";
import { type BackendPlugin, invalidAddress, parseAddress } from "@engenho/sdk";
import { objectStoreTesting } from "@engenho/sdk/object-store";
import { openObjects } from "./driver.ts";
import { openMyBackend } from "./open.ts";

export const plugin: BackendPlugin = {
  version: 1,
  help: [["my-backend:PATH", "a my-backend store"]],

  parse(address, { base }) {
    const location = locationOf(address, base);
    return { key: location, open: (options) => openMyBackend({ ...options, location }) };
  },

  // Lets the suite create, crash, corrupt and remove scratch stores.
  testing: {
    scratch: (address, name) => `${address}-${name}`,
    ...objectStoreTesting((address) => openObjects(locationOf(address))),
    // Only a directory needs this. The hook above removes the objects.
    destroy: (address) => rm(locationOf(address), { recursive: true, force: true }),
  },
};

/** Never quote the address in an error: it may hold a password. */
function locationOf(address: string, base = "."): string {
  const { target } = parseAddress(address, {});
  if (target === "") throw invalidAddress("the path is missing: write my-backend:./store");
  return resolve(base, target);
}
