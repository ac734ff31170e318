/** Mutants with incorrect restores. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  compareReferences,
  decodeEnvelope,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type Envelope,
  referenceKey,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import { durable, putAll } from "../subjects/durable-memory.ts";
import type { Mutant, Reached } from "../mutant.ts";

const emptySnapshot = Uint8Array.of(0x80);

export const restoreMutants: readonly Mutant[] = [
  {
    id: "restore-merges",
    title: "merges a snapshot into the existing resources",
    breaks: ["SNAP-005", "WATCH-029", "SNAP-015", "SNAP-019"],
    make: inMemory(mergesOnRestore),
  },
  {
    id: "restore-does-nothing",
    title: "resolves a restore without doing anything",
    breaks: [
      "SNAP-004",

      "CORE-112",

      "WATCH-029",
      "SNAP-005",
      "SNAP-006",
      "SNAP-007",
      "SNAP-009",
      "SNAP-011",
      "SNAP-015",
      "SNAP-016",
      "SNAP-019",
      "SNAP-021",
      "SNAP-022",
    ],
    mayFail: ["CORE-016", "SNAP-020"],
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        if (decodedOrNot(bytes) === undefined) return inner.restore(bytes, options);
        await inner.snapshot(options);
        reached();
      },
    })),
  },
  {
    id: "restore-demands-order",
    title: "rejects a snapshot whose entries are not sorted",
    breaks: ["SNAP-006"],
    make: inMemory(demandsOrder),
  },
  {
    id: "restore-respells-envelopes",
    title: "re-encodes envelopes when it restores",
    breaks: ["SNAP-007"],
    says: /envelope of .*, restored from/,
    make: inMemory(changingEnvelopes(encodeEnvelope)),
  },
  {
    id: "restore-needs-definite-length",
    title: "rejects a snapshot whose array has an indefinite length",
    breaks: ["SNAP-007"],
    says: /restore of a snapshot encoded with .*indefinite/,
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        if (bytes[0] !== 0x9f) return inner.restore(bytes, options);
        reached();
        return inner.restore(bytes.subarray(0, 1), options);
      },
    })),
  },
  {
    id: "restore-takes-torn-bytes",
    title: "treats an invalid snapshot as an empty one",
    breaks: ["SNAP-008", "CORE-091", "SNAP-009", "SNAP-010", "SNAP-023"],
    says: /the first 0 of a snapshot's/,
    make: inMemory(repairsOnCorrupt(() => emptySnapshot)),
  },
  {
    id: "restore-skips-bad-entries",
    title: "leaves out bad entries and restores the rest",
    breaks: ["SNAP-009", "SNAP-010", "SNAP-023"],
    says: /a reference twice/,
    make: inMemory(repairsOnCorrupt(withoutBadEntries)),
  },
  {
    id: "restore-names-first-offender",
    title: "names the first bad entry only",
    breaks: ["SNAP-010"],
    says: /should mention "second-offender"/,
    make: inMemory(namesFirstOffender),
  },
  {
    id: "restore-clears-then-checks",
    title: "empties the store before it validates the snapshot",
    breaks: ["SNAP-008", "SNAP-009", "SNAP-010", "SNAP-023"],
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        try {
          await inner.restore(bytes, options);
        } catch (error) {
          if (BackendError.is(error, "corrupt")) {
            reached();
            await inner.restore(emptySnapshot);
          }
          throw error;
        }
      },
    })),
  },
  {
    id: "restore-empties-first",
    title: "empties the store before it restores",
    breaks: ["SNAP-015", "SNAP-009", "SNAP-018", "SNAP-021", "SNAP-022"],
    says: /of two sequential writes/,
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        const wanted = decodedOrNot(bytes);
        if (wanted === undefined || options?.signal?.aborted === true)
          return inner.restore(bytes, options);
        const kept = bytes.slice();
        reached();
        await inner.restore(emptySnapshot);
        for (let turn = 0; turn < 4; turn++) await nextTurn();
        await inner.restore(kept);
      },
    })),
  },
  {
    id: "restore-one-by-one",
    title: "restores entry by entry although it declares atomic restores",
    breaks: ["SNAP-018", "SNAP-015", "WATCH-029", "SNAP-021", "SNAP-022"],
    make: inMemory(restoresEntryByEntry),
  },
  {
    id: "restore-trims",
    title: "trims the payloads that it restores",
    breaks: ["SNAP-016", "SNAP-004", "SNAP-005", "SNAP-007", "SNAP-012", "SNAP-022"],
    says: /in the other store: .*the bytes differ/,
    make: inMemory(
      changingEnvelopes((envelope) =>
        encodeEnvelope({ ...envelope, payload: trimmed(envelope.payload) }),
      ),
    ),
  },
  {
    id: "restore-ignores-empty",
    title: "ignores an empty snapshot",
    breaks: ["SNAP-019"],
    says: /should not be listed|expected a rejection/,
    make: inMemory((inner, reached) => ({
      restore: async (bytes, options) => {
        if (bytes.length !== 1 || bytes[0] !== 0x80 || options?.signal?.aborted === true)
          return inner.restore(bytes, options);
        reached();
        await inner.snapshot();
      },
    })),
  },
  {
    id: "restore-forgets-format",
    title: "drops the format of restored envelopes",
    breaks: ["SNAP-020", "SNAP-021", "SNAP-004", "SNAP-005", "SNAP-007", "SNAP-012", "SNAP-016"],
    make: inMemory(changingEnvelopes(({ ref, payload }) => encodeEnvelope({ ref, payload }))),
  },
  {
    id: "restore-takes-too-large",
    title: "restores payloads larger than maxBodyBytes",
    breaks: ["SNAP-022"],
    // Its `validate` lacks the limit too.
    mayFail: ["CORE-085"],
    says: /but it resolved/,
    make: inMemory((inner, reached) => ({
      capabilities: { ...inner.capabilities, maxBodyBytes: 8_192 },
      apply: async (format, body, options) => {
        const isNative = format === "native" && body.length > 8_192;
        const size = isNative ? decodeEnvelope(body).payload.length : body.length;
        if (size <= 8_192) return inner.apply(format, body, options);
        const details = { verb: "apply", backend: inner.name, outcome: "none" } as const;
        throw new BackendError("too_large", "the body is too large", details);
      },
      restore: (bytes, options) => {
        if (bytes.length > 8_192) reached();
        return inner.restore(bytes, options);
      },
    })),
  },
  {
    id: "restore-overflows-stack",
    title: "overflows its stack on nested bytes",
    breaks: ["SNAP-023"],
    says: /expected a BackendError "corrupt", got RangeError/,
    make: inMemory((inner, reached) => {
      const descend = (bytes: Uint8Array, at: number): void => {
        if (bytes[at] !== 0x81) return;
        // Call it only once and early, because a stack overflow inside it would change the error.
        if (at === 1_001) reached();
        descend(bytes, at + 1);
      };
      return {
        restore: async (bytes, options) => {
          const restored = inner.restore(bytes, options);
          restored.catch(() => {});
          if (bytes instanceof Uint8Array) descend(bytes, 0);
          return restored;
        },
      };
    }),
  },
  {
    id: "restore-torn-by-crash",
    title: "leaves an empty store after a crash during a restore",
    breaks: ["SNAP-013", "DUR-008"],
    make: durable({
      driver: (disk, reached) => ({
        replaceAll: async (entries) => {
          reached();
          disk.clear();
          for (let turn = 0; turn < 3; turn++) await nextTurn();
          putAll(disk, entries);
        },
      }),
    }),
  },
  {
    id: "restore-in-memory-only",
    title: "does not persist a restore",
    breaks: ["SNAP-014", "SNAP-013", "DUR-008", "DUR-020"],
    make: durable({ driver: (_, reached) => ({ replaceAll: async () => reached() }) }),
  },
];

/** Alters each envelope of a valid snapshot before restoring it. */
function changingEnvelopes(change: (envelope: Envelope) => Uint8Array): Bug {
  return (inner, reached) => ({
    restore: async (bytes, options) => {
      const entries = decodedOrNot(bytes);
      if (entries === undefined) return inner.restore(bytes, options);
      const changed = entries.map(({ ref, envelope }) => {
        const other = change(decodeEnvelope(envelope));
        if (Buffer.compare(envelope, other) !== 0) reached();
        return { ref, envelope: other };
      });
      await inner.restore(encodeSnapshot(changed), options);
    },
  });
}

