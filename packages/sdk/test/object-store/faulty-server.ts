/**
 * A server behind a network that pauses callers, loses requests and replies, and delivers requests
 * late. It can fail over to a replica that lacks its last changes, which breaks every connection.
 */

import { BackendError } from "@engenho/sdk";
import type { ObjectStore } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { revisionOf } from "../../src/object-store/replica/log-state.ts";
import { decodeObject } from "../../src/object-store/layout/object-codec.ts";
import type { Random } from "../hostile/random.ts";
import { type RateLimit, rateLimiter, SlowLink } from "./limits.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

export interface Faults {
  /** The share of calls that lose their request or their reply. */
  readonly loss: number;
  readonly failovers: number;
  /** The number of changes after which the first failover comes at the latest, up to 40. */
  readonly firstFailoverBy?: number;
  /** The share of creates and removes after which the caller's process dies. */
  readonly deaths: number;
}

export interface Client extends ObjectStore {
  isDead: boolean;
  /** The number of failovers before its connection. */
  connectedTo: number;
  /** The revision of the last commit in parts that it has sent. */
  lastRestore?: string;
}

export class FaultyServer {
  readonly bucket = new SimulatedBucket();
  readonly clock = new ManualClock();
  /** The revisions of the commits that a failover has lost. */
  readonly lost = new Set<string>();
  failovers = 0;
  /** How often a commit was created at a number that had been freed. */
  reusedNumbers = 0;
  faults: Faults | undefined;
  readonly #random: Random;
  readonly #usedNumbers = new Set<string>();
  /** The states that a replica may have, oldest first. */
  #past: Map<string, Uint8Array>[] = [];
  #downUntil = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.setTimeout(resolve, ms));
  }

  /** @param limit It lasts after the other faults have ended. */
  connect(limit?: RateLimit): Client {
    const count = limit && rateLimiter(this.clock, limit);
    const random = this.#random;
    const network: Network = async ({ method, key }, send) => {
      if (client.isDead) throw killed();
      const isChange = method === "create" || method === "remove";
      const deliver = isChange ? () => this.#change(key, send) : send;
      const { loss = 0, deaths = 0 } = this.faults ?? {};
      const server = client.connectedTo;
      const isUp = () => server === this.failovers && this.clock.now() >= this.#downUntil;
      const travel = async () => {
        // Usually a few milliseconds, and sometimes long enough for a clean-up or a timeout.
        if (this.faults)
          await this.sleep(1 + random.below(loss > 0 && random.chance(0.04) ? 5_000 : 5));
        if (client.isDead) throw killed();
        if (!isUp()) throw new Error("the connection was reset");
      };
      await travel();
      count?.();
      if (random.chance(loss / 2)) {
        if (random.chance(0.5))
          void this.sleep(random.below(3_000)).then(() => isUp() && deliver());
        throw new Error("the request was lost");
      }
      const result = deliver();
      if (isChange && random.chance(deaths)) client.isDead = true;
      await travel();
      if (random.chance(loss / 2)) throw new Error("the reply was lost");
      return result;
    };
    const objects = this.bucket.client(network);
    const reconnecting = <T>(call: Promise<T>, signal: AbortSignal): Promise<T> =>
      call.catch((error) => {
        // The caller of an aborted call would not see its failure.
        if (!signal.aborted) client.connectedTo = this.failovers;
        throw error;
      });
    const client: Client = {
      isDead: false,
      connectedTo: this.failovers,
      maxObjectBytes: objects.maxObjectBytes,
      list: (after, signal) => reconnecting(objects.list(after, signal), signal),
      get: (key, signal) => reconnecting(objects.get(key, signal), signal),
      remove: (keys, signal) => reconnecting(objects.remove(keys, signal), signal),
      create(key, bytes, signal) {
        if (key.endsWith(".commit") && decodeObject(key, bytes).parts > 0)
          client.lastRestore = revisionIn(key, bytes);
        return reconnecting(objects.create(key, bytes, signal), signal);
      },
    };
    return client;
  }

  /** Puts a client behind a slow link. An upload cannot go on to another server. */
  slowDown(client: Client): ObjectStore {
    return new SlowLink(this.clock).to(client, () => {
      const server = client.connectedTo;
      return () => {
        if (server === this.failovers) return;
        client.connectedTo = this.failovers;
        throw new Error("the connection was reset");
      };
    });
  }

  /** A client without faults, whose changes a failover can lose too. */
  connectDirectly(): ObjectStore {
    return this.bucket.client(async ({ method, key }, send) =>
      method === "create" || method === "remove" ? this.#change(key, send) : send(),
    );
  }

  #change<T>(key: string, send: () => T): T {
    if (this.#mayFailOver) {
      this.#past = [...this.#past.slice(-39), new Map(this.bucket.objects)];
      const isOverdue =
        this.failovers === 0 && this.#past.length === (this.faults?.firstFailoverBy ?? 40);
      // Records in parts and clean-ups are rare, and have the most steps to interrupt.
      if (isOverdue || this.#random.chance(/part|checkpoint/.test(key) ? 0.06 : 0.015))
        this.clock.setTimeout(() => this.#failOver(), 1 + this.#random.below(20));
    }
    const result = send();
    if (result === true && key.endsWith(".commit")) {
      if (this.#usedNumbers.has(key)) this.reusedNumbers++;
      this.#usedNumbers.add(key);
    }
    return result;
  }

  get #mayFailOver(): boolean {
    return this.failovers < (this.faults?.failovers ?? 0);
  }

  #failOver(): void {
    if (!this.#mayFailOver) return;
    const random = this.#random;
    const lag = 1 + random.below(random.pick([3, 40]));
    const [kept, ...later] = [...this.#past.splice(-lag), this.bucket.objects];
    const gone = new Map<Uint8Array, string>();
    for (const objects of later)
      for (const [key, bytes] of objects)
        if (key.endsWith(".commit") && kept.get(key) !== bytes) gone.set(bytes, key);
    for (const [bytes, key] of gone) this.lost.add(revisionIn(key, bytes));
    this.bucket.objects = kept;
    this.failovers++;
    this.#downUntil = this.clock.now() + random.pick([0, random.below(3_000)]);
    // The next one may interrupt the handles' checks.
    if (random.chance(0.3)) this.clock.setTimeout(() => this.#failOver(), 1 + random.below(50));
  }
}

function revisionIn(key: string, bytes: Uint8Array): string {
  return revisionOf({ position: Number.parseInt(key), id: decodeObject(key, bytes).id });
}

function killed(): BackendError {
  return new BackendError("unavailable", "killed", { retryable: false });
}
