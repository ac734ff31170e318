/** The driver for an etcd cluster. */

import {
  BackendError,
  type Driver,
  type Expected,
  type FeedEvent,
  type LoadedStore,
  type Position,
  type ResourceRef,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { revisionIn, translated, withoutEffect } from "./responses.ts";
import { type EtcdClient, outcomeCheckShare } from "./etcd/etcd-client.ts";
import {
  type Compare,
  compareTarget,
  type KeyValue,
  rangeCall,
  type RequestOperation,
  type WatchResponse,
} from "./etcd/messages.ts";
import { feedEvents } from "./feed-events.ts";
import type { Layout } from "./layout.ts";
import { type Generation, isCurrent, loadKindAt } from "./load-generation.ts";
import { revisionOf } from "./read-entry.ts";
import { Fences } from "./fences.ts";
import { Restores } from "./restores.ts";
import { isBy, newOperationId, type OperationId, writeValue } from "./stored-value.ts";
import { WatchFeed } from "./watch-feed.ts";
import { checkSize, REQUEST_OVERHEAD } from "./write-generation.ts";
import { WriteGroups } from "./write-groups.ts";

/** The maximum number of attempts of an unconditional write that keeps losing races. */
const OVERWRITE_ATTEMPTS = 64;

/** The driver of one handle. Positions are etcd revisions. */
export class RaftDriver implements Driver {
  readonly #client: EtcdClient;
  readonly #layout: Layout;
  readonly #feed: WatchFeed;
  readonly #groups: WriteGroups;
  readonly #fences: Fences;
  readonly #restores: Restores;
  /** The generation that the change stream follows. */
  #generation: Generation = { id: "", revision: 0n };
  /**
   * Set when etcd was restored to an older state. Its revisions then repeat, so the store must be
   * reloaded.
   */
  #isOtherHistory = false;
  /**
   * The position of the last load. The SDK has adopted that load only once it requests changes from
   * there.
   */
  #loaded = 0n;
  /** The highest revision in any response since the last load. */
  #seen = 0n;
  /**
   * The number of loads. Revisions observed before a load cannot be compared with those after it.
   */
  #loads = 0;
  /** Whether no watch has started since the last load. */
  #isFreshlyLoaded = false;

  constructor(client: EtcdClient, layout: Layout) {
    this.#client = client;
    this.#layout = layout;
    this.#feed = new WatchFeed(client);
    this.#groups = new WriteGroups(client);
    this.#fences = new Fences(client, layout);
    this.#restores = new Restores({ client, layout, fences: this.#fences });
  }

  async load(signal?: AbortSignal): Promise<LoadedStore> {
    const { generation, ...store } = await translated(this.#restores.load(signal));
    // The SDK discards an aborted load, so do not adopt its state.
    signal?.throwIfAborted();
    if (generation.revision !== this.#generation.revision) this.#fences.forgetResources();
    this.#generation = generation;
    this.#loaded = store.position;
    this.#seen = store.position;
    this.#loads++;
    this.#isFreshlyLoaded = true;
    if (store.position < this.#feed.reached) this.#feed.startOver(store.position);
    else this.#feed.reach(store.position);
    return { ...store, consistent: true };
  }

  /** See `PositionSource.loadAt`. */
  loadAt(
    kind: string,
    position: Position,
    signal: AbortSignal | undefined,
  ): Promise<readonly StoredEntry[] | undefined> {
    const at = { generation: this.#generation, position };
    return translated(loadKindAt(this.#client, this.#layout, kind, at, signal));
  }

  async put({ ref, envelope }: StoredEntry, expected: Expected): Promise<Written> {
    const operation = newOperationId();
    const place = this.#placeOf(ref);
    const { key } = place;
    const value = writeValue(operation, envelope);
    checkSize(key, envelope);
    await this.#fences.settle(key);
    const before = this.#feed.reached;
    let lastExpected = expected;
    try {
      const change = { operation, put: { key, value } };
      return this.#written(
        await this.#write(place, expected, change, (found) => (lastExpected = found)),
        lastExpected,
      );
    } catch (error) {
      const landed = await this.#findWrite(
        { key, operation, expected: lastExpected, before },
        error,
      );
      // After etcd was restored, readers cannot see the write until the store is reloaded.
      if (landed === undefined || this.#isOtherHistory) throw error;
      return this.#written({ position: landed }, lastExpected);
    }
  }

  async remove(ref: ResourceRef, expected: Expected): Promise<Written> {
    const place = this.#placeOf(ref);
    const { key } = place;
    await this.#fences.settle(key);
    let lastExpected = expected;
    const change = { deleteRange: { key } };
    const done = await this.#write(place, expected, change, (found) => (lastExpected = found));
    this.#feed.want(done.position, { brings: "perhaps nothing" });
    return { ...done, replaced: lastExpected !== "absent" };
  }

  async replaceAll(entries: readonly StoredEntry[]): Promise<Written> {
    const position = await this.#restores.replaceAll(entries);
    this.#feed.want(position, { brings: "an event" });
    return { position };
  }

  async changes(from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    const { id, revision } = this.#generation;
    // Clean up only now, so that a restore's caller waits for the new generation and not for the
    // cleanup.
    void this.#restores.clear();
    if (from === this.#loaded) this.#isOtherHistory = false;
    if (this.#isOtherHistory) return gap(restoredEtcd, true);
    if (from < revision) return gap("the store was restored from a snapshot", false);
    const watched = this.#layout.watched(id);
    const { responses, revision: begun = from } = await this.#feed.follow(watched, from, signal);
    try {
      const { position } = this.#known;
      // One member may lag, and a resumed watch may have reached another cluster, so confirm with
      // the cluster. Another response may also have revealed an etcd restore meanwhile.
      const isCertain = begun >= position && this.#isFreshlyLoaded;
      this.#isFreshlyLoaded = false;
      const head = isCertain ? undefined : await this.#head();
      const isAsKnown = head === undefined || (head.isExplained && head.position >= position);
      if (isAsKnown && !this.#isOtherHistory)
        return this.#events(responses, { generation: id, from });
    } catch (error) {
      await responses.return();
      throw error;
    }
    await responses.return();
    this.#isOtherHistory = true;
    return gap(restoredEtcd, true);
  }

  async sync(signal?: AbortSignal): Promise<Position> {
    const known = this.#known;
    const { position, isExplained } = await this.#head(signal);
    // For a later revision, the caller waits for the watch. That reports a deleted store, or is
    // resumed on the other cluster, which `changes` notices.
    if (!isExplained && position <= known.position) throw this.#forceReload("none");
    if (isExplained) this.#checkHistory({ position, before: position }, known, "none");
    this.#feed.want(position, { brings: "perhaps nothing" });
    return position;
  }

  async close(): Promise<void> {
    await this.#restores.clear();
    await this.#client.close();
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    const { endpoint, endpoints } = this.#client;
    const watchedEndpoint = this.#feed.endpoint ?? null;
    return { endpoint, endpoints, watchedEndpoint, generation: this.#generation.id };
  }

  async #head(signal?: AbortSignal): Promise<Head> {
    const { id } = this.#generation;
    const { reached } = this.#feed;
    const loads = this.#loads;
    const request = { key: this.#layout.pointer };
    const response = await translated(this.#client.retryingCall(rangeCall, request, 1, { signal }));
    const [pointer] = response.kvs;
    const isExplained =
      pointer !== undefined &&
      (pointer.modRevision > reached || new TextDecoder().decode(pointer.value) === id);
    // A load may have adopted that pointer meanwhile, and must not be repeated for it.
    if (!isExplained && this.#loads !== loads) return this.#head(signal);
    return { position: revisionIn(response), isExplained };
  }

  async *#events(
    responses: AsyncIterable<WatchResponse>,
    { generation, from }: { readonly generation: string; readonly from: Position },
  ): AsyncGenerator<FeedEvent, void> {
    // Track this per stream: an abandoned stream may still deliver events that this one must
    // deliver too.
    let emitted = from;
    for await (const response of responses) {
      for (const event of feedEvents(response, { layout: this.#layout, generation, from })) {
        if (event.type === "gap") {
          yield event;
          return;
        }
        // Skip progress notifications for revisions that were already emitted.
        if (event.position <= emitted) continue;
        emitted = event.position;
        this.#feed.reach(emitted);
        yield event;
      }
    }
  }

  /**
   * Writes if the key is as expected. An unconditional write first reads the key and uses that as
   * its condition. Otherwise, an unanswered write could be applied late and overwrite newer data.
   *
   * @param onAttempt Receives the state that each attempt of an unconditional write expects.
   */
  async #write(
    place: Place,
    expected: Expected,
    change: Change,
    onAttempt: (found: NonNullable<Expected>) => void,
  ): Promise<Done> {
    const { key } = place;
    if (expected !== undefined) return this.#writeIf(place, expected, change);
    for (let attempt = 1, last: Expected; ; attempt++) {
      const { kvs } = await withoutEffect(
        this.#client.retryingCall(rangeCall, { key }, outcomeCheckShare),
      );
      const found = kvs[0] === undefined ? "absent" : revisionOf(kvs[0].modRevision);
      onAttempt(found);
      try {
        return await this.#writeIf(place, found, change);
      } catch (error) {
        const isConflict = BackendError.is(error, "conflict") && error.outcome === "none";
        // If the key is unchanged, the conflict means that the generation is no longer current.
        if (!isConflict || found === last || attempt === OVERWRITE_ATTEMPTS) throw error;
        last = found;
      }
    }
  }

  /** Writes if the generation is still current and the key is as expected. */
  async #writeIf(
    { generation, key }: Place,
    expected: NonNullable<Expected>,
    { operation, ...change }: Change,
  ): Promise<Done> {
    const compare = [isCurrent(this.#layout, generation), expectation(key, expected)];
    // Revisions never repeat, but a key can become absent again, so only a creation needs a fence.
    if (expected === "absent" && operation !== undefined)
      compare.push(this.#fences.condition(operation));
    const request = { compare, success: [change] };
    const value = change.put?.value ?? [];
    const bytes = value.reduce(
      (sum, { length }) => sum + length,
      REQUEST_OVERHEAD + 2 * key.length,
    );
    const grows = change.put !== undefined;
    const known = this.#known;
    const answer = await translated(this.#groups.write({ request, bytes, grows }));
    if (!answer.succeeded)
      throw new BackendError(
        "conflict",
        "revision mismatch: the resource was modified; read it again and retry",
        { outcome: "none" },
      );
    const position = answer.revision;
    // Only a transaction that changes something gets a new revision. A delete of an absent key
    // returns another write's.
    const isOurs = grows || expected !== "absent";
    const before = isOurs ? position - 1n : position;
    this.#checkHistory({ position, before }, known, "unknown");
    // With `previous`, the SDK can show the write at once instead of waiting for its watch event.
    return { position, previous: isOurs && answer.isAlone ? position - 1n : undefined };
  }

  /**
   * Returns the revision of an unacknowledged write if its key shows that it happened. If the write
   * provably did not happen, throws its error with outcome `none`.
   */
  async #findWrite(write: Sent, error: unknown): Promise<Position | undefined> {
    if (!BackendError.is(error) || error.outcome === "none") return undefined;
    const { key, operation, expected } = write;
    // `no_space` is a final response: the write cannot be applied later.
    const isOver = error.code === "no_space";
    const mayComeLate = !isOver && expected === "absent";
    if (mayComeLate) await this.#fences.fence(operation, key);
    const share = mayComeLate ? outcomeCheckShare / 2 : outcomeCheckShare;
    const answer = await this.#client
      .retryingCall(rangeCall, { key }, share)
      .catch(() => undefined);
    if (answer === undefined) return undefined; // report the original error instead
    const [found] = answer.kvs;
    if (found !== undefined && isBy(operation, found.value)) return found.modRevision;
    if (isOver && hasNotHappened(write, found, revisionIn(answer)))
      throw new BackendError(error.code, error.reason, { outcome: "none", cause: error.cause });
    return undefined;
  }

  /** The highest revision seen in the watch or in any response. */
  get #known(): Known {
    const { reached } = this.#feed;
    return { position: reached > this.#seen ? reached : this.#seen, loads: this.#loads };
  }

  /**
   * Detects that etcd was restored to an older state, and forces a reload. It must act at once: the
   * cache is then wrong, and the restore is undetectable once revisions have caught up.
   *
   * @param now The cluster's revision after the request, and just before it.
   * @param known The highest revision seen before the request was sent.
   * @throws BackendError `unavailable` if the revision went backwards.
   */
  #checkHistory(
    now: { readonly position: Position; readonly before: Position },
    known: Known,
    outcome: "none" | "unknown",
  ): void {
    if (this.#loads !== known.loads) return;
    if (now.before >= known.position) {
      if (now.position > this.#seen) this.#seen = now.position;
      return;
    }
    throw this.#forceReload(outcome);
  }

  /** Returns the error for the call that has revealed another history. */
  #forceReload(outcome: "none" | "unknown"): BackendError {
    this.#isOtherHistory = true;
    this.#feed.end();
    return new BackendError("unavailable", restoredEtcd, { outcome, retryable: true });
  }

  /**
   * A resource's key in the loaded generation. It captures the generation, since a reload can
   * replace it at any time.
   */
  #placeOf(ref: ResourceRef): Place {
    const generation = this.#generation;
    return { generation, key: this.#layout.resource(generation.id, ref) };
  }

  #written({ position, previous }: Done, lastExpected: Expected): Written {
    this.#feed.want(position, { brings: "an event" });
    return {
      position,
      previous,
      revision: revisionOf(position),
      replaced: lastExpected !== "absent",
    };
  }
}

interface Head {
  /** The cluster's current revision, which is at least that of every acknowledged write. */
  readonly position: Position;
  /** Whether the pointer is the loaded one, or a later one that the watch will report. */
  readonly isExplained: boolean;
}

const restoredEtcd = "etcd was restored to an older state, or another cluster has answered";

async function* gap(reason: string, isOtherHistory: boolean): AsyncGenerator<FeedEvent, void> {
  yield { type: "gap", reason, isOtherHistory };
}

/** The position of a write, and the position just before it if that is known. */
type Done = Pick<Written, "previous"> & { readonly position: Position };

/** The highest revision seen, and the number of loads at that time. */
interface Known {
  readonly position: Position;
  readonly loads: number;
}

/** An etcd operation, with the id of the write if it has one. */
interface Change extends Draft<RequestOperation> {
  readonly operation?: OperationId;
}

/** The target of a write: a key, and the generation that must still be current. */
interface Place {
  readonly generation: Generation;
  readonly key: Uint8Array;
}

/** A write as it was sent. */
interface Sent {
  readonly key: Uint8Array;
  readonly operation: OperationId;
  /** The state that its last attempt expected. */
  readonly expected: Expected;
  /** A cluster revision from before it was sent. */
  readonly before: bigint;
}

/** Whether the write provably did not happen: the cluster's revision or the key is unchanged. */
function hasNotHappened(
  { expected, before }: Sent,
  found: KeyValue | undefined,
  now: bigint,
): boolean {
  if (before === now) return true;
  return expected !== undefined && expected !== "absent" && found?.modRevision === BigInt(expected);
}

function expectation(key: Uint8Array, expected: NonNullable<Expected>): Draft<Compare> {
  if (expected === "absent") return { target: compareTarget.created, key, createRevision: 0n };
  return { target: compareTarget.modified, key, modRevision: BigInt(expected) };
}
