/** Mutants whose bug affects only one format, one option or one result. */

import {
  BackendError,
  type BackendErrorDetails,
  referenceKey,
  type ResourceFormat,
  type WriteOptions,
} from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";
import { changing, opening } from "../subjects/watch-bug.ts";

export const edgeCaseMutants: readonly Mutant[] = [
  {
    id: "watch-resume-forgets-namespace",
    title: "forgets the namespace of a watch that is resumed",
    breaks: ["WATCH-014", "WATCH-017"],
    says: /is outside the watched kind or namespace/,
    make: inMemory(resuming((_, format) => [undefined, format])),
  },
  {
    id: "watch-resume-as-native",
    title: "delivers native bodies on a resumed watch",
    breaks: ["WATCH-014"],
    says: /resumed from the cursor .* format: expected/,
    make: inMemory(resuming((namespace) => [namespace, "native"])),
  },
  {
    id: "conditions-not-for-native",
    title: "ignores ifRevision for native bodies",
    breaks: ["CORE-044", "CORE-045", "CORE-046"],
    says: /\(native, .* expected a rejection/,
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) => {
        if (format !== "native" || typeof options?.ifRevision !== "string")
          return inner.apply(format, body, options);
        reached();
        return inner.apply(format, body, unconditional(options));
      },
    })),
  },
  {
    id: "delete-conditions-not-for-native",
    title: "ignores ifRevision when deleting a resource that was applied as native",
    breaks: ["CORE-082"],
    make: inMemory((inner, reached) => {
      const native = new Set<string>();
      return {
        apply: async (format, ...args) => {
          const result = await inner.apply(format, ...args);
          if (format === "native") native.add(referenceKey(result.ref));
          return result;
        },
        delete: async (ref, options) => {
          const isConditional = typeof options?.ifRevision === "string";
          if (!isConditional || !native.has(referenceKey(ref))) return inner.delete(ref, options);
          reached();
          return inner.delete(ref);
        },
      };
    }),
  },
  {
    id: "condition-empty-is-none",
    title: "treats an empty ifRevision as no precondition",
    breaks: ["CORE-044"],
    says: /apply with an empty ifRevision should reject .*, but it resolved/,
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) => {
        if (options?.ifRevision !== "") return inner.apply(format, body, options);
        reached();
        return inner.apply(format, body, unconditional(options));
      },
    })),
  },
  {
    id: "conflict-without-reference",
    title: "omits the reference from conflict errors",
    breaks: ["CORE-044", "CORE-045", "CORE-082", "CORE-046"],
    says: /the error has no ref/,
    make: inMemory(failing("conflict", { ref: undefined })),
  },
  {
    id: "retry-after-bad-manifest",
    title: "marks invalid_manifest as retryable",
    breaks: ["CORE-091"],
    says: /retryable.*expected false, got true/,
    make: inMemory(failing("invalid_manifest", { retryable: true })),
  },
  {
    id: "retry-after-not-found",
    title: "marks not_found as retryable",
    breaks: ["CORE-091"],
    says: /retryable.*expected false, got true/,
    make: inMemory(failing("not_found", { retryable: true })),
  },
  {
    id: "retry-after-closed",
    title: "marks closed as retryable",
    breaks: ["CORE-004"],
    says: /retryable.*expected false, got true/,
    make: inMemory(failing("closed", { retryable: true })),
  },
  {
    id: "retry-after-too-large",
    title: "marks too_large as retryable",
    breaks: ["CORE-013"],
    says: /retryable.*expected false, got true/,
    make: inMemory(failing("too_large", { retryable: true })),
  },
  {
    id: "unchanged-without-namespace",
    title: "omits the namespace from the result of an unchanged apply",
    breaks: ["CORE-040"],
    says: /namespace of the reference/,
    make: inMemory((inner, reached) => ({
      apply: async (...args) => {
        const { ref, ...result } = await inner.apply(...args);
        if (result.operation !== "unchanged" || ref.namespace === undefined)
          return { ref, ...result };
        reached();
        return { ...result, ref: { kind: ref.kind, name: ref.name } };
      },
    })),
  },
  {
    id: "aborted-delete-goes-on",
    title: "reports an aborted delete as outcome none but completes it",
    breaks: ["CORE-056", "CONC-005"],
    says: /aborted-.*not_found/,
    make: inMemory((inner, reached) => ({
      delete: async (ref, options) => {
        const { signal } = options ?? {};
        if (signal === undefined || signal.aborted) return inner.delete(ref, options);
        await new Promise<void>((resolve, reject) => {
          const giveUp = (): void => {
            reached();
            reject(givenUp());
          };
          signal.addEventListener("abort", giveUp, { once: true });
          inner.delete(ref).then(resolve, reject);
        });
      },
    })),
  },
  {
    id: "errors-cause-quotes-values",
    title: "keeps the whole manifest in the cause of an error",
    breaks: ["CORE-092"],
    says: /the message of cause 1 contains a value/,
    make: inMemory((inner, reached) => ({
      apply: async (format, body, options) => {
        const text = body instanceof Uint8Array ? new TextDecoder().decode(body) : "";
        try {
          return await inner.apply(format, body, options);
        } catch (error) {
          if (!BackendError.is(error, "invalid_manifest")) throw error;
          reached();
          const { reason, backend, verb, ref, field, outcome } = error;
          const details = { backend, verb, ref, field, outcome, cause: new Error(text) };
          throw new BackendError("invalid_manifest", reason, details);
        }
      },
    })),
  },
  {
    id: "watch-rounds-numbers",
    title: "rounds large numbers in JSON watch events",
    breaks: ["WATCH-007"],
    says: /1844674407|90071992/,
    make: inMemory(
      changing((event) => {
        if (!("resource" in event) || event.resource.format !== "json") return event;
        const text = new TextDecoder().decode(event.resource.body);
        const body = new TextEncoder().encode(JSON.stringify(JSON.parse(text)));
        return text.includes("9007199254740993")
          ? { ...event, resource: { ...event.resource, body } }
          : event;
      }),
    ),
  },
  {
    id: "watch-small-default-buffer",
    title: "uses a default bufferLimit of 1,000",
    breaks: ["WATCH-020"],
    says: /waiting-1024.*was reset/,
    make: inMemory(
      opening((inner, [kind, namespace, format, options], reached) => {
        if (options?.bufferLimit === undefined) reached();
        return inner.watch(kind, namespace, format, { bufferLimit: 1_000, ...options });
      }),
    ),
  },
  {
    id: "aborted-delete-comes-later",
    title: "reports an aborted delete as outcome none but performs it later",
    breaks: ["CORE-056"],
    mayFail: ["CONC-005"], // depends on when the late delete lands
    // Which assertion fails depends on timing, so match only the resource's name.
    says: /aborted-/,
    make: inMemory((inner, reached) => ({
      delete: async (ref, options) => {
        const { signal } = options ?? {};
        if (signal === undefined || signal.aborted) return inner.delete(ref, options);
        reached();
        setTimeout(() => void inner.delete(ref).catch(() => {}), 20);
        throw givenUp();
      },
    })),
  },
];

