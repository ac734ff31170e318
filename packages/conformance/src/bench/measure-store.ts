/** Takes one scratch store through every measurement that its backend supports. */

import type { StoreBackend } from "@engenho/sdk";
import { settledMemory, spreadOf, timeRun } from "@engenho/sdk/internal";
import { restores, snapshots } from "../checks/fixtures/snapshot-capabilities.ts";
import type { StoreContext, Subject } from "../subject/subject.ts";
import { type Figures, measures } from "./measures.ts";
import type { Progress, StorePair } from "./messages.ts";
import { type Repeat, repeatWithin } from "./rounds.ts";
import { StoreMeter } from "./store-meter.ts";
import { Workload } from "./workload.ts";

interface Options {
  readonly subject: Subject;
  readonly stores: StorePair;
  readonly measuresMemory: boolean;
  /** The time after which a measure is not repeated. */
  readonly budgetMs: number;
  /** It may throw to end the measurement. */
  readonly onProgress: (progress: Progress) => void;
}

/** Rejects if a call fails or a write is lost. It closes the stores, but does not remove them. */
export async function measureStore(options: Options): Promise<Figures> {
  const measurement = new Measurement(options);
  try {
    return await measurement.run();
  } catch (error) {
    // The first error is the one to report.
    await measurement.close().catch(() => {});
    throw error;
  }
}

class Measurement {
  readonly #options: Options;
  readonly #figures: Figures = {};
  readonly #repeat: Repeat;
  #step = "";
  #handle: StoreBackend | undefined;

  constructor(options: Options) {
    this.#options = options;
    this.#repeat = repeatWithin(options.budgetMs, this.#tick);
  }

  async run(): Promise<Figures> {
    const { subject, stores, measuresMemory } = this.#options;
    this.#begin("creating the store");
    const before = measuresMemory ? await settledMemory() : undefined;
    const store = (this.#handle = await subject.open(contextOf(stores.original)));
    const { capabilities } = store;
    const workload = new Workload(capabilities, subject, stores.resources);
    const meter = this.#meter(workload);

    this.#begin(measures.create64.label);
    this.#figures.create64 = await meter.fill();
    if (before !== undefined) {
      const after = await settledMemory();
      this.#figures.heap = spreadOf([Math.max(0, after.heap - before.heap)]);
      this.#figures.resident = spreadOf([Math.max(0, after.resident - before.resident)]);
    }
    await this.#verify(workload, "after the creates");
    await this.#measureCalls(store, meter);
    await this.#verify(workload, "after the updates");

    const snapshot = snapshots(capabilities) ? await this.#measureSnapshot(store) : undefined;
    const reopen = capabilities.durability === "none" ? undefined : subject.reopen?.bind(subject);
    if (reopen !== undefined) {
      await this.#measureOpen(reopen);
      await this.#verify(workload, "after a reopen");
    }
    await this.close();
    if (snapshot !== undefined && restores(capabilities)) {
      this.#begin(measures.restore.label);
      const copy = (this.#handle = await subject.open(contextOf(stores.copy)));
      this.#figures.restore = spreadOf([await timeRun(() => copy.restore(snapshot))]);
      if (reopen !== undefined) {
        // A handle may answer from its cache.
        await this.close();
        this.#handle = await reopen(contextOf(stores.copy));
      }
      await this.#verify(workload, "after a restore of its snapshot");
      await this.close();
    }
    return this.#figures;
  }

  async close(): Promise<void> {
    const handle = this.#handle;
    this.#handle = undefined;
    await handle?.close();
  }

  async #measureCalls({ capabilities }: StoreBackend, meter: StoreMeter): Promise<void> {
    const { verbs, selection = false } = capabilities;
    const steps = [
      { name: "update1", applies: true, measure: () => meter.updateAlone() },
      { name: "update64", applies: true, measure: () => meter.updateConcurrently() },
      { name: "get", applies: verbs.includes("get"), measure: () => meter.get() },
      { name: "listPage", applies: selection, measure: () => meter.listPage() },
      { name: "listAll", applies: verbs.includes("list"), measure: () => meter.listAll() },
      { name: "watchDelay", applies: verbs.includes("watch"), measure: () => meter.watchDelay() },
    ] as const;
    for (const { name, measure } of steps.filter(({ applies }) => applies)) {
      this.#begin(measures[name].label);
      this.#figures[name] = await measure();
    }
  }

  async #measureSnapshot(store: StoreBackend): Promise<Uint8Array | undefined> {
    this.#begin(measures.snapshot.label);
    let snapshot: Uint8Array | undefined;
    const round = (): Promise<number> => timeRun(async () => (snapshot = await store.snapshot()));
    this.#figures.snapshot = await this.#repeat(round);
    return snapshot;
  }

  async #measureOpen(reopen: Subject["open"]): Promise<void> {
    this.#begin(measures.open.label);
    const context = contextOf(this.#options.stores.original);
    const round = async (): Promise<number> => {
      await this.close();
      return await timeRun(async () => (this.#handle = await reopen(context)));
    };
    this.#figures.open = await this.#repeat(round);
  }

  async #verify(workload: Workload, when: string): Promise<void> {
    this.#begin("checking the store");
    await this.#meter(workload).verify(when);
  }

  #meter(workload: Workload): StoreMeter {
    if (this.#handle === undefined) throw new TypeError("no store is open");
    return new StoreMeter(this.#handle, workload, this.#tick, this.#repeat);
  }

  #begin(step: string): void {
    this.#step = step;
    this.#tick();
  }

  readonly #tick = (done?: number): void => {
    this.#options.onProgress({ step: this.#step, ...(done !== undefined && { done }) });
  };
}

function contextOf(directory: string): StoreContext {
  return { directory, seed: 1, step: () => {} };
}
