/** Mutants with subtly wrong reads and snapshots. */

import {
  createAdapterRegistry,
  decodeEnvelope,
  decodeSnapshot,
  detectFormat,
  encodeEnvelope,
  encodeSnapshot,
  type ResourceRef,
} from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const outsideReadMutants: readonly Mutant[] = [
  {
    id: "outside-get-falls-back",
    title: "returns the stored format from get if the requested one is impossible",
    breaks: ["CORE-063", "CORE-067"],
    make: inMemory(
      onRejection(
        "get",
        "unsupported_format",
        async ({ error, inner, reached, args: [ref, format, options] }) => {
          const isKnown = inner.capabilities.formats.includes(format);
          if (!isKnown) throw error;
          reached();
          const native = await inner.get(ref, "native", options);
          const { format: label, payload } = decodeEnvelope(native.body);
          const stored = label ?? detectFormat(payload, native.ref, createAdapterRegistry());
          if (stored === undefined) return native;
          return { ...native, format: stored, body: new Uint8Array(payload) };
        },
      ),
    ),
  },
  {
    id: "outside-list-utf16-order",
    title: "sorts lists by UTF-16 units, as < does",
    breaks: ["CORE-072"],
    make: inMemory((inner, reached) => ({
      list: async (...args) => {
        const { items, cursor } = await inner.list(...args);
        const sorted = items.toSorted((a, b) => byUnits(a.ref, b.ref));
        if (sorted.some((item, i) => item !== items[i])) reached();
        return { items: sorted, cursor };
      },
    })),
  },
  {
    id: "outside-list-cursor-late",
    title: "gets a list's cursor after its items, so that a write between them is lost",
    breaks: ["CONC-010"],
    make: inMemory((inner, reached) => ({
      list: async (kind, namespace, format, options) => {
        const { items } = await inner.list(kind, namespace, format, options);
        const later = await inner.list(kind, namespace, format, options);
        if (later.items.some(({ revision }, i) => revision !== items[i]?.revision)) reached();
        return { items, cursor: later.cursor };
      },
    })),
  },
  {
    id: "outside-snapshot-respells",
    title: "re-encodes every envelope in a snapshot",
    breaks: ["SNAP-002"],
    make: inMemory((inner, reached) => ({
      snapshot: async (options) => {
        const entries = decodeSnapshot(await inner.snapshot(options));
        return encodeSnapshot(
          entries.map(({ ref, envelope }) => {
            const respelled = encodeEnvelope(decodeEnvelope(envelope));
            if (respelled.length !== envelope.length) reached();
            return { ref, envelope: respelled };
          }),
        );
      },
    })),
  },
  {
    id: "outside-snapshot-kept-past-close",
    title: "caches its snapshot until the next write, and serves it after close",
    breaks: ["CORE-004"],
    make: inMemory((inner, reached) => {
      let writes = 0;
      let kept: Uint8Array | undefined;
      const forgetting = async <T>(action: Promise<T>): Promise<T> => {
        const forget = (): void => {
          writes++;
          kept = undefined;
        };
        forget();
        return action.finally(forget);
      };
      return {
        apply: (...args) => forgetting(inner.apply(...args)),
        delete: (...args) => forgetting(inner.delete(...args)),
        restore: (...args) => forgetting(inner.restore(...args)),
        snapshot: async (options) => {
          if (options !== undefined) return inner.snapshot(options);
          if (kept !== undefined) {
            reached();
            return new Uint8Array(kept);
          }
          const before = writes;
          const bytes = await inner.snapshot();
          if (before === writes) kept = new Uint8Array(bytes);
          return bytes;
        },
      };
    }),
  },
];

function byUnits(a: ResourceRef, b: ResourceRef): number {
  const order = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);
  return order(a.namespace ?? "", b.namespace ?? "") || order(a.name, b.name);
}
