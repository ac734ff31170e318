/** Records the calls of one handle's Driver, log, `writeMany`, ObjectStore or SQL client. */

import type {
  BatchedWrite,
  Driver,
  FeedEvent,
  LoadedEntry,
  LoadedStore,
  LogRecord,
  PolledLog,
  ResourceRef,
  StoreChange,
} from "@engenho/sdk";
import type { ObjectStore } from "@engenho/sdk/object-store";
import type { SqlSystem } from "@engenho/sdk/sql";
import { tryReading } from "../history/entry-reference.ts";
import { type CallRecord, tick } from "./call-record.ts";
import { contentOf } from "./content.ts";
import {
  type CallArguments,
  type DriverCall,
  type Handle,
  type Item,
  keyed,
  type Page,
  type Reply,
} from "./driver-call.ts";
import { intercept, type Interceptors } from "./intercept.ts";
import { recordSql } from "./record-sql.ts";

export type WriteMany = (writes: readonly BatchedWrite[]) => unknown;
export type SendPage = (
  method: string,
  params: object,
  parse: (result: object) => unknown,
) => unknown;

export class HandleRecorder {
  /** The `changes` that `withPolling` has made. */
  polledChanges: unknown;
  readonly #record: CallRecord;
  readonly #handle: Handle = {
    isFollowed: false,
    isPolled: false,
    isObjectStore: false,
    isClosing: false,
  };
  /** The last write of each reference, for `writeMany` to find. */
  readonly #writes = new WeakMap<ResourceRef, DriverCall>();

  constructor(record: CallRecord) {
    this.#record = record;
  }

  driver(driver: Driver): Driver {
    this.#handle.isFollowed = driver.changes !== undefined;
    // A layer between the log and the driver may translate keys, bytes and positions.
    if (this.#handle.isPolled && driver.changes !== this.polledChanges)
      this.#record.endComparison();
    const stream: Interceptors<Driver> = {
      changes: (invoke, from, signal) => this.#changes(invoke, from, signal),
      sync: (invoke, signal) =>
        this.#read("sync", {}, invoke, signal, (position) => ({ reply: replyOf({ position }) })),
    };
    return intercept(driver, {
      load: (invoke, signal) => this.#load(invoke, signal),
      read: (invoke, ref) =>
        this.#read("read", { target: keyed(ref) }, invoke, undefined, (entry) => ({
          found: [{ ...(entry && itemOf(entry)), ...keyed(ref) }],
        })),
      put: (invoke, entry, expected) =>
        this.#write("put", { written: [itemOf(entry)], expected }, invoke, entry.ref),
      remove: (invoke, ref, expected) =>
        this.#write("remove", { written: [keyed(ref)], expected }, invoke, ref),
      replaceAll: (invoke, entries) =>
        this.#write("replaceAll", { written: entries.map(itemOf) }, invoke),
      check: (invoke, { ref }) => this.#read("check", { target: keyed(ref) }, invoke),
      confirm: (invoke, { ref }) => this.#read("confirm", { target: keyed(ref) }, invoke),
      live: (invoke, ref) => this.#read("live", { target: keyed(ref) }, invoke),
      syncResource: (invoke, ref) => this.#read("syncResource", { target: keyed(ref) }, invoke),
      close: (invoke) => this.#close(invoke),
      ...(!this.#handle.isPolled && stream),
    });
  }

  log(log: PolledLog): PolledLog {
    this.#handle.isPolled = true;
    return intercept(log, {
      latest: (invoke, signal) =>
        this.#read("latest", {}, invoke, signal, (head) => ({
          reply: replyOf(typeof head === "object" ? head : { position: head }),
        })),
      readAfter: (invoke, argument, signal) =>
        this.#read("readAfter", { argument }, invoke, signal, (records) => ({
          events: records.map((each) => this.#eventOf(each)),
        })),
    });
  }

  /** Its writes are recorded as `put` and `remove`, so this only notes which shared a call. */
  writeMany(writeMany: WriteMany): WriteMany {
    return (writes) => {
      const batch = writes.flatMap(({ ref }) => this.#writes.get(ref) ?? []);
      for (const call of batch) call.batch = batch;
      return writeMany(writes);
    };
  }

  sql(system: SqlSystem): SqlSystem {
    return recordSql(system, this.#record, this.#handle);
  }

  pages(send: SendPage): SendPage {
    return (method, params, parse) => {
      const call = this.#record.calls.findLast(
        (each) => each.handle === this.#handle && each.method === method,
      );
      if (call?.end !== Infinity) return send(method, params, parse);
      const page: Page = { request: withCounts(params) };
      (call.pages ??= []).push(page);
      return send(method, params, (result) => {
        page.response = withCounts(result);
        return parse(result);
      });
    };
  }

  objects(objects: ObjectStore): ObjectStore {
    this.#handle.isObjectStore = true;
    return intercept(objects, {
      list: (invoke, argument, signal) =>
        this.#read("list", { argument }, invoke, signal, ({ keys, more }) => {
          this.#record.grow(keys.length >> 3);
          return { reply: { keys: [...keys], more: more === true } };
        }),
      get: (invoke, key, signal) =>
        this.#read("get", { target: { key } }, invoke, signal, (bytes) => ({
          found: [bytes === undefined ? { key } : { key, content: contentOf(bytes) }],
        })),
      create: (invoke, key, bytes, signal) => {
        const call = this.#start("create", { written: [{ key, content: contentOf(bytes) }] });
        return this.#record.follow(call, invoke, (created) => (call.reply = { created }), signal);
      },
      remove: (invoke, keys, signal) => {
        const call = this.#start("remove", { written: keys.map((key) => ({ key })) });
        return this.#record.follow(call, invoke, () => (call.reply = {}), signal);
      },
      close: (invoke) => this.#close(invoke),
    });
  }

  #start(method: string, args: CallArguments = {}): DriverCall {
    return this.#record.start(method, args, this.#handle);
  }

  #write<T>(method: string, args: CallArguments, invoke: () => T, ref?: ResourceRef): T {
    const call = this.#start(method, args);
    if (ref !== undefined) this.#writes.set(ref, call);
    return this.#record.follow(call, invoke, (written) => {
      call.reply = written === "conflict" ? { isConflictText: true } : replyOf(written ?? {});
    });
  }

  #read<T>(
    method: string,
    args: CallArguments,
    invoke: () => T,
    signal?: AbortSignal,
    resultOf?: (result: Awaited<T>) => Pick<DriverCall, "reply" | "found" | "events">,
  ): T {
    const call = this.#start(method, args);
    const answer = this.#record.follow(
      call,
      invoke,
      (result) => {
        if (this.#isAbandoned(signal)) call.isVoid = true;
        else Object.assign(call, resultOf?.(result));
      },
      signal,
    );
    if (answer instanceof Promise) answer.catch(() => this.#voidIfAbandoned(call, signal));
    return answer;
  }

  #close<T>(invoke: () => T): T {
    this.#handle.isClosing = true;
    return this.#record.follow(this.#start("close"), invoke);
  }

  #isAbandoned(signal: AbortSignal | undefined): boolean {
    return this.#handle.isClosing || signal?.aborted === true;
  }

  #voidIfAbandoned(call: DriverCall, signal: AbortSignal | undefined): void {
    if (this.#isAbandoned(signal)) call.isVoid = true;
  }

  async #load(invoke: () => Promise<LoadedStore>, signal?: AbortSignal): Promise<LoadedStore> {
    const call = this.#start("load");
    const loaded = await this.#record.follow(
      call,
      invoke,
      (result) => {
        const [damaged] = result.damaged ?? [];
        call.reply = {
          ...replyOf(result),
          damage: damaged && `${damaged.where}: ${damaged.reason}`,
        };
      },
      signal,
    );
    const entries: unknown = loaded?.entries;
    call.found = [];
    if (Array.isArray(entries)) {
      for (const entry of entries) this.#addFound(call, entry);
      this.#voidIfAbandoned(call, signal);
      return loaded;
    }
    call.end = Infinity;
    if (!(Symbol.iterator in Object(entries) || Symbol.asyncIterator in Object(entries)))
      return loaded;
    // An iterator can be read only once, and the driver may depend on when that happens.
    const value = this.#entries(call, entries as LoadedStore["entries"], signal);
    return Object.create(intercept(loaded, {}), { entries: { value } }) as LoadedStore;
  }

  async *#entries(
    call: DriverCall,
    entries: LoadedStore["entries"],
    signal: AbortSignal | undefined,
  ): AsyncGenerator<LoadedEntry> {
    const endWait = this.#record.waits.begin(call, signal);
    try {
      for await (const entry of entries) {
        this.#addFound(call, entry);
        const item = tryReading(() => keyed(entry.ref));
        this.#record.noteWork(call, item);
        yield entry;
      }
      call.end = tick();
    } catch (error) {
      this.#record.fail(call, error);
      throw error;
    } finally {
      endWait();
      this.#voidIfAbandoned(call, signal);
    }
  }

  #addFound(call: DriverCall, entry: LoadedEntry): void {
    this.#record.capture(call, () => call.found?.push(itemOf(entry)));
    this.#record.grow(1);
    if (!this.#record.isComplete) call.isVoid = true;
  }

  async #changes(
    invoke: () => Promise<AsyncIterable<FeedEvent>>,
    from: bigint,
    signal: AbortSignal,
  ): Promise<AsyncIterable<FeedEvent>> {
    const call = this.#start("changes", { argument: from });
    const stream = await this.#record.follow(call, invoke, undefined, signal);
    if (typeof stream?.[Symbol.asyncIterator] !== "function") return stream;
    call.events = [];
    const onResult = (result: IteratorResult<FeedEvent>): void =>
      this.#record.capture(call, () => {
        if (result.done === true || this.#isAbandoned(signal)) return;
        if (result.value.type === "gap") call.gap = result.value.reason ?? "no reason given";
        else call.events?.push(this.#eventOf(result.value));
      });
    const onError = (error: unknown): void => {
      if (!this.#isAbandoned(signal)) this.#record.fail(call, error);
    };
    return {
      [Symbol.asyncIterator]: () =>
        intercept(stream[Symbol.asyncIterator](), {
          next(next, ..._args) {
            const result = Promise.resolve(next());
            result.then(onResult, onError);
            return result;
          },
        }),
    };
  }

  #eventOf(event: LogRecord): NonNullable<DriverCall["events"]>[number] {
    const { position, changes } = event;
    if (typeof position !== "bigint") throw new TypeError("the position is not a bigint");
    this.#record.grow(1 + changes.length);
    return { ...replyOf(event), position, time: tick(), items: changes.flatMap(changedItems) };
  }
}

function withCounts(fields: object): object {
  const { entries } = fields as { readonly entries?: unknown };
  return Array.isArray(entries) ? { ...fields, entries: entries.length } : fields;
}

function itemOf({ ref, envelope, revision }: LoadedEntry): Item {
  return { ...keyed(ref), content: contentOf(envelope), revision };
}

function changedItems(change: StoreChange): Item[] {
  if (change.type === "put") return [itemOf(change.entry)];
  return change.type === "remove" ? [keyed(change.ref)] : [];
}

/** Copies the fields, because a driver may reuse its object. */
function replyOf(result: object): Reply {
  const { position, previous, commitId, previousCommitId, revision, replaced } = result as Reply;
  return {
    position: typeof position === "bigint" ? position : undefined,
    previous: typeof previous === "bigint" ? previous : undefined,
    commitId,
    previousCommitId,
    revision,
    replaced,
  };
}
