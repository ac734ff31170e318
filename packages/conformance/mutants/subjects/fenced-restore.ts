/** A shared subject whose restores keep other clients out, as those of a mix do. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { OutsideWriter, Subject } from "@engenho/conformance";
import { BackendError, wrapBackend } from "@engenho/sdk";
import type { Reached } from "../mutant.ts";
import { followedMemory } from "./followed-memory.ts";

/** Long enough for another client's write to arrive. */
const restoreTurns = 20;

interface FenceOptions {
  /** Whether a client that was refused once stays refused after the restore. */
  readonly staysFenced: boolean;
  /** Called at each refusal. */
  readonly reached: Reached;
}

export function fencedRestore({ staysFenced, reached }: FenceOptions): Subject {
  const inner = followedMemory();
  const restoring = new Set<string>();
  const open: Subject["open"] = async (context) => {
    const backend = await inner.open(context);
    return wrapBackend(backend, {
      async restore(bytes, options) {
        restoring.add(context.directory);
        try {
          await backend.restore(bytes, options);
          for (let turn = 0; turn < restoreTurns; turn++) await nextTurn();
        } finally {
          restoring.delete(context.directory);
        }
      },
    });
  };
  const outside: Subject["outside"] = async (context) => {
    const writer = (await inner.outside?.(context)) as OutsideWriter;
    let isRefused = false;
    return {
      ...writer,
      async put(envelope) {
        isRefused = restoring.has(context.directory) || (staysFenced && isRefused);
        if (!isRefused) return await writer.put(envelope);
        reached();
        throw new BackendError("unavailable", "a restore is in progress");
      },
    };
  };
  return { name: "fenced restore", open, reopen: open, outside };
}
