/** A bucket on a simulated clock, for short histories in which one request meets one event. */

import { BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { type ObjectStoreOptions, objectStoreTesting } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { assert, onTestFinished } from "vitest";
import { body, ref, settle } from "../backend/support.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

interface Step {
  readonly pattern: RegExp;
  readonly answer: (send: () => unknown) => unknown;
}

export class History {
  readonly bucket = new SimulatedBucket();
  readonly clock = new ManualClock();
  /** The requests of the handles under test, such as `get 2.commit`, without leading zeros. */
  readonly sent: string[] = [];
  readonly #steps: Step[] = [];

  constructor() {
    this.bucket.maxObjectBytes = 65_536;
    // Otherwise the history has not happened as the test describes it.
    onTestFinished(() => assert.isUndefined(this.#steps[0]?.pattern));
  }

  /** Opens a handle under test. Its timers are simulated, so it need not be closed. */
  open(options: Partial<ObjectStoreOptions> = {}): Promise<StoreBackend> {
    const network: Network = async ({ method, key }, send) => {
      const request = `${method} ${key.replace(/^0+(?=\d)/, "")}`.trim();
      this.sent.push(request);
      const step = this.#steps[0]?.pattern.test(request) ? this.#steps.shift() : undefined;
      return step === undefined ? send() : (step.answer(send) as never);
    };
    return this.bucket.open(network, { clock: this.clock, ...options });
  }

  /** Once all earlier steps have begun, `answer` handles the next request that matches. */
  at(pattern: RegExp, answer: Step["answer"]): void {
    this.#steps.push({ pattern, answer });
  }

  /** The event happens while the request is on its way. */
  before(pattern: RegExp, event: () => unknown): void {
    this.at(pattern, async (send) => {
      await event();
      return send();
    });
  }

  /** The event happens while the reply is on its way. */
  after(pattern: RegExp, event: () => unknown): void {
    this.at(pattern, async (send) => {
      const result = send();
      await event();
      return result;
    });
  }

  /** The request is lost, and fails after the event. */
  fail(pattern: RegExp, event?: () => unknown): void {
    this.at(pattern, async () => {
      await event?.();
      throw new Error("the connection was reset");
    });
  }

  /** The request fails in a way that ends its call at once. */
  giveUp(pattern: RegExp): void {
    this.at(pattern, () => {
      throw new BackendError("unavailable", "down", { retryable: false, outcome: "unknown" });
    });
  }

  /** Returns a function that puts the bucket back, and then lets another handle write. */
  backUp(): (...names: string[]) => Promise<void> {
    const backup = new Map(this.bucket.objects);
    return async (...names) => {
      this.bucket.objects = new Map(backup);
      if (names.length > 0) await this.write(...names);
    };
  }

  /** Another handle makes one commit for each name. */
  async write(...names: string[]): Promise<void> {
    await using store = await this.bucket.open();
    for (const name of names) await store.apply("native", body(name));
  }

  /** Another handle replaces all commits with a checkpoint. */
  async compact(): Promise<void> {
    await objectStoreTesting(() => this.bucket.client()).compact("");
  }

  /** What a new handle reads. */
  async storedNames(): Promise<string[]> {
    await using store = await this.bucket.open();
    return await namesIn(store);
  }
}

/** Its restore needs two parts. */
export const largeSnapshot: Uint8Array = encodeSnapshot(
  ["x", "y"].map((name) => ({ ref: ref(name), envelope: body(name, "x".repeat(20_000)) })),
);

export async function namesIn(store: StoreBackend): Promise<string[]> {
  return (await store.list("Job", undefined, "native")).items.map((item) => item.ref.name);
}

/** Rewrites the resource `busy`. A small store gets a checkpoint at every 32nd commit. */
export async function commit(store: StoreBackend, count: number): Promise<void> {
  for (let index = 0; index < count; index++) await store.apply("native", body("busy", `${index}`));
  await settle();
}

/** Moves the clock until the work has ended, and fails if that takes a simulated hour. */
export async function finish<T>(clock: ManualClock, work: Promise<T>): Promise<T> {
  const deadline = clock.now() + 3_600_000;
  let isDone = false;
  void Promise.allSettled([work]).then(() => (isDone = true));
  while (!isDone) {
    if (clock.now() > deadline) throw new Error("the work does not end");
    await clock.move(500);
  }
  return await work;
}
