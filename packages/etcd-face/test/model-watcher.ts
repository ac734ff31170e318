/** A client that mirrors a range through restarts, and checks each event that it gets. */

import assert from "node:assert/strict";
import {
  eventTypes,
  type KeyValue,
  rangeMethod,
  type WatchResponse,
} from "../src/protocol/messages.ts";
import { CallError, type Client, type WatchStream } from "./client.ts";

/** An acknowledged write. */
export interface Write {
  readonly key: string;
  readonly revision: number;
}

/** The id of the answer to a request for progress. */
const noWatcher = -1;

export class ModelWatcher {
  /** How often a new connection has continued the watch, and how often it was compacted. */
  readonly counts: { continued: number; compacted: number } = { continued: 0, compacted: 0 };
  readonly #range: { readonly key: string; readonly rangeEnd: string };
  readonly #progressNotify: boolean;
  readonly #received = new Set<number>();
  #mirror = new Map<string, string | undefined>();
  #listedAt = 0;
  #reached = 0;
  #stream: WatchStream | undefined;

  /** @param folder Ends with a slash. */
  constructor(folder: string, progressNotify: boolean) {
    this.#range = { key: folder, rangeEnd: `${folder.slice(0, -1)}0` };
    this.#progressNotify = progressNotify;
  }

  /**
   * Resumes as etcd's client does, and reads up to the face's current revision.
   *
   * @param writes Those that no restore has taken back. It must get the ones in its range.
   */
  async catchUp(client: Client, writes: readonly Write[]): Promise<void> {
    const isResuming = this.#stream === undefined && this.#listedAt > 0;
    if (this.#listedAt === 0) await this.#list(client);
    const stream = (this.#stream ??= this.#watch(client));
    stream.send({ progress: {} });
    let response = await stream.next();
    for (; response.watchId !== noWatcher && !response.canceled; response = await stream.next())
      this.#receive(response);
    if (response.canceled) {
      assert.ok(response.compactRevision > 0, "cancelled, but not compacted");
      this.counts.compacted++;
      this.disconnect();
      this.#listedAt = 0;
      return this.catchUp(client, writes);
    }
    if (isResuming) this.counts.continued++;

    const current = response.header?.revision ?? 0;
    const { kvs } = await client.call(rangeMethod, { ...this.#range, revision: current });
    assert.deepEqual(this.#mirror, mirrorOf(kvs));
    const due = writes.filter(
      ({ key, revision }) => key.startsWith(this.#range.key) && revision > this.#listedAt,
    );
    const missed = due.filter(({ revision }) => !this.#received.has(revision));
    assert.deepEqual(missed, []);
  }

  /** Reads all that a face has sent before it stopped. */
  async readToEnd(): Promise<void> {
    try {
      while (this.#stream !== undefined) this.#receive(await this.#stream.next());
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      this.disconnect();
    }
  }

  /** Loses the responses that it has not read. */
  disconnect(): void {
    this.#stream?.stream.destroy();
    this.#stream = undefined;
  }

  async #list(client: Client): Promise<void> {
    const { header, kvs } = await client.call(rangeMethod, this.#range);
    this.#mirror = mirrorOf(kvs);
    this.#listedAt = header?.revision ?? 0;
    assert.ok(this.#listedAt >= this.#reached, "the revision went back");
    this.#reached = this.#listedAt;
  }

  #watch(client: Client): WatchStream {
    const stream = client.watch();
    const options = { prevKv: true, progressNotify: this.#progressNotify };
    stream.send({ create: { ...this.#range, ...options, startRevision: this.#reached + 1 } });
    return stream;
  }

  #receive({ created, canceled, events, header }: WatchResponse): void {
    if (created || canceled) return;
    if (events.length === 0) {
      assert.ok(this.#progressNotify, "progress that was not asked for");
      this.#reached = header?.revision ?? 0;
    }
    for (const { type, kv, prevKv } of events) {
      const { key = "", modRevision = 0 } = kv ?? {};
      assert.ok(modRevision > this.#reached, "an event out of order");
      assert.equal(textOf(prevKv), this.#mirror.get(key));
      if (type === eventTypes.delete) this.#mirror.delete(key);
      else this.#mirror.set(key, textOf(kv));
      this.#received.add(modRevision);
      this.#reached = modRevision;
    }
  }
}

function mirrorOf(kvs: readonly KeyValue[]): Map<string, string | undefined> {
  return new Map(kvs.map((kv) => [kv.key, textOf(kv)]));
}

function textOf(kv: KeyValue | undefined): string | undefined {
  return kv && `${kv.modRevision} ${Buffer.from(kv.value).toString()}`;
}
