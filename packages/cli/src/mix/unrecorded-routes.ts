/** Reads through routes that are not the recorded ones, while others write by the recorded ones. */

import type { Assembly } from "@engenho/faces/internal";
import {
  BackendError,
  formatReference,
  type ResourceFormat,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";

/**
 * Fails a read if another part has a resource of its kind, before or after it. A snapshot makes
 * that check itself, except in retired stores.
 *
 * @param isNeeded False once the routes have been recorded.
 */
export function askingAllParts(assembly: Assembly, isNeeded: () => boolean): StoreBackend {
  const { store, routing, retired } = assembly;

  async function refuseMisplaced(kind: string, format: ResourceFormat): Promise<void> {
    for (const part of isNeeded() ? [...routing.parts, ...retired] : []) {
      if (part.capabilities.kinds !== "any") continue;
      if (routing.partsOf(kind).every((home) => home === part)) continue;
      const { items } = await part.list(kind, undefined, format);
      const found = items.find(({ ref }) => routing.partOf(ref) !== part);
      if (found !== undefined) throw writtenElsewhere(formatReference(found.ref), part);
    }
  }

  async function read<T>(kind: string, format: ResourceFormat, call: () => Promise<T>): Promise<T> {
    await refuseMisplaced(kind, format);
    try {
      return await call();
    } finally {
      await refuseMisplaced(kind, format);
    }
  }

  return wrapBackend(store, {
    get: (ref, format, options) => read(ref.kind, format, () => store.get(ref, format, options)),
    list: (kind, namespace, format, options) =>
      read(kind, format, () => store.list(kind, namespace, format, options)),
    async watch(kind, namespace, format, options) {
      await refuseMisplaced(kind, format);
      return store.watch(kind, namespace, format, options);
    },
    async snapshot(options) {
      const snapshot = await store.snapshot(options);
      for (const part of isNeeded() ? retired : []) {
        const [kind] = (await part.kinds?.()) ?? [];
        if (kind !== undefined) throw writtenElsewhere(`a ${kind}`, part);
      }
      return snapshot;
    },
  });
}

function writtenElsewhere(resource: string, { name }: StoreBackend): BackendError {
  const reason = `${resource} is in ${name}, because the mix has other routes than this file: use the current cluster file`;
  return new BackendError("unavailable", reason, { outcome: "none", retryable: false });
}
