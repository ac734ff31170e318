/** Mutants that ignore or mishandle `ifRevision` and abort signals. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { type ApplyResult, BackendError, type StoreBackend } from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const preconditionMutants: readonly Mutant[] = [
  {
    id: "apply-forgets-options",
    title: "ignores the options of apply",
    breaks: [
      "CORE-044",
      "CORE-045",
      "CORE-046",
      "CORE-053",
      "CORE-054",
      "CORE-055",
      "CORE-091",
      "CONC-001",
      "CONC-004",
      "WATCH-006",
      "SNAP-011",
    ],
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) => {
        const isWrong = options?.signal !== undefined && !(options.signal instanceof AbortSignal);
        if (isWrong || typeof options?.ifRevision === "number")
          return inner.apply(format, body, options);
        if (options?.ifRevision !== undefined || options?.signal !== undefined) reached();
        return inner.apply(format, body);
      },
    })),
  },
  {
    id: "apply-stale-accepted",
    title: "accepts a stale ifRevision",
    breaks: [
      "CORE-044",
      "CORE-046",
      "CORE-054",
      "CORE-091",
      "CONC-001",
      "CONC-004",
      "WATCH-006",
      "SNAP-011",
    ],
    make: inMemory(
      onRejection(
        "apply",
        "conflict",
        async ({ error, inner, reached, args: [format, body, options] }) => {
          if (options?.ifRevision === "absent") throw error;
          reached();
          return inner.apply(format, body);
        },
      ),
    ),
  },
  {
    id: "apply-announces-conflicts",
    title: "performs a write even when it rejects it with conflict",
    breaks: ["WATCH-006", "CORE-044", "CORE-045", "CORE-054", "CONC-001", "CONC-004"],
    make: inMemory((inner, reached) => ({
      apply: async (format, body, options) => {
        const kept = body instanceof Uint8Array ? new Uint8Array(body) : body;
        try {
          return await inner.apply(format, kept, options);
        } catch (error) {
          if (BackendError.is(error, "conflict")) {
            reached();
            await inner.apply(format, kept);
          }
          throw error;
        }
      },
    })),
  },
  {
    id: "create-replaces",
    title: "replaces an existing resource in a create-only apply",
    breaks: ["CORE-045", "CORE-053", "CONC-001", "WATCH-006"],
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) => {
        if (options?.ifRevision !== "absent") return inner.apply(format, body, options);
        const { ifRevision: _, ...others } = options;
        reached();
        return inner.apply(format, body, others);
      },
    })),
  },
  {
    id: "apply-compares-bytes-first",
    title: "compares the bytes before it checks ifRevision",
    breaks: ["CORE-046", "CORE-045", "CONC-001"],
    mayFail: ["CORE-054"],
    make: inMemory(
      onRejection("apply", "conflict", async ({ error, inner, reached, args: [format, body] }) => {
        const same = await present(inner, format, body);
        if (same === undefined) throw error;
        reached();
        return same;
      }),
    ),
  },
  {
    id: "apply-check-then-write",
    title: "checks the revision and then writes in a separate step",
    breaks: ["CORE-053", "CORE-054", "CORE-045", "CONC-004"],
    make: inMemory(checksThenWrites),
  },
  {
    id: "create-retries-refusals",
    title: "retries a conflicting write without its precondition",
    breaks: [
      "CORE-053",
      "CORE-044",
      "CORE-045",
      "CORE-046",
      "CORE-054",
      "CORE-091",
      "CONC-001",
      "CONC-004",
      "WATCH-006",
      "SNAP-011",
    ],
    make: inMemory(
      onRejection("apply", "conflict", async ({ inner, reached, args: [format, body] }) => {
        reached();
        return inner.apply(format, body);
      }),
    ),
  },
  {
    id: "delete-forgets-options",
    title: "ignores the options of delete",
    breaks: ["CORE-082", "CORE-055", "CONC-001", "CONC-004", "WATCH-006"],
    make: inMemory((inner, reached) => ({
      delete: (ref, options) => {
        if (options?.ifRevision === ("absent" as string)) return inner.delete(ref, options);
        if (options !== undefined) reached();
        return inner.delete(ref);
      },
    })),
  },
  {
    id: "snapshot-ignores-abort",
    title: "takes a snapshot whether or not the signal is aborted",
    breaks: ["CORE-055"],
    make: inMemory((inner, reached) => ({
      snapshot: (options) => {
        if (options?.signal?.aborted === true) reached();
        return inner.snapshot();
      },
    })),
  },
  {
    id: "abort-leaves-half",
    title: "leaves a partly written body when an apply is aborted",
    breaks: ["CORE-056"],
    says: /after an aborted write .* never written/,
    make: inMemory((inner, reached) => ({
      apply: async (format, body, options) => {
        if (!(options?.signal instanceof AbortSignal) || options.signal.aborted)
          return inner.apply(format, body, options);
        const text = Buffer.from(body).toString("latin1");
        const { signal: _, ...others } = options;
        const result = await inner.apply(format, body, others);
        if (!options.signal.aborted) return result;
        reached();
        await inner.apply(format, Buffer.from(text.replace("1000", "9999"), "latin1"));
        throw new BackendError("aborted", "given up", { outcome: "unknown" });
      },
    })),
  },
  {
    id: "abort-writes-later",
    title: "reports an aborted apply as outcome none but performs it later",
    breaks: ["CORE-056"],
    mayFail: ["CONC-005"],
    make: inMemory((inner, reached) => ({
      apply: async (format, body, options) => {
        if (!(options?.signal instanceof AbortSignal) || options.signal.aborted)
          return inner.apply(format, body, options);
        const kept = new Uint8Array(body);
        reached();
        setTimeout(() => void inner.apply(format, kept).catch(() => {}), 20);
        throw new BackendError("aborted", "given up", { outcome: "none" });
      },
    })),
  },
];

/** The `unchanged` result for these bytes, if they are stored. */
async function present(
  inner: StoreBackend,
  format: string,
  body: Uint8Array,
): Promise<ApplyResult | undefined> {
  const { items } = await inner.list("ConfigMap", undefined, format);
  const found = items.find((item) => Buffer.compare(item.body, body) === 0);
  return found && { ref: found.ref, operation: "unchanged", revision: found.revision };
}

function checksThenWrites(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    apply: async (format, body, options) => {
      const { ifRevision } = options ?? {};
      if (ifRevision === undefined || options?.signal !== undefined || format === "x-unknown")
        return inner.apply(format, body, options);
      const kept = new Uint8Array(body);
      const { items } = await inner.list("ConfigMap", undefined, format);
      // The part of a manifest that has its name and namespace.
      const head = (bytes: Uint8Array): string =>
        new TextDecoder().decode(bytes).split("data:")[0] ?? "";
      const found = items.find((item) => head(item.body) === head(kept));
      if (ifRevision !== (found?.revision ?? "absent")) return inner.apply(format, kept, options);
      await nextTurn();
      reached();
      return inner.apply(format, kept);
    },
  };
}
