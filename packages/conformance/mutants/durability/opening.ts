/** Bugs that show in only one of a plugin's ways to open a store. */

import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  BackendError,
  createInMemoryBackend,
  type StoreBackend,
  type StoreOpenOptions,
} from "@engenho/sdk";
import { SkipSignal } from "../../src/stores/skip-signal.ts";
import type { Mutant } from "../mutant.ts";
import { filePlugin } from "../subjects/file-plugin.ts";

export const openingMutants: readonly Mutant[] = [
  {
    id: "read-only-open-ignores-layout",
    title: "checks its layout version only if it may write",
    breaks: ["DUR-023"],
    says: /unknown version with \{ create: false, readOnly: true \}/,
    make: checkingLayout(({ readOnly }) => readOnly !== true),
  },
  {
    id: "only-create-checks-layout",
    title: "checks its layout version only where it would create its tables",
    breaks: ["DUR-023"],
    says: /unknown version with \{ create: false, readOnly: false \}/,
    make: checkingLayout(({ create }) => create),
  },
  {
    id: "read-only-open-drops-log",
    title: "discards its latest write in a read-only open",
    breaks: ["DUR-030"],
    says: /open with readOnly has changed the store: afterwards, the store lacks/,
    make: readingOnly(async (backend) => {
      const { items } = await backend.list("ConfigMap", undefined, "yaml");
      for (const { ref } of items) if (ref.name === "added") await backend.delete(ref);
      return backend;
    }),
  },
  {
    id: "read-only-open-rewrites",
    title: "writes every resource back in a read-only open",
    breaks: ["DUR-030"],
    says: /open with readOnly has changed the revision/,
    make: readingOnly(async (backend) => {
      const { items } = await backend.list("ConfigMap", undefined, "yaml");
      for (const { ref, format, body } of items) {
        await backend.delete(ref);
        await backend.apply(format, body);
      }
      return backend;
    }),
  },
  {
    id: "read-only-open-skips-log",
    title: "does not read its log in a read-only open",
    breaks: ["DUR-030"],
    mayFail: ["CORE-029"],
    says: /in an open with readOnly, the store lacks/,
    make: readingOnly(async (backend) => {
      await backend.close();
      return await createInMemoryBackend();
    }),
  },
];

function checkingLayout(isChecked: (options: StoreOpenOptions) => boolean): Mutant["make"] {
  const truncate = (): Promise<never> => Promise.reject(new SkipSignal("nothing is stored raw"));
  return (reached) => ({
    ...filePlugin((inner) => (address, base) => {
      const location = inner(address, base);
      const open = async (options: StoreOpenOptions): Promise<StoreBackend> => {
        if (existsSync(`${location.key}.newer`)) {
          if (isChecked(options)) throw new BackendError("unsupported", "the layout is unknown");
          reached();
        }
        return await location.open(options);
      };
      return { ...location, open };
    }),
    damage: {
      truncate,
      outdate: async ({ directory }) => writeFileSync(join(directory, "store.newer"), ""),
    },
  });
}

function readingOnly(bug: (backend: StoreBackend) => Promise<StoreBackend>): Mutant["make"] {
  return (reached) =>
    filePlugin((inner) => (address, base) => {
      const location = inner(address, base);
      const open = async (options: StoreOpenOptions): Promise<StoreBackend> => {
        const backend = await location.open(options);
        if (options.readOnly !== true) return backend;
        reached();
        return await bug(backend);
      };
      return { ...location, open };
    });
}
