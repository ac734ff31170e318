/**
 * Several handles use a faulty server. Each resource is a list of tokens. A write appends one, so a
 * lost or repeated write shows in it, and a restore starts all lists again with a new first token.
 */

import { BackendError, decodeEnvelope, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { createObjectStoreBackend, objectStoreTesting } from "@engenho/sdk/object-store";
import { body, ref } from "../backend/support.ts";
import { Random } from "../hostile/random.ts";
import { type Client, type Faults, FaultyServer } from "./faulty-server.ts";
import type { RateLimit } from "./limits.ts";

export interface Scenario extends Faults {
  readonly writesPerClient: number;
  /** The share of writes that are restores. */
  readonly restores: number;
  /** Who removes commits: a client without faults, closing handles, or a long log's writers. */
  readonly cleanUp: "compact" | "purge" | "length";
  /** Trouble of each handle that never ends. Clients then go on until enough writes succeed. */
  readonly limit?: "throttled" | "slow";
}

/** A value that was read, watched or acknowledged. */
export interface Version {
  readonly name: string;
  readonly revision: string;
  readonly tokens: readonly string[];
}

export const names: readonly string[] = ["a", "b", "c"];

/** A handle that neither polls nor has a second client learns nothing while its write is paused. */
const handles = [
  { clients: 2, pollMs: 700 },
  { clients: 1, pollMs: Infinity },
  { clients: 1, pollMs: Infinity },
  { clients: 1, pollMs: Infinity },
];

export class Run {
  readonly server: FaultyServer;
  readonly acknowledged: Version[] = [];
  readonly seen: Version[] = [];
  /** Tokens whose write failed with the outcome `none`. */
  readonly refused = new Set<string>();
  /** Acknowledged writes that a later read did not show. */
  readonly missed: Version[] = [];
  readonly errors: BackendError[] = [];
  /** What each handle reads in the end, after each has written once more without faults. */
  readonly finalReads: Version[][] = [];
  readonly #scenario: Scenario;
  readonly #random: Random;
  readonly #rateLimit: RateLimit | undefined;
  readonly #valueBytes: number;
  #tokens = 0;

  constructor(scenario: Scenario, seed: number) {
    this.#scenario = scenario;
    this.#random = new Random(seed);
    this.server = new FaultyServer(this.#random);
    this.server.bucket.pageSize = scenario.cleanUp === "length" ? 100 : 2 + this.#random.below(4);
    if (scenario.limit === "throttled") {
      this.#rateLimit = { rate: this.#random.pick([5, 10]), burst: this.#random.pick([1, 5, 20]) };
      this.server.bucket.pageSize = 100;
    }
    // On the slow link, one value outlasts the time limit of a first attempt.
    this.#valueBytes = scenario.limit === "slow" ? 420_000 : 15_000;
    this.server.bucket.maxObjectBytes = scenario.limit === "slow" ? 1_000_000 : 65_536;
  }

  async play(): Promise<void> {
    const { server } = this;
    await this.#fill();
    let isDone = false;
    const done = this.#work().finally(() => void (isDone = true));
    done.catch(() => {});
    const { compact } = objectStoreTesting(() => server.connectDirectly());
    while (!isDone) {
      await server.clock.move(900);
      if (server.clock.now() > 6 * 3_600_000) throw new Error("the writes do not finish");
      if (this.#scenario.cleanUp === "compact" && server.faults) await compact("");
    }
    await done;
  }

  async #fill(): Promise<void> {
    await using store = await this.server.bucket.open();
    // Writers first remove commits soon after position 512.
    const commits = this.#scenario.cleanUp === "length" ? 480 : 0;
    for (let index = 0; index < commits; index++)
      await store.apply("native", body("a", `${index}`));
    for (const name of names) await store.apply("native", this.#valueOf(name, ["start"]));
  }

  async #work(): Promise<void> {
    const { server } = this;
    server.faults = this.#scenario;
    const lastHandles = await Promise.all(handles.map((handle) => this.#runProcess(handle)));
    server.faults = undefined;
    await server.sleep(15_000);
    const stores = lastHandles.filter(({ client }) => !client.isDead).map(({ store }) => store);
    // The call that first notices a rollback fails.
    for (const store of stores) await this.#append(store);
    await server.sleep(60_000);
    // A read times out while its handle is catching up.
    if (this.#scenario.limit !== undefined)
      for (const store of stores) await this.#readUntilCaughtUp(store);
    stores.push(await server.bucket.open(undefined, { clock: server.clock }));
    for (const [index, store] of stores.entries())
      await store.apply("native", body("last", `${index}`));
    for (const store of stores)
      this.finalReads.push(await Promise.all(names.map((name) => read(store, name))));
    for (const { store } of lastHandles) stores.push(store);
    await Promise.allSettled(stores.map((store) => store.close()));
  }

  /** Opens a new handle whenever the last one has died or purged. The last one stays open. */
  async #runProcess({ clients, pollMs }: (typeof handles)[number]) {
    const { writesPerClient, restores, cleanUp, limit } = this.#scenario;
    const options = { name: "test", clock: this.server.clock, pollMs, purge: cleanUp === "purge" };
    for (let left = clients * writesPerClient; ;) {
      const client = this.server.connect(this.#rateLimit);
      const objects = limit === "slow" ? this.server.slowDown(client) : client;
      const store = await createObjectStoreBackend(objects, options).catch(async (error) => {
        if (error.code === "corrupt") throw error;
        await this.#note(error);
        return undefined;
      });
      if (store === undefined) continue;
      void this.#observe(store);
      const until = options.purge ? Math.max(0, left - 1 - this.#random.below(15)) : 0;
      const write = async () => {
        while (left > until && !client.isDead) {
          left--;
          const isRestore = clients === 1 && this.#random.chance(restores);
          const isWritten = await (isRestore ? this.#restore(store, client) : this.#append(store));
          if (limit !== undefined && !isWritten) left++;
        }
      };
      await Promise.all(Array.from({ length: clients }, write));
      if (left === 0) return { store, client };
      await store.close().catch((error) => this.#note(error));
    }
  }

  async #append(store: StoreBackend): Promise<boolean> {
    const name = this.#random.pick(names);
    const token = `w${this.#tokens++}`;
    const before = this.acknowledged.filter((one) => one.name === name);
    try {
      const found = await read(store, name);
      this.seen.push(found);
      this.missed.push(...before.filter((one) => positionOf(one) > positionOf(found)));
      const tokens = [...found.tokens, token];
      const options = { ifRevision: found.revision };
      const { revision } = await store.apply("native", this.#valueOf(name, tokens), options);
      this.acknowledged.push({ name, revision, tokens });
      return true;
    } catch (error) {
      await this.#note(error, token);
      return false;
    }
  }

  async #restore(store: StoreBackend, client: Client): Promise<boolean> {
    const tokens = [`r${this.#tokens++}`];
    const entries = names.map((name) => ({
      ref: ref(name),
      envelope: this.#valueOf(name, tokens),
    }));
    try {
      await store.restore(encodeSnapshot(entries));
      for (const name of names)
        this.acknowledged.push({ name, revision: client.lastRestore ?? "", tokens });
      return true;
    } catch (error) {
      await this.#note(error, tokens[0]);
      return false;
    }
  }

  async #readUntilCaughtUp(store: StoreBackend): Promise<void> {
    while ((await read(store, "a").catch((error) => this.#note(error))) === undefined);
  }

  /** Records every event until the store is closed. An outage ends a watch, so it opens another. */
  async #observe(store: StoreBackend): Promise<void> {
    while (store.diagnostics().state === "open") {
      try {
        for await (const event of await store.watch("Job", undefined, "native")) {
          if (!("resource" in event)) continue;
          const {
            ref: { name },
            revision,
            body: envelope,
          } = event.resource;
          this.seen.push({ name, revision, tokens: tokensOf(envelope) });
        }
      } catch (error) {
        if (!BackendError.is(error, "closed")) await this.#note(error);
      }
    }
  }

  /** The padding makes checkpoints and restores span several objects. */
  #valueOf(name: string, tokens: readonly string[]): Uint8Array {
    return body(name, tokens.join(",").padEnd(this.#valueBytes));
  }

  async #note(error: unknown, token?: string): Promise<void> {
    if (!BackendError.is(error)) throw error;
    this.errors.push(error);
    if (token !== undefined && error.outcome === "none") this.refused.add(token);
    if (error.code !== "conflict") await this.server.sleep(500);
  }
}

export function positionOf({ revision }: Version): number {
  return Number.parseInt(revision);
}

function tokensOf(envelope: Uint8Array): string[] {
  const { payload } = decodeEnvelope(envelope);
  const padding = payload.indexOf(" ".charCodeAt(0));
  return new TextDecoder().decode(payload.subarray(0, padding)).split(",");
}

async function read(store: StoreBackend, name: string) {
  const { revision, body: envelope } = await store.get(ref(name), "native");
  return { name, revision, tokens: tokensOf(envelope) };
}