/** The entries of a valid snapshot; undefined for an invalid one. */
function decodedOrNot(bytes: Uint8Array): readonly SnapshotEntry[] | undefined {
  try {
    const entries = decodeSnapshot(bytes);
    for (const { ref, envelope } of entries) {
      if (referenceKey(decodeEnvelope(envelope).ref) !== referenceKey(ref)) return undefined;
    }
    const keys = new Set(entries.map(({ ref }) => referenceKey(ref)));
    return keys.size === entries.length ? entries : undefined;
  } catch {
    return undefined;
  }
}

function repairsOnCorrupt(repair: (bytes: Uint8Array) => Uint8Array): Bug {
  return (inner, reached) => ({
    restore: async (bytes, options) => {
      try {
        await inner.restore(bytes, options);
      } catch (error) {
        if (!BackendError.is(error, "corrupt")) throw error;
        const repaired = attempt(() => repair(bytes));
        if (repaired === undefined) throw error;
        reached();
        await inner.restore(repaired);
      }
    },
  });
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

function withoutBadEntries(bytes: Uint8Array): Uint8Array {
  const good = new Map<string, SnapshotEntry>();
  for (const entry of decodeSnapshot(bytes)) {
    try {
      const { ref } = decodeEnvelope(entry.envelope);
      if (referenceKey(ref) === referenceKey(entry.ref)) good.set(referenceKey(ref), entry);
    } catch {
      // Left out.
    }
  }
  return encodeSnapshot([...good.values()]);
}

function mergesOnRestore(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    restore: async (bytes, options) => {
      const wanted = decodedOrNot(bytes);
      if (wanted === undefined || options?.signal?.aborted === true)
        return inner.restore(bytes, options);
      const merged = new Map<string, SnapshotEntry>();
      for (const entry of [...decodeSnapshot(await inner.snapshot()), ...wanted])
        merged.set(referenceKey(entry.ref), entry);
      if (merged.size > wanted.length) reached();
      await inner.restore(encodeSnapshot([...merged.values()]), options);
    },
  };
}

