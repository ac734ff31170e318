/** Mutants of a plugin's `parse` and `open`. */

import { BackendError, type StoreOpenOptions } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { filePlugin, type Parse } from "../subjects/file-plugin.ts";

export const pluginMutants: readonly Mutant[] = [
  {
    id: "plugin-ignores-base",
    title: "resolves a relative path from the working directory",
    breaks: ["CORE-029"],
    says: /same `key` for every `base`/,
    make: parsing((inner) => (address) => inner(address, ".")),
  },
  {
    id: "plugin-joins-base",
    title: "puts base in front of an absolute path too",
    breaks: ["CORE-029"],
    says: /absolute path another `key`/,
    make: parsing((inner) => (address, base) => ({ ...inner(address, base), key: base + address })),
  },
  {
    id: "durable-store-is-private",
    title: "calls a store private that outlives its handle",
    breaks: ["CORE-029"],
    says: /remove `private`/,
    make: parsing((inner) => (address, base) => ({ ...inner(address, base), private: true })),
  },
  {
    id: "plugin-always-creates",
    title: "creates a missing store for every command",
    breaks: ["CORE-029"],
    says: /engenho delete.* opens a missing store/,
    make: opening(() => ({ create: true })),
  },
  {
    id: "read-only-open-creates",
    title: "does not look for the store in a read-only open",
    breaks: ["CORE-029"],
    says: /engenho get.* opens a missing store/,
    make: opening(({ create, readOnly }) => ({ create: create || readOnly === true })),
  },
  {
    id: "plugin-drops-default-namespace",
    title: "does not pass on defaultNamespace",
    breaks: ["CORE-029"],
    says: /stored in none/,
    make: opening(() => ({ defaultNamespace: "" })),
  },
  {
    id: "plugin-needs-create",
    title: "finds no store without create",
    breaks: ["CORE-029"],
    says: /engenho delete.* fails on an existing store/,
    make: opening(({ create }) => (create ? {} : refuse())),
  },
  {
    id: "read-only-open-fails",
    title: "finds no store in a read-only open",
    breaks: ["CORE-029"],
    says: /engenho get.* fails on an existing store/,
    make: opening(({ readOnly }) => (readOnly === true ? refuse() : {})),
  },
];

function parsing(bug: (inner: Parse) => Parse): Mutant["make"] {
  return (reached) =>
    filePlugin((inner) => (address, base) => {
      reached();
      return bug(inner)(address, base);
    });
}

/** @param bug Returns the options to replace. */
function opening(bug: (options: StoreOpenOptions) => Partial<StoreOpenOptions>): Mutant["make"] {
  return parsing((inner) => (address, base) => {
    const location = inner(address, base);
    return { ...location, open: async (options) => location.open({ ...options, ...bug(options) }) };
  });
}

function refuse(): never {
  throw new BackendError("not_found", "no such file");
}
