/**
 * Several handles append to lists through a network that pauses callers, loses requests and
 * replies, and delivers requests late. The bucket pages its lists and is compacted at random.
 */

import { BackendError, decodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { objectStoreTesting } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { body, ref } from "../backend/support.ts";
import { Random } from "../hostile/random.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

const firstSeed = Number(process.env["SEED"] ?? 1);
const seeds = process.env["SOAK"] === "true" ? 200 : 4;
const names = ["a", "b", "c"];
/** A handle that neither polls nor has a second client learns nothing while its write is paused. */
const handles = [
  { clients: 2, pollMs: 700 },
  { clients: 1, pollMs: Infinity },
  { clients: 1, pollMs: Infinity },
  { clients: 1, pollMs: Infinity },
];
const writesPerClient = 60;

/**
 * Each resource is a list of tokens, and a write appends one. A lost or repeated write shows in it.
 */
class Run {
  readonly bucket = new SimulatedBucket();
  readonly clock = new ManualClock();
  readonly acknowledged = new Map<string, string[]>(names.map((name) => [name, []]));
  /** Tokens whose write failed with the outcome `none`. */
  readonly refused = new Set<string>();
  /** Every list that a read or a watch returned. */
  readonly seen: { readonly name: string; readonly tokens: readonly string[] }[] = [];
  readonly staleReads: string[] = [];
  /** How often a commit was created at a number that a clean-up had freed. */
  reusedNumbers = 0;
  isFaulty = false;
  readonly #random: Random;
  readonly #usedNumbers = new Set<string>();

  constructor(seed: number) {
    this.#random = new Random(seed);
    this.bucket.pageSize = 2 + this.#random.below(4);
    this.bucket.maxObjectBytes = 65_536;
  }

  readonly network: Network = async ({ method, key }, send) => {
    const random = this.#random;
    const deliver = (): ReturnType<typeof send> => {
      const result = send();
      if (method === "create" && result === true && key.endsWith(".commit")) {
        if (this.#usedNumbers.has(key)) this.reusedNumbers++;
        this.#usedNumbers.add(key);
      }
      return result;
    };
    if (!this.isFaulty) return deliver();
    await this.#delay();
    if (random.chance(0.03)) {
      if (random.chance(0.5)) void this.sleep(random.below(3_000)).then(deliver);
      throw new Error("the request was lost");
    }
    const result = deliver();
    await this.#delay();
    if (random.chance(0.03)) throw new Error("the reply was lost");
    return result;
  };

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.setTimeout(resolve, ms));
  }

  async append(store: StoreBackend, token: string): Promise<void> {
    const name = this.#random.pick(names);
    const before = [...(this.acknowledged.get(name) ?? [])];
    let isSent = false;
    try {
      const { tokens, revision } = await read(store, name);
      this.seen.push({ name, tokens });
      this.staleReads.push(...before.filter((one) => !tokens.includes(one)));
      // The padding makes checkpoints span several objects.
      const text = [...tokens, token].join(",").padEnd(15_000);
      isSent = true;
      await store.apply("native", body(name, text), { ifRevision: revision });
      this.acknowledged.get(name)?.push(token);
    } catch (error) {
      if (!BackendError.is(error) || !["conflict", "unavailable", "timeout"].includes(error.code))
        throw error;
      if (!isSent || error.outcome === "none") this.refused.add(token);
      if (error.code !== "conflict") await this.sleep(500);
    }
  }

  /** Records every event until the store is closed. An outage ends a watch, so it opens another. */
  async observe(store: StoreBackend): Promise<void> {
    while (store.diagnostics().state === "open") {
      try {
        for await (const event of await store.watch("Job", undefined, "native")) {
          if (!("resource" in event)) continue;
          this.seen.push({ name: event.resource.ref.name, tokens: tokensOf(event.resource.body) });
        }
      } catch (error) {
        if (!BackendError.is(error)) throw error;
        await this.sleep(500);
      }
    }
  }

  /** Usually a few milliseconds, and sometimes long enough for a clean-up or a timeout. */
  #delay(): Promise<void> {
    const random = this.#random;
    return this.sleep(1 + random.below(random.chance(0.04) ? 5_000 : 5));
  }
}

function tokensOf(envelope: Uint8Array): string[] {
  return new TextDecoder().decode(decodeEnvelope(envelope).payload).trim().split(",");
}

async function read(store: StoreBackend, name: string) {
  const resource = await store.get(ref(name), "native");
  return { tokens: tokensOf(resource.body), revision: resource.revision };
}

async function play(run: Run): Promise<void> {
  const { bucket, clock, network } = run;
  const stores: StoreBackend[] = [];
  const writers: StoreBackend[] = [];
  for (const { clients, pollMs } of handles) {
    const store = await bucket.open(network, { clock, pollMs });
    stores.push(store);
    writers.push(...Array<StoreBackend>(clients).fill(store));
  }
  for (const name of names) await stores[0]?.apply("native", body(name, "start"));
  const observers = stores.map((store) => run.observe(store));
  run.isFaulty = true;
  const clients = writers.map(async (store, client) => {
    for (let index = 0; index < writesPerClient; index++)
      await run.append(store, `${client}.${index}`);
  });
  let isDone = false;
  const done = Promise.all(clients).finally(() => void (isDone = true));
  const { compact } = objectStoreTesting(() => bucket.client());
  for (let step = 0; !isDone; step++) {
    await clock.move(300);
    if (step % 3 === 0) await compact("");
  }
  await done;
  run.isFaulty = false;
  await Promise.all([...stores.map((store) => store.close()), ...observers, clock.move(60_000)]);
}

test.each(Array.from({ length: seeds }, (_, index) => firstSeed + index))(
  "no acknowledged write is lost, and no refused one appears (seed %i)",
  async (seed) => {
    // The pauses between attempts must follow the seed too.
    const jitter = new Random(seed);
    const spy = vi.spyOn(Math, "random").mockImplementation(() => jitter.below(1_000) / 1_000);
    onTestFinished(() => spy.mockRestore());
    const run = new Run(seed);
    await play(run);

    await using store = await run.bucket.open();
    expect(run.staleReads).toEqual([]);
    for (const name of names) {
      const { tokens } = await read(store, name);
      expect(tokens).toEqual(expect.arrayContaining(run.acknowledged.get(name) ?? []));
      expect(tokens.filter((token) => run.refused.has(token))).toEqual([]);
      expect(new Set(tokens).size).toBe(tokens.length);
      for (const seen of run.seen.filter((one) => one.name === name))
        expect(tokens.slice(0, seen.tokens.length)).toEqual(seen.tokens);
    }
    // Otherwise the run has not tested what it is for.
    expect([...run.acknowledged.values()].flat().length).toBeGreaterThan(writesPerClient);
    expect(run.reusedNumbers).toBeGreaterThan(0);
  },
  120_000,
);
