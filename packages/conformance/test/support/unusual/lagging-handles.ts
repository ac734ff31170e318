/** A shared store whose handles see each other's changes after a delay. */

import {
  BackendError,
  createBackend,
  type Driver,
  type Expected,
  type FeedEvent,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";
import type { Subject } from "../../../src/index.ts";

/** The delay until another handle sees a change, in milliseconds. */
const lagMs = 15;

/** It has no hook for external writes, so the suite writes through a second handle. */
export function laggingHandles(): Subject {
  const systems = new Map<string, System>();
  const open: Subject["open"] = async ({ directory }) => {
    const system = systems.get(directory) ?? new System();
    systems.set(directory, system);
    return createBackend(driverOf(system), {
      name: "lagging",
      capabilities: { sharing: "shared" },
    });
  };
  return { name: "lagging", open, reopen: open };
}

class System {
  readonly entries = new Map<string, StoredEntry>();
  readonly log: FeedEvent[] = [];
  readonly #waiting = new Set<() => void>();

  check(ref: ResourceRef, expected: Expected): void {
    const present = this.entries.get(referenceKey(ref))?.revision ?? "absent";
    if (expected !== undefined && expected !== present)
      throw new BackendError("conflict", "something else is there");
  }

  write(change: StoreChange): Written {
    if (change.type === "put") this.entries.set(referenceKey(change.entry.ref), change.entry);
    else if (change.type === "remove") this.entries.delete(referenceKey(change.ref));
    const position = BigInt(this.log.length + 1);
    this.log.push({ type: "changes", position, changes: [change] });
    for (const wake of this.#waiting) wake();
    this.#waiting.clear();
    return { position };
  }

  async change(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    await new Promise<void>((resolve) => {
      this.#waiting.add(resolve);
      signal.addEventListener("abort", () => resolve(), { once: true });
    });
  }
}

function driverOf(system: System): Driver {
  return {
    load: async () => ({
      entries: [...system.entries.values()],
      position: BigInt(system.log.length),
    }),
    put: async ({ ref, envelope }, expected) => {
      system.check(ref, expected);
      const revision = `r${system.log.length + 1}` as Revision;
      return { ...system.write({ type: "put", entry: { ref, envelope, revision } }), revision };
    },
    remove: async (ref, expected) => {
      system.check(ref, expected);
      return system.write({ type: "remove", ref });
    },
    changes: async (from, signal) => follow(system, Number(from), signal),
    close: async () => {},
  };
}

async function* follow(
  system: System,
  from: number,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  for (let next = from; !signal.aborted; next++) {
    while (system.log.length <= next && !signal.aborted) await system.change(signal);
    await new Promise((resolve) => setTimeout(resolve, lagMs));
    const event = system.log[next];
    if (event === undefined || signal.aborted) return;
    yield event;
  }
}
