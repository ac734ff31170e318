/** Mutants with incorrect snapshots. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  decodeSnapshot,
  encodeSnapshot,
  referenceKey,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";

export const snapshotMutants: readonly Mutant[] = [
  {
    id: "snapshot-empty-indefinite",
    title: "encodes an empty snapshot with an indefinite length",
    breaks: ["SNAP-001", "CORE-110"],
    says: /a snapshot of 0 resources/,
    make: inMemory(
      changingSnapshot((bytes) => (bytes.length === 1 ? Uint8Array.of(0x9f, 0xff) : bytes)),
    ),
  },
  {
    id: "snapshot-utf16-order",
    title: "orders a snapshot by UTF-16 units",
    breaks: ["SNAP-002"],
    says: /is out of order/,
    make: inMemory(changingSnapshot(orderedByUnits)),
  },
  {
    id: "snapshot-has-revisions",
    title: "writes revisions into its snapshots",
    breaks: ["SNAP-003", "SNAP-002", "SNAP-004", "SNAP-012", "SNAP-016"],
    says: /that was never written to it/,
    make: inMemory(writesRevisions),
  },
  {
    id: "snapshot-lacks-entry",
    title: "leaves the first entry out of its snapshots",
    breaks: ["SNAP-004", "CORE-112", "CONC-008", "SNAP-002", "SNAP-016", "SNAP-017"],
    mayFail: ["CORE-016", "SNAP-020"],
    make: inMemory(
      changingSnapshot((bytes) =>
        bytes.length === 1 ? bytes : encodeSnapshot(decodeSnapshot(bytes).slice(1)),
      ),
    ),
  },
  {
    id: "snapshot-shared",
    title: "returns the same buffer from two snapshots",
    breaks: ["SNAP-012"],
    says: /a buffer that the caller overwrote/,
    make: inMemory(sharesSnapshots),
  },
  {
    id: "snapshot-torn",
    title: "reads a snapshot one kind at a time, without isolation",
    breaks: ["SNAP-017"],
    says: /mixes different points in time/,
    make: inMemory(readsKindAfterKind),
  },
];

function changingSnapshot(change: (bytes: Uint8Array) => Uint8Array): Bug {
  return (inner, reached) => ({
    snapshot: async (options) => {
      const bytes = await inner.snapshot(options);
      const changed = change(bytes);
      if (changed !== bytes) reached();
      return changed;
    },
  });
}

function orderedByUnits(bytes: Uint8Array): Uint8Array {
  const entries = decodeSnapshot(bytes).sort((a, b) =>
    referenceKey(a.ref) < referenceKey(b.ref) ? -1 : 1,
  );
  // The SDK always sorts, so encode each entry alone and drop the array header.
  const written = Buffer.concat(entries.map((entry) => encodeSnapshot([entry]).subarray(1)));
  const head = bytes.subarray(0, bytes.length - written.length);
  return new Uint8Array(Buffer.concat([head, written]));
}

function writesRevisions(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    snapshot: async (options) => {
      const entries = decodeSnapshot(await inner.snapshot(options));
      const changed = entries.map(async ({ ref, envelope }): Promise<SnapshotEntry> => {
        const { revision } = await inner.get(ref, "native");
        reached();
        // An envelope is a small CBOR map, whose first byte holds the number of pairs.
        const head = Uint8Array.of((envelope[0] ?? 0) + 1);
        const more = [cborText("revision"), cborText(revision)];
        return { ref, envelope: Buffer.concat([head, envelope.subarray(1), ...more]) };
      });
      return encodeSnapshot(await Promise.all(changed));
    },
  };
}

/** Encodes a string of up to 255 bytes in CBOR. */
function cborText(text: string): Uint8Array {
  const bytes = new TextEncoder().encode(text);
  const head = bytes.length < 24 ? [0x60 + bytes.length] : [0x78, bytes.length];
  return Uint8Array.of(...head, ...bytes);
}

function sharesSnapshots(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let shared: Uint8Array | undefined;
  return {
    snapshot: async (options) => {
      const bytes = await inner.snapshot(options);
      if (shared?.length === bytes.length) reached();
      else shared = bytes;
      return shared;
    },
  };
}

function readsKindAfterKind(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    snapshot: async (options) => {
      const kinds = new Set(
        decodeSnapshot(await inner.snapshot(options)).map(({ ref }) => ref.kind),
      );
      const entries: SnapshotEntry[] = [];
      for (const kind of kinds) {
        const { items } = await inner.list(kind, undefined, "native");
        entries.push(...items.map(({ ref, body }) => ({ ref, envelope: body })));
        await nextTurn();
        reached();
      }
      return encodeSnapshot(entries);
    },
  };
}
