/** Times the calls of one open store, and checks their results while the clock is stopped. */

import { BackendError, type Resource, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import { callAll, type Spread, spreadOf, timeRun } from "@engenho/sdk/internal";
import { mostRounds, type Repeat } from "./rounds.ts";
import type { Workload } from "./workload.ts";

/** Called between calls. It may throw to end the measurement. */
export type Tick = (done?: number) => void;

/** A round of single calls ends after this long, so that a slow store does not take hours. */
const roundMs = 100;

/** Manifests are made before the clock starts, this many at a time. */
const createsPerRound = 1_000;

const manyWriters = 64;
const callsPerWriter = 4;
const singleCalls = 200;

/** The most writes that the measurements of one store make, besides filling it. */
export const mostUpdates: number = mostRounds * (manyWriters * callsPerWriter + 2 * singleCalls);

export class StoreMeter {
  readonly #store: StoreBackend;
  readonly #workload: Workload;
  readonly #tick: Tick;
  readonly #repeat: Repeat;

  constructor(store: StoreBackend, workload: Workload, tick: Tick, repeat: Repeat) {
    this.#store = store;
    this.#workload = workload;
    this.#tick = tick;
    this.#repeat = repeat;
  }

  /** Fills the store. Returns the creates per second. */
  async fill(): Promise<Spread> {
    const { size } = this.#workload;
    let done = 0;
    let seconds = 0;
    while (done < size) {
      const manifests = this.#workload.pick(Math.min(createsPerRound, size - done));
      seconds += await this.#applyAll(manifests, manyWriters, () => this.#tick(++done));
    }
    // The rounds are not alike, because each has a larger store.
    return spreadOf([size / seconds]);
  }

  /** Updates per second. */
  async updateConcurrently(): Promise<Spread> {
    return await this.#repeat(async () => {
      const indexes = this.#workload.pick(manyWriters * callsPerWriter);
      return indexes.length / (await this.#applyAll(indexes, manyWriters, () => this.#tick()));
    });
  }

  /** Updates per second. */
  async updateAlone(): Promise<Spread> {
    return await this.#singleCalls((index) => {
      const { format, body } = this.#workload.next(index);
      return () => this.#store.apply(format, body);
    });
  }

  /** Gets per second. */
  async get(): Promise<Spread> {
    const { fixtures } = this.#workload;
    const found: [number, Resource][] = [];
    const rate = await this.#singleCalls((index) => {
      const ref = this.#workload.refOf(index);
      return async () => found.push([index, await this.#store.get(ref, fixtures.format)]);
    });
    this.#workload.check([...new Map(found)], "in gets");
    return rate;
  }

  /** Lists per second. Each starts somewhere else, as the pages of a long list do. */
  async listPage(): Promise<Spread> {
    const { kind, format } = this.#workload.fixtures;
    return await this.#singleCalls((index) => {
      const options = { limit: 1, after: this.#workload.refOf(index) };
      return async () => {
        const { items } = await this.#store.list(kind, "default", format, options);
        if (items.length > 1) throw new Error(`a list with limit 1 has ${items.length} items`);
      };
    });
  }

  /** Seconds. */
  async listAll(): Promise<Spread> {
    return await this.#repeat(() => timeRun(() => this.#list()));
  }

  /** Seconds from the start of an apply to its event. */
  async watchDelay(): Promise<Spread> {
    const { kind, format } = this.#workload.fixtures;
    await using watch = await this.#store.watch(kind, "default", format);
    const events = watch[Symbol.asyncIterator]();
    const awaitEvent = async (matches: (event: WatchEvent) => boolean): Promise<number> => {
      for (;;) {
        const next = await events.next();
        const arrival = performance.now();
        if (next.done === true) throw new Error("the watch ended before its event");
        if (matches(next.value)) return arrival;
      }
    };
    await awaitEvent(({ type }) => type === "bookmark");
    const delayOf = async (index: number): Promise<number> => {
      const { ref, body } = this.#workload.next(index);
      const isItsEvent = (event: WatchEvent): boolean =>
        "resource" in event &&
        event.resource.ref.name === ref.name &&
        this.#workload.isCurrent(index, event.resource);
      const start = performance.now();
      const [arrival] = await Promise.all([
        awaitEvent(isItsEvent),
        this.#store.apply(format, body),
      ]);
      return (arrival - start) / 1000;
    };
    return await this.#repeat(async () => spreadOf(await this.#round(delayOf)).median);
  }

  /** Throws unless the store holds the last write of every resource. */
  async verify(when: string): Promise<void> {
    const { size, fixtures } = this.#workload;
    if (this.#store.capabilities.verbs.includes("list"))
      return this.#workload.checkAll(await this.#list(), when);
    const found: [number, Resource | undefined][] = [];
    await callAll(this.#workload.pick(size), manyWriters, async (index) => {
      try {
        found.push([index, await this.#store.get(this.#workload.refOf(index), fixtures.format)]);
      } catch (error) {
        if (!BackendError.is(error, "not_found")) throw error;
        found.push([index, undefined]);
      }
      this.#tick(found.length);
    });
    this.#workload.check(found, when);
  }

  async #list(): Promise<readonly Resource[]> {
    const { kind, format } = this.#workload.fixtures;
    return (await this.#store.list(kind, "default", format)).items;
  }

  /** Returns the seconds. After an error, it waits for the other writers, so that none is left. */
  async #applyAll(indexes: readonly number[], writers: number, onDone: Tick): Promise<number> {
    const manifests = indexes.map((index) => this.#workload.next(index));
    const errors: unknown[] = [];
    const seconds = await timeRun(() =>
      callAll(manifests, writers, async ({ format, body }) => {
        if (errors.length > 0) return;
        try {
          await this.#store.apply(format, body);
          onDone();
        } catch (error) {
          errors.push(error);
        }
      }),
    );
    if (errors.length > 0) throw errors[0];
    return seconds;
  }

  /** Calls per second. Only the function that `prepare` returns is timed. */
  async #singleCalls(prepare: (index: number) => () => Promise<unknown>): Promise<Spread> {
    return await this.#repeat(async () => {
      const times = await this.#round(async (index) => {
        const call = prepare(index);
        const start = performance.now();
        await call();
        return performance.now() - start;
      });
      return (1000 * times.length) / times.reduce((sum, each) => sum + each, 0);
    });
  }

  /** Takes one sample after another, until the round has enough or its time is up. */
  async #round(sample: (index: number) => Promise<number>): Promise<number[]> {
    const end = performance.now() + roundMs;
    const samples: number[] = [];
    for (const index of this.#workload.pick(singleCalls)) {
      samples.push(await sample(index));
      this.#tick();
      if (performance.now() > end) break;
    }
    return samples;
  }
}