function givenUp(): BackendError {
  return new BackendError("aborted", "given up", { outcome: "none" });
}

function unconditional({ signal }: WriteOptions): WriteOptions {
  return signal === undefined ? {} : { signal };
}

/** Changes the namespace or format of resumed watches. */
function resuming(
  change: (
    namespace: string | undefined,
    format: ResourceFormat,
  ) => readonly [namespace: string | undefined, format: ResourceFormat],
): Bug {
  return opening((inner, [kind, namespace, format, options], reached) => {
    if (options?.since === undefined) return inner.watch(kind, namespace, format, options);
    const [otherNamespace, otherFormat] = change(namespace, format);
    if (otherNamespace !== namespace || otherFormat !== format) reached();
    return inner.watch(kind, otherNamespace, otherFormat, options);
  });
}

/** Overrides fields of every error with this code. */
function failing(code: string, details: BackendErrorDetails): Bug {
  return (inner, reached) => {
    const otherwise = async <T>(call: Promise<T>): Promise<T> => {
      try {
        return await call;
      } catch (error) {
        if (!BackendError.is(error, code)) throw error;
        reached();
        const { reason, backend, verb, ref, field, outcome, retryable } = error;
        const same = { backend, verb, ref, field, outcome, retryable };
        throw new BackendError(code, reason, { ...same, ...details });
      }
    };
    return {
      apply: (...args) => otherwise(inner.apply(...args)),
      get: (...args) => otherwise(inner.get(...args)),
      delete: (...args) => otherwise(inner.delete(...args)),
    };
  };
}
