/** Mutants whose applies and deletes take a shortcut. */

import {
  type ApplyResult,
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  type ResourceFormat,
  type StoreBackend,
} from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const outsideWriteMutants: readonly Mutant[] = [
  {
    id: "outside-unchanged-by-payload",
    title: "compares only the payload, not the format, to detect unchanged applies",
    breaks: ["CORE-041"],
    mayFail: ["CORE-009"],
    make: inMemory(unchangedByPayload),
  },
  {
    id: "outside-precondition-of-the-same",
    title: "returns unchanged instead of conflict if the bytes are already stored",
    breaks: ["CORE-046", "CORE-045"],
    mayFail: ["CONC-001"],
    make: inMemory(
      onRejection("apply", "conflict", async ({ error, inner, reached, args: [format, body] }) => {
        if (error.ref === undefined) throw error;
        const there = await inner.get(error.ref, format).catch(() => undefined);
        if (there === undefined || !areEqual(there.body, body)) throw error;
        reached();
        return { ref: there.ref, operation: "unchanged" as const, revision: there.revision };
      }),
    ),
  },
  {
    id: "outside-delete-checks-then-acts",
    title: "checks a delete's revision with a read and then deletes unconditionally",
    breaks: ["CONC-004"],
    mayFail: ["CONC-001", "CONC-002"],
    make: inMemory((inner, reached) => ({
      delete: async (ref, options) => {
        if (typeof options?.ifRevision !== "string" || options.ifRevision === "absent")
          return inner.delete(ref, options);
        const { ifRevision, ...rest } = options;
        const target = { ...ref };
        const there = await inner.get(target, "native", rest).catch(() => undefined);
        // A revision that is already stale is rejected correctly.
        if (there?.revision !== ifRevision) return inner.delete(target, options);
        reached();
        return inner.delete(target, rest);
      },
    })),
  },
  {
    id: "outside-delete-ignores-precondition",
    title: "ignores a delete's ifRevision, which it does not declare, instead of rejecting it",
    breaks: ["CORE-015"],
    make: inMemory(
      (inner, reached) => ({
        delete: (ref, options) => {
          if (typeof options?.ifRevision !== "string" || options.ifRevision === "absent")
            return inner.delete(ref, options);
          reached();
          const { ifRevision: _, ...rest } = options;
          return inner.delete(ref, rest);
        },
      }),
      { capabilities: { preconditions: ["create", "replace"] } },
    ),
  },
  {
    id: "outside-manifest-in-message",
    title: "quotes an invalid manifest, even a Secret, in the error message",
    breaks: ["CORE-092"],
    make: inMemory((inner, reached) => ({
      apply: async (format, body, options) => {
        const text =
          body instanceof Uint8Array ? new TextDecoder().decode(body.subarray(0, 512)) : "";
        try {
          return await inner.apply(format, body, options);
        } catch (error) {
          if (!BackendError.is(error, "invalid_manifest")) throw error;
          reached();
          const { backend, verb, ref, field, outcome, retryable } = error;
          const details = { backend, verb, ref, field, outcome, retryable, cause: error };
          throw new BackendError("invalid_manifest", `${error.reason}, in: ${text}`, details);
        }
      },
    })),
  },
];

/** Serialises writes, so that the comparison is the only bug. */
function unchangedByPayload(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const registry = createAdapterRegistry();
  let lane: Promise<unknown> = Promise.resolve();
  const queued = <T>(action: () => Promise<T>): Promise<T> => {
    const result = lane.then(action);
    lane = result.catch(() => {});
    return result;
  };
  const unchanged = async (
    format: ResourceFormat,
    body: Uint8Array,
  ): Promise<ApplyResult | undefined> => {
    if (format === "native") return undefined;
    try {
      const ref = registry.select(format).reference(body);
      const { body: stored, revision } = await inner.get(ref, "native");
      const envelope = decodeEnvelope(stored);
      if (!areEqual(envelope.payload, body)) return undefined;
      if (envelope.format !== format) reached();
      return { ref, operation: "unchanged", revision };
    } catch {
      return undefined;
    }
  };
  return {
    apply: (format, body, options) => {
      const sent = copyOf(body);
      return queued(async () => {
        const isPlain = sent instanceof Uint8Array && options === undefined;
        return (
          (isPlain ? await unchanged(format, sent) : undefined) ??
          inner.apply(format, sent, options)
        );
      });
    },
    delete: (ref, options) => queued(() => inner.delete(ref, options)),
    restore: (snapshot, options) => {
      const given = copyOf(snapshot);
      return queued(() => inner.restore(given, options));
    },
    close: () => queued(() => inner.close()),
  };
}

/** Arguments of other types are passed on, so that the backend rejects them. */
function copyOf(body: Parameters<StoreBackend["apply"]>[1]): Uint8Array {
  return body instanceof Uint8Array ? new Uint8Array(body) : body;
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
