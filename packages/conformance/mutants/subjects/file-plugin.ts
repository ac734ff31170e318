/** A plugin whose addresses are paths. A file marks each store, and the data stays in memory. */

import { existsSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { StoreContext, Subject } from "@engenho/conformance";
import { BackendError, type StoreLocation } from "@engenho/sdk";
import { type Scratch, withPluginAccess } from "../../src/subject/plugin-access.ts";
import { remoteSubject } from "./remote/subject.ts";

export type Parse = (address: string, base: string) => StoreLocation;

/** @param change Given the correct `parse`, returns the one to use. */
export function filePlugin(change: (inner: Parse) => Parse = (inner) => inner): Subject {
  const withNamespace = remoteSubject({ isExclusive: true, defaultNamespace: "default" });
  const withoutNamespace = remoteSubject({ isExclusive: true });
  const parse = change((address, base) => {
    const file = resolve(base, address.slice("file:".length));
    return {
      key: file,
      async open({ create, defaultNamespace }) {
        if (create) writeFileSync(file, "");
        else if (!existsSync(file)) throw new BackendError("not_found", "no such file");
        const stores = defaultNamespace ? withNamespace : withoutNamespace;
        return await stores.open({ directory: dirname(file), seed: 1, step() {} });
      },
    };
  });
  const scratchOf = async ({ directory }: StoreContext): Promise<Scratch> => {
    const address = `file:${join(directory, "store")}`;
    return { address, location: parse(address, ".") };
  };
  const open = withPluginAccess(
    async (context) =>
      (await scratchOf(context)).location.open({ create: true, defaultNamespace: "default" }),
    { scratchOf, locate: async (address, base) => parse(address, base) },
  );
  return { name: "file plugin", open, reopen: open };
}