function demandsOrder(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    restore: async (bytes, options) => {
      const refs = (decodedOrNot(bytes) ?? []).map(({ ref }) => ref);
      const isSorted = refs.every(
        (ref, index) => index === 0 || compareReferences(refs[index - 1] ?? ref, ref) < 0,
      );
      if (isSorted) return inner.restore(bytes, options);
      reached();
      throw new BackendError("corrupt", "the snapshot is not in order");
    },
  };
}

function namesFirstOffender(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    restore: async (bytes, options) => {
      try {
        await inner.restore(bytes, options);
      } catch (error) {
        const { code, reason, ...details } = BackendError.from(error);
        if (!BackendError.is(error) || !reason.includes(";")) throw error;
        reached();
        throw new BackendError(code, reason.split(";")[0] ?? "", details);
      }
    },
  };
}

function restoresEntryByEntry(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    restore: async (bytes, options) => {
      const entries = decodedOrNot(bytes);
      if (entries === undefined || options?.signal?.aborted === true)
        return inner.restore(bytes, options);
      const wanted = new Map(entries.map((entry) => [referenceKey(entry.ref), entry]));
      reached();
      for (const { envelope } of wanted.values()) await inner.apply("native", envelope);
      for (const { ref } of decodeSnapshot(await inner.snapshot())) {
        if (!wanted.has(referenceKey(ref))) await inner.delete(ref);
        await nextTurn();
      }
    },
  };
}

function trimmed(payload: Uint8Array): Uint8Array {
  return new TextEncoder().encode(new TextDecoder().decode(payload).trim());
}
