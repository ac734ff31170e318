/** Small bugs in the memory store, each of which fails many checks. */

import {
  BackendError,
  createInMemoryBackend,
  type StoreBackend,
  wrapBackend,
  type WriteOptions,
} from "@engenho/sdk";
import type { Subject } from "../../src/index.ts";

function withBug(name: string, bug: (inner: StoreBackend) => Partial<StoreBackend>): Subject {
  const open = async (): Promise<StoreBackend> => {
    const inner = await createInMemoryBackend();
    return wrapBackend(inner, bug(inner));
  };
  return { name, open };
}

function ignoring(
  which: "absent" | "revision",
  options: WriteOptions | undefined,
): WriteOptions | undefined {
  const { ifRevision, ...rest } = options ?? {};
  const isIgnored =
    typeof ifRevision === "string" && (ifRevision === "absent") === (which === "absent");
  return isIgnored ? rest : options;
}

/** By the requirement that each one breaks. */
export const oneLineBugs: Readonly<Record<string, Subject>> = {
  "CORE-082": withBug("delete ignores ifRevision", (inner) => ({
    delete: (ref, options) => inner.delete(ref, ignoring("revision", options)),
  })),
  "CORE-044": withBug("apply ignores a stale revision", (inner) => ({
    apply: (format, body, options) => inner.apply(format, body, ignoring("revision", options)),
  })),
  "CORE-045": withBug("apply ignores absent", (inner) => ({
    apply: (format, body, options) => inner.apply(format, body, ignoring("absent", options)),
  })),
  "CORE-060": withBug("delete of a missing resource resolves", (inner) => ({
    delete: (ref, options) =>
      inner.delete(ref, options).catch((error: unknown) => {
        if (!BackendError.is(error, "not_found")) throw error;
      }),
  })),
  "CORE-072": withBug("list is reversed", (inner) => ({
    async list(kind, namespace, format, options) {
      const list = await inner.list(kind, namespace, format, options);
      return { ...list, items: list.items.toReversed() };
    },
  })),
};
