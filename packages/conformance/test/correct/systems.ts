/** In-process storage systems and their drivers. */

import { setTimeout as sleep } from "node:timers/promises";
import {
  BackendError,
  type Driver,
  type Expected,
  type FeedEvent,
  nextTurn,
  referenceKey,
  type ResourceRef,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";

/** A driver on a Map of its own. */
export function memoryDriver(): Driver {
  let entries = new Map<string, StoredEntry>();
  return {
    load: async () => ({ entries: [...entries.values()] }),
    put: async (entry) => void entries.set(referenceKey(entry.ref), entry),
    remove: async (ref) => void entries.delete(referenceKey(ref)),
    replaceAll: async (all) => {
      entries = new Map(all.map((entry) => [referenceKey(entry.ref), entry]));
    },
    close: async () => {},
  };
}

/** Rejects a second open. It yields first, because the caller may retry in a tight loop. */
export async function refuseSecond(backend: string): Promise<never> {
  await nextTurn();
  throw new BackendError("locked", "the store is open already", { backend, verb: "open" });
}

/** A change that a handle has yet to report. */
export interface Reported {
  readonly change: StoreChange;
  /** Whether this handle made the change. Its caller then waits until readers see it. */
  readonly isOwn: boolean;
}

/** How a handle reports the changes of its system. */
export interface Reporting {
  /** The delay of external changes, in steps of 5 ms. */
  readonly lag: number;
  /** Combines all pending changes into one event. */
  readonly arrange: (reported: readonly Reported[]) => readonly StoreChange[];
}

const atOnce: Reporting = { lag: 0, arrange: (reported) => reported.map(({ change }) => change) };

/** A system that several handles and external clients write to. Its nth change has position n. */
export class SharedSystem {
  readonly #entries = new Map<string, StoredEntry>();
  readonly #log: { readonly change: StoreChange; readonly writer: unknown }[] = [];
  #next = Promise.withResolvers<void>();

  /** @param writer The driver that makes the change, or undefined for an external client. */
  put(entry: StoredEntry, expected?: Expected, writer?: Driver): Written {
    const replaced = this.#meet(entry.ref, expected);
    this.#entries.set(referenceKey(entry.ref), entry);
    return { position: this.#append({ type: "put", entry }, writer), replaced };
  }

  /** Removing a missing entry logs no change. */
  remove(ref: ResourceRef, expected?: Expected, writer?: Driver): Written {
    const replaced = this.#meet(ref, expected);
    if (!replaced) return { position: BigInt(this.#log.length), replaced };
    this.#entries.delete(referenceKey(ref));
    return { position: this.#append({ type: "remove", ref }, writer), replaced };
  }

  /** A handle of the system. */
  driver(closed: () => void, reporting: Reporting = atOnce): Driver {
    const driver: Driver = {
      load: async () => ({
        position: BigInt(this.#log.length),
        entries: [...this.#entries.values()],
      }),
      put: async (entry, expected) => this.put(entry, expected, driver),
      remove: async (ref, expected) => this.remove(ref, expected, driver),
      sync: async () => BigInt(this.#log.length),
      changes: async (from, signal) => this.#follow(from, signal, driver, reporting),
      close: async () => closed(),
    };
    return driver;
  }

  async *#follow(
    from: bigint,
    signal: AbortSignal,
    reader: Driver,
    { lag, arrange }: Reporting,
  ): AsyncGenerator<FeedEvent> {
    const since = (position: bigint): Reported[] =>
      this.#log
        .slice(Number(position))
        .map(({ change, writer }) => ({ change, isOwn: writer === reader }));
    signal.addEventListener("abort", () => this.#wake());
    for (let position = from; !signal.aborted;) {
      if (BigInt(this.#log.length) === position) {
        await this.#next.promise;
        continue;
      }
      for (let waited = 0; waited < lag && !since(position).some(({ isOwn }) => isOwn); waited++)
        await sleep(5);
      const reported = since(position);
      position = BigInt(this.#log.length);
      yield { type: "changes", position, changes: arrange(reported) };
    }
  }

  /** Checks the precondition and returns whether the entry exists. */
  #meet(ref: ResourceRef, expected: Expected): boolean {
    const found = this.#entries.get(referenceKey(ref))?.revision ?? "absent";
    if (expected === undefined || expected === found) return found !== "absent";
    const reason = "the system has another revision of it";
    throw new BackendError("conflict", reason, { outcome: "none" });
  }

  #append(change: StoreChange, writer: unknown): bigint {
    this.#log.push({ change, writer });
    this.#wake();
    return BigInt(this.#log.length);
  }

  /** Wakes the change stream of every handle. */
  #wake(): void {
    this.#next.resolve();
    this.#next = Promise.withResolvers();
  }
}
