/** The life of one store: its handles, the calls with the answers that are due, and the story so far. */

import {
  type ApplyResult,
  type BackendError,
  type Capabilities,
  type ErrorCode,
  referenceKey,
  type Resource,
  type ResourceFormat,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import {
  assert,
  assertBytes,
  assertComplete,
  assertEqual,
  assertReference,
  assertRejects,
  assertResolves,
  fail,
  rejection,
} from "../checkers/assertions.ts";
import type { Instance, LivingContext } from "../runner/check-context.ts";
import { settleWithin, timedOut } from "../runner/deadline.ts";
import { fixturesOf } from "../fixtures/fixtures.ts";
import { preconditionsOf } from "../fixtures/kind-claims.ts";
import { mapConcurrently } from "../runner/map-concurrently.ts";
import { withPatience } from "../runner/patience.ts";
import { noteProgress } from "../runner/requirement-scope.ts";
import type { OutsideWriter } from "../runner/subject.ts";
import { awaitedLater, pause } from "./pause.ts";
import { shows } from "../checkers/shows.ts";
import { snapshots } from "../fixtures/snapshot-claims.ts";
import { type Condition, unconditional } from "./conditions.ts";
import { Drafts, type Entry, tell } from "./drafts.ts";
import { Model, type Present, refOf, sameBytes } from "./model.ts";
import type { Random } from "./random.ts";
import { populate, type Population, tellReference } from "./references.ts";
import { assertShows, formatShown, showsEntry } from "./shows-entry.ts";
import { assertListed, assertSnapshot } from "./states.ts";
import { Watches } from "./watches.ts";

/** A snapshot and what it holds. */
export interface TakenSnapshot {
  readonly bytes: Uint8Array;
  readonly entries: ReadonlyMap<string, Entry>;
  /** As a story has it. */
  readonly text: string;
}

/** An apply; without an entry, a delete. */
export interface Write {
  readonly ref: ResourceRef;
  readonly entry: Entry | undefined;
}

/** Who is told of a store's steps now. */
interface Steps {
  listener: (() => void) | undefined;
}

/** A life of a narrow requirement asks for little beside its steps, so that one bug fails few requirements. */
export type LifeContext = LivingContext & { readonly isBroad?: boolean };

/** One store, from its first opening on. */
export class Life {
  readonly context: LifeContext;
  readonly claims: Capabilities;
  readonly drafts: Drafts;
  readonly population: Population;
  model: Model = new Model();
  watches: Watches;
  /** A line for each thing that has happened. */
  readonly story: string[] = [];
  /** The store; its backend is the first handle. */
  instance: Instance;
  /** Further handles. */
  others: StoreBackend[] = [];
  /** Whether the subject has opened this store from the start: it need not cut off or fail what it has only copied. */
  isOriginal = true;
  /** Whether bodies that were applied or read are overwritten, as they are in every broad life. */
  overwrites = false;
  /** Told of each change of what the store keeps, where the subject tells of them. */
  readonly steps: Steps;
  /** Snapshots that were taken, with what they hold. */
  readonly snapshots: TakenSnapshot[] = [];
  /** The handle that is called. */
  backend: StoreBackend;
  /** Up to where each handle has been seen to know the store's changes. */
  readonly #current = new Map<StoreBackend, number>();
  #outside: Promise<OutsideWriter> | undefined;
  #ends = 0;

  /** Opens a new store. */
  static async begin(context: LivingContext, random: Random): Promise<Life> {
    const steps: Steps = { listener: undefined };
    const instance = await context.openAnother(() => steps.listener?.());
    return new Life(context, instance, random, steps);
  }

  private constructor(context: LivingContext, instance: Instance, random: Random, steps: Steps) {
    [this.context, this.instance, this.backend] = [context, instance, instance.backend];
    this.steps = steps;
    this.claims = this.backend.capabilities;
    this.drafts = new Drafts(this.backend);
    this.population = populate(random, this.claims, fixturesOf(this.backend), this.isBroad);
    this.watches = new Watches(this);
  }

  /** Whether it can be opened anew, and has everything then. */
  get isDurable(): boolean {
    return this.claims.durability !== "none" && this.context.subject.reopen !== undefined;
  }

  get isBroad(): boolean {
    return this.context.isBroad === true;
  }

  get canWatch(): boolean {
    return this.claims.verbs.includes("watch");
  }

  get canEnd(): boolean {
    return this.isDurable && this.context.subject.crash !== undefined && this.others.length === 0;
  }

  /** The ways in which it can end suddenly, in turn; undefined if there is none. */
  nextEnd(): "crash" | "cutPower" | undefined {
    if (!this.canEnd) return undefined;
    const canCut =
      this.claims.durability === "power-loss" && this.context.subject.cutPower !== undefined;
    return canCut && this.isOriginal && this.#ends++ % 2 === 0 ? "cutPower" : "crash";
  }

  takes(precondition: Capabilities["preconditions"][number], { kind }: ResourceRef): boolean {
    return preconditionsOf(this.claims, kind).includes(precondition);
  }

  /** Another client of the store's system. */
  outside(isNew = false): Promise<OutsideWriter> {
    if (isNew) this.#outside = undefined;
    return (this.#outside ??= this.instance.outside());
  }

  /** Whether `close` leaves no handle open: the other client of a shared store may be one. */
  get isAlone(): boolean {
    const hasWriter = this.#outside !== undefined && this.context.subject.outside === undefined;
    return this.others.length === 0 && !hasWriter;
  }

  get #hasOthers(): boolean {
    return this.others.length > 0 || this.claims.externalWrites;
  }

  get handles(): readonly StoreBackend[] {
    return [this.instance.backend, ...this.others];
  }

  /** Tells a step. With several handles it says which one is called. */
  say(line: string): void {
    const number = this.handles.indexOf(this.backend) + 1;
    this.model.step = this.story.push(
      this.others.length === 0 ? line : `${line} [by handle ${number}]`,
    );
  }

  /** Where a body comes from that should not be there. */
  origin(read: Resource): string {
    const change = this.model
      .history(referenceKey(read.ref))
      .find(({ entry }) => entry && showsEntry(this.backend, entry, read.format, read, ""));
    return change === undefined
      ? `a body of ${read.body.length} bytes that it was never given`
      : `its body of step ${change.step} (${change.entry?.text})`;
  }

  /** A write that changes the resource: a new body, or in this share of the cases its deletion. */
  change(random: Random, ref: ResourceRef, deletes = 0.35): Write {
    const isDelete = this.model.present.has(referenceKey(ref)) && random.chance(deletes);
    return { ref, entry: isDelete ? undefined : this.drafts.fresh(random, ref) };
  }

  plan(random: Random, refs: readonly ResourceRef[], deletes?: number): readonly Write[] {
    return refs.map((ref) => this.change(random, ref, deletes));
  }

  ref(random: Random): ResourceRef {
    return random.pick(this.population.refs);
  }

  /** Any format that a kind is read in. */
  format(random: Random, kind: string): ResourceFormat {
    return random.pick(this.drafts.formats(kind));
  }

  /** Goes on with any of the handles, once it knows what the others have written. */
  async changeHandle(random: Random): Promise<void> {
    await this.use(random.pick(this.handles));
  }

  async use(handle: StoreBackend): Promise<void> {
    this.backend = handle;
    await this.catchUp();
  }

  /** Waits until the handle shows what was written without it; where reads are linearizable it has to at once. */
  async catchUp(): Promise<void> {
    const { backend, model } = this;
    const from = this.#current.get(backend) ?? 0;
    this.#current.set(backend, model.log.length);
    if (!this.#hasOthers || this.claims.reads === "linearizable") return;
    for (const key of new Set(model.log.slice(from))) {
      if (model.history(key).at(-1)?.by === backend) continue;
      const ref = refOf(key);
      await shows(backend, () => this.get(ref, this.drafts.fullest(ref.kind)));
    }
  }

  /** The answer to a call about the whole store. It gets a tenth of a second for each resource beyond the check's own limit. */
  async longAnswer<T>(what: string, call: Promise<T>, more = 0): Promise<T> {
    const answer = assertResolves(call, what);
    for (let left = this.model.present.size + more; left > 20; left -= 10) {
      if ((await settleWithin(answer, 1_000)) !== timedOut) break;
      noteProgress();
    }
    return await answer;
  }

  /** The call's answer; it has to come, and to be no refusal. */
  async answer<T>(what: string, call: Promise<T>): Promise<T> {
    return await withPatience(assertResolves(call, what), `${what} has not answered`, 0.7);
  }

  /** Fails unless the call is refused with one of these codes, and without an effect. */
  async refused(
    what: string,
    call: Promise<unknown>,
    codes: readonly ErrorCode[],
    ref?: ResourceRef,
  ): Promise<BackendError> {
    const expected = { outcome: "none", ...(ref !== undefined && { ref }) } as const;
    const refusal = assertRejects(call, codes, what, expected);
    const error = await withPatience(refusal, `${what} has not answered`, 0.7);
    if (this.isBroad && /value\W{1,6}1000\d{2}/.test(`${error.message} ${String(error.cause)}`))
      fail(`${what}: the error repeats a value of a manifest (CORE-092): ${error.message}`);
    if (this.isBroad && error.code !== "locked") assertComplete(error, this.backend.name, what);
    return error;
  }

  apply(entry: Entry, condition?: Condition): Promise<void> {
    return this.write({ ref: entry.ref, entry }, condition);
  }

  delete(ref: ResourceRef, condition?: Condition): Promise<void> {
    return this.write({ ref, entry: undefined }, condition);
  }

  write(write: Write, condition?: Condition): Promise<void> {
    return this.expect(write, this.issue(write, condition?.options), condition);
  }

  /** Writes of different resources by so many clients; with `random` these get out of step. */
  async writeAll(writes: readonly Write[], clients = 40, random?: Random): Promise<void> {
    await mapConcurrently(writes, clients, async (write) => {
      if (random !== undefined) await pause(random, random.pick(["callbacks", "turns"]));
      await this.write(write);
    });
  }

  /** Makes the call, and judges nothing. */
  issue(
    { ref, entry }: Write,
    options?: Condition["options"],
    by: StoreBackend = this.backend,
  ): Promise<ApplyResult | void> {
    const rest = options === undefined ? [] : [options];
    if (entry === undefined) return awaitedLater(by.delete(ref, ...rest));
    // A part of a Buffer, whose `slice` copies nothing and whose `buffer` has more. It stays the caller's (CORE-047).
    const body = Buffer.concat([Uint8Array.of(0), entry.body]).subarray(1);
    const call = awaitedLater(by.apply(entry.as, body, ...rest));
    if (!this.isBroad && !this.overwrites) return call;
    const isKept = body.equals(entry.body);
    const copy = Buffer.from(body.fill("overwritten by the caller "));
    const assertKept = (): void =>
      assert(isKept && body.equals(copy), "apply has changed the caller's bytes (CORE-047)");
    return this.overwrites ? awaitedLater(call.finally(assertKept)) : call;
  }

  /** Judges the answer to a write that is the next one of its resource, and notes it. */
  async expect(
    { ref, entry }: Write,
    call: Promise<ApplyResult | void>,
    { holds, text }: Omit<Condition, "options"> = unconditional,
    by: StoreBackend = this.backend,
  ): Promise<void> {
    const what = `${entry === undefined ? `delete ${tellReference(ref)}` : `apply ${tell(entry)}`}${text}`;
    if (entry === undefined && !this.model.present.has(referenceKey(ref)))
      return void (await this.refused(what, call, ["not_found"], ref));
    if (!holds) return void (await this.refused(what, call, ["conflict"], ref));
    const result = await this.answer(what, call);
    if (entry === undefined) this.model.write(referenceKey(ref), undefined, { by });
    else this.#applied(entry, result as ApplyResult, what, by);
  }

  async restore({ bytes, entries, text }: TakenSnapshot): Promise<void> {
    const body = Buffer.from(bytes);
    await this.longAnswer(`restore of ${text}`, this.backend.restore(body), entries.size);
    assertBytes(body, bytes, "bytes that restore was given, after it (SNAP-012)");
    this.scribble({ body });
    this.model.restore(entries);
  }

  /** Compares what an apply has told with what was there, and notes it. */
  #applied(
    entry: Entry,
    { ref, operation, revision }: ApplyResult,
    what: string,
    by: StoreBackend,
  ): void {
    const key = referenceKey(entry.ref);
    const present = this.model.present.get(key);
    const isSame = sameBytes(present?.entry, entry);
    const due = present === undefined ? "created" : isSame ? "unchanged" : "replaced";
    assertEqual(operation, due, `${what} (CORE-040): operation`);
    assertReference(ref, entry.ref, what);
    if (isSame) this.model.learn(key, present as Present, revision);
    else this.model.write(key, entry, { revision, by });
  }

  async get(ref: ResourceRef, format: ResourceFormat): Promise<void> {
    const { backend } = this;
    const present = this.model.present.get(referenceKey(ref));
    const what = `get ${tellReference(ref)} as ${format}`;
    const call = backend.get(ref, format);
    if (present === undefined) return void (await this.refused(what, call, ["not_found"], ref));
    if (formatShown(present.entry, format) !== format)
      return void (await this.refused(what, call, ["unsupported_format"]));
    const read = await this.answer(what, call);
    assertShows(backend, present.entry, format, read, what);
    this.model.learn(referenceKey(ref), present, read.revision);
    this.scribble(read);
  }

  async list(kind: string, namespace: string | undefined, format: ResourceFormat): Promise<void> {
    const { backend, model } = this;
    const place = namespace === undefined ? "" : ` in ${JSON.stringify(namespace)}`;
    const what = `list ${tellReference({ kind, name: "*" })}${place} as ${format}`;
    const least = model.positions.get(kind + place) ?? 0n;
    const { items, cursor, position } = await this.longAnswer(
      what,
      backend.list(kind, namespace, format),
    );
    if (this.claims.position === true && position !== undefined && this.others.length === 0) {
      if (BigInt(position) < least)
        fail(`${what} has the position ${position}, after ${least} (CORE-079)`);
      model.positions.set(kind + place, BigInt(position));
    }
    const due = model.listed(kind, namespace);
    assertListed(items, due, what);
    for (const [i, present] of due.entries()) {
      const item = items[i] as Resource;
      const about = `${what}, ${tellReference(present.entry.ref)}`;
      assertShows(backend, present.entry, format, item, about);
      model.learn(referenceKey(item.ref), present, item.revision);
      this.scribble(item);
    }
    this.watches.keep(this.watches.markOf(cursor, { kind, namespace, format }, "of a list"));
  }

  /** The bytes that were read are the reader's (CORE-048). */
  scribble({ body }: Pick<Resource, "body">): void {
    if (this.isBroad || this.overwrites)
      Buffer.from(body.buffer, body.byteOffset, body.length).fill("overwritten by a reader ");
  }

  /** Compares everything that can be asked with the model. */
  async compare(random: Random): Promise<void> {
    const { kinds, namespaces, refs } = this.population;
    const present = this.model.refs();
    const questions = [
      async () => {
        for (const kind of new Set([...kinds, ...present.map((ref) => ref.kind)]))
          await this.list(kind, undefined, this.format(random, kind));
      },
      async () => {
        const kind = random.pick(kinds);
        for (const namespace of namespaces)
          await this.list(kind, namespace, this.format(random, kind));
      },
      async () => {
        for (const [i, ref] of [...random.some(present, 10), ...random.some(refs, 5)].entries()) {
          const format = this.format(random, ref.kind);
          await this.get(ref, format);
          if (i < 3) await this.get(ref, format);
        }
      },
      async () => {
        if (this.isBroad && snapshots(this.claims)) await this.snapshot();
      },
    ];
    // Any of them may be the first after what went before.
    for (const ask of random.some(questions, questions.length)) await ask();
    await this.assertCounts();
    await this.watches.settle();
  }

  /** Takes a snapshot, which must be that of the model. */
  async snapshot(): Promise<Uint8Array> {
    const body = await this.longAnswer("snapshot", this.backend.snapshot());
    const bytes = new Uint8Array(body);
    this.scribble({ body });
    assertSnapshot(this, bytes);
    return bytes;
  }

  /** Compares the counts; those of others' writes may come later, as what `get` shows of them. */
  async assertCounts(): Promise<void> {
    // They are current after a read (EXT-001).
    if (this.#hasOthers)
      for (const kind of this.population.kinds)
        await this.answer("list", this.backend.list(kind, "nowhere", this.drafts.fullest(kind)));
    const compare = async (): Promise<void> => this.#assertCounts();
    await (this.#hasOthers ? shows(this.backend, compare) : compare());
  }

  #assertCounts(): void {
    const { backend } = this;
    const [resources, subscribers] = [this.model.present.size, this.watches.countOf(backend)];
    assertEqual(backend.resourceCount(), resources, "resourceCount (CORE-076)");
    assertEqual(backend.subscriberCount(), subscribers, "subscriberCount (WATCH-026)");
    const { counts, state } = backend.diagnostics();
    const due = { ...counts, state: "open", resources, subscribers, damaged: 0 };
    assertEqual({ ...counts, state }, due, "diagnostics (CORE-008)");
  }

  /** Closes every handle; the watches end, of a store that has failed with an error. */
  async close(isFailed = false): Promise<void> {
    if (isFailed) await this.watches.ended(undefined, true);
    for (const handle of this.handles.toReversed()) await this.longAnswer("close", handle.close());
    this.others = [];
    await this.watches.ended();
  }

  /** Closes the store and opens it anew. */
  async reopen(isFailed = false): Promise<void> {
    const closed = this.backend;
    await this.close(isFailed);
    await this.openAnew();
    const ref = this.population.refs[0] as ResourceRef;
    const late = closed.get(ref, this.drafts.fullest(ref.kind));
    await this.refused("get of a handle that was closed (CORE-112)", late, ["closed"]);
    // It has nothing to write or to unlock any more.
    await this.answer("close of a handle that was closed (CORE-003)", closed.close());
  }

  /** Opens the store that was closed. */
  async openAnew(): Promise<void> {
    this.backend = await this.longAnswer("reopen", this.instance.reopen());
    this.model.renew();
    if (this.context.subject.outside !== undefined) this.#outside = undefined;
  }

  /** Closes this store, and goes on with a new one, of which nothing is known. */
  async beginAnew(): Promise<void> {
    await this.leaveFor(await this.context.openAnother(() => this.steps.listener?.()), true);
    [this.model, this.watches] = [new Model(), new Watches(this)];
    this.model.step = this.story.length;
  }

  /** Closes this store, and goes on with what was left of it. */
  async leaveFor(instance: Instance, isOriginal = false): Promise<void> {
    await this.end();
    this.#outside = undefined;
    [this.instance, this.backend, this.isOriginal] = [instance, instance.backend, isOriginal];
  }

  /** Closes the store and removes it. */
  async end(): Promise<void> {
    await this.close();
    await this.instance.discard();
  }

  /** Leaves a store that went wrong to the end of the check, if it does not close. */
  abandon(): void {
    this.watches.release();
    for (const handle of this.handles) void rejection(handle.close());
    void rejection(this.instance.discard());
  }
}
