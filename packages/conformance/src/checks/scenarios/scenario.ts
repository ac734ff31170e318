/**
 * The state of one running scenario: a store, its model, and the trace. Writes go through it to
 * update both.
 */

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
import type { Context, Store } from "../../stores/context.ts";
import { currentScope, noteProgress } from "../../stores/leaks/requirement-scope.ts";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { type Hook, withHookCause } from "../../subject/missing-hook.ts";
import type { OutsideWriter } from "../../subject/subject.ts";
import {
  assert,
  assertBytes,
  assertComplete,
  assertReference,
  assertRejects,
  assertResolves,
  isMissing,
  show,
  violate,
} from "../assertions.ts";
import { fixturesOf } from "../fixtures/fixtures.ts";
import { preconditionsOf } from "../fixtures/kind-capabilities.ts";
import { mapConcurrently } from "../map-concurrently.ts";
import { throughHandle } from "../through-handle.ts";
import { attribute, enforcing } from "../violations.ts";
import { BodyFactory, describeEntry, type Entry } from "./bodies.ts";
import { type Condition, unconditional } from "./conditions.ts";
import { Model, type Present, sameBytes } from "./model.ts";
import { needs } from "./needs.ts";
import { awaitedLater, pause } from "./pause.ts";
import type { Random } from "./random.ts";
import { describeReference, populate, type Population } from "./references.ts";
import type { WatchHost } from "./watch-host.ts";
import { Watches } from "./watches.ts";

/** A call on the whole store gets a second for each ten resources beyond the first twenty. */
const resourcesPerSecond = 10;
const resourcesWithoutExtraTime = 20;

/** A snapshot and the entries in it. */
export interface TakenSnapshot {
  readonly bytes: Uint8Array;
  readonly entries: ReadonlyMap<string, Entry>;
  /** Its description for the trace. */
  readonly text: string;
}

/** An apply, or a delete if there is no entry. */
export interface Write {
  readonly ref: ResourceRef;
  readonly entry: Entry | undefined;
}

/** Holds the current listener for the store's storage steps. */
interface StorageSteps {
  listener: (() => void) | undefined;
}

/**
 * A stress scenario checks more at every step. A focused one checks little else, so that one bug
 * fails few requirements.
 */
export type ScenarioContext = Context & { readonly isStress?: boolean };

/** Says how the stored version relates to a new one, which decides an apply's `operation`. */
function describeStored(stored: Entry | undefined, next: Entry): string {
  if (stored === undefined) return "the resource did not exist";
  if (sameBytes(stored, next)) return "the resource already had these bytes in this format";
  const isSamePayload = Buffer.compare(stored.payload, next.payload) === 0;
  if (!isSamePayload) return `the resource had another body (${stored.text})`;
  const difference = stored.format === next.format ? "another envelope" : "another format";
  return `the resource had the same payload in ${difference} (${stored.text})`;
}

/** One store under test, from its first opening on. */
export class Scenario implements WatchHost {
  readonly context: ScenarioContext;
  readonly capabilities: Capabilities;
  readonly bodies: BodyFactory;
  readonly population: Population;
  model: Model = new Model();
  watches: Watches;
  /** One line for each thing that has happened. */
  readonly trace: string[] = [];
  /** What each skipped step needed. */
  readonly unmetNeeds: string[] = [];
  /** Limits of this scenario that the report should mention. */
  readonly notes: Set<string> = new Set();
  /** The store. Its `backend` is the first handle. */
  instance: Store;
  /** Additional handles. */
  others: StoreBackend[] = [];
  /** The handle that calls go to. */
  backend: StoreBackend;
  /**
   * False for a crash image or a store that others have written. The `cutPower` and `fail` hooks
   * need not work on those.
   */
  isOriginal = true;
  /**
   * Whether buffers are overwritten after they are applied or read. Stress scenarios always do
   * that.
   */
  overwrites = false;
  /** Its listener is called before each change to storage, if the subject has `steps`. */
  readonly steps: StorageSteps;
  /** References that were chosen because a store might confuse them. */
  readonly similarReferences: ResourceRef[] = [];
  /** The saved snapshots. */
  readonly snapshots: TakenSnapshot[] = [];
  /** For each handle, how many of the model's changes it is known to show. */
  readonly caughtUpTo: Map<StoreBackend, number> = new Map();
  #externalWriter: Promise<OutsideWriter> | undefined;
  /** The handle behind the external writer, if it is one. */
  #writerHandle: StoreBackend | undefined;
  /** Handles of earlier external writers. */
  readonly #retired: StoreBackend[] = [];
  /** The number of crash images that are being compared. */
  openImages = 0;
  #crashes = 0;

  /** Starts a scenario on a new store. */
  static async begin(context: ScenarioContext, random: Random): Promise<Scenario> {
    const steps: StorageSteps = { listener: undefined };
    const instance = await context.openAnother(() => steps.listener?.());
    return new Scenario(context, instance, random, steps);
  }

  private constructor(
    context: ScenarioContext,
    instance: Store,
    random: Random,
    steps: StorageSteps,
  ) {
    this.context = context;
    this.instance = instance;
    this.backend = instance.backend;
    this.steps = steps;
    this.capabilities = this.backend.capabilities;
    this.bodies = new BodyFactory(this.backend);
    this.population = populate(random, this.capabilities, fixturesOf(this.backend), this.isStress);
    this.watches = new Watches(this);
  }

  /** Whether the store can be reopened, and keeps its data when it is. */
  get isDurable(): boolean {
    return this.capabilities.durability !== "none" && this.context.subject.reopen !== undefined;
  }

  get isStress(): boolean {
    return this.context.isStress === true;
  }

  get canWatch(): boolean {
    return this.capabilities.verbs.includes("watch");
  }

  get canCrash(): boolean {
    return this.isDurable && this.context.subject.crash !== undefined && this.others.length === 0;
  }

  /** How many crash images may be open at once. A subject with `steps` gets one at every step. */
  get maxImages(): number {
    const { handles, hasSteps } = this.context;
    return hasSteps
      ? Infinity
      : Math.max(1, handles - (this.#externalWriter === undefined ? 1 : 2));
  }

  /**
   * Whether closing leaves no handle open. The external writer of a shared store may be a handle.
   */
  get isAlone(): boolean {
    const writerIsHandle =
      this.#externalWriter !== undefined && this.context.subject.outside === undefined;
    return this.others.length === 0 && !writerIsHandle;
  }

  /** Whether the store can change other than through the current handle. */
  get hasOtherWriters(): boolean {
    return this.others.length > 0 || this.capabilities.externalWrites;
  }

  get handles(): readonly StoreBackend[] {
    return [this.instance.backend, ...this.others];
  }

  /**
   * The hook for the next crash image, alternating between the two if possible; undefined if there
   * is none.
   */
  nextCrashHook(): "crash" | "cutPower" | undefined {
    if (!this.canCrash) return undefined;
    const canCutPower =
      this.capabilities.durability === "power-loss" && this.context.subject.cutPower !== undefined;
    return canCutPower && this.isOriginal && this.#crashes++ % 2 === 0 ? "cutPower" : "crash";
  }

  supports(precondition: Capabilities["preconditions"][number], { kind }: ResourceRef): boolean {
    return preconditionsOf(this.capabilities, kind).includes(precondition);
  }

  /** Another client of the store's system. */
  externalWriter(): Promise<OutsideWriter> {
    return (this.#externalWriter ??= this.#openWriter(this.instance.backend));
  }

  /**
   * Replaces the other client during an outage, which may have disconnected the old one too. A new
   * handle has every acknowledged write, and must not wait to agree with the one that is cut off.
   */
  async renewExternalWriter(): Promise<void> {
    if (this.#writerHandle !== undefined) this.#retired.push(this.#writerHandle);
    // Only the hook cuts other handles off. Those are closed after the step, which ends the outage.
    if (this.context.subject.disconnect === undefined) await this.closeRetiredWriters();
    this.#externalWriter = this.#openWriter();
    await this.#externalWriter;
  }

  async closeRetiredWriters(): Promise<void> {
    for (const handle of this.#retired.splice(0)) await this.awaitLongCall("close", handle.close());
  }

  async #openWriter(agreesWith?: StoreBackend): Promise<OutsideWriter> {
    if (this.context.subject.outside !== undefined || this.capabilities.sharing !== "shared")
      return await this.instance.outside();
    this.#writerHandle = await this.instance.openAgain();
    return throughHandle(this.#writerHandle, agreesWith ?? this.#writerHandle);
  }

  /** Makes the next `externalWriter` call open a new client. */
  forgetExternalWriter(): void {
    this.#externalWriter = undefined;
    this.#writerHandle = undefined;
  }

  /** Adds a line to the trace. The calls that follow are shown below it. */
  record(line: string): void {
    this.model.step = this.trace.push(line);
    const history = currentScope()?.history;
    if (history !== undefined) history.step = this.trace.length;
  }

  /**
   * Records that the current step cannot run. `need` completes the sentence "this step needs …".
   *
   * @param missing The hook that the subject lacks, if that is the reason.
   */
  skipStep(need: string, missing?: Hook): void {
    const { subject } = this.context;
    this.unmetNeeds.push(missing === undefined ? need : withHookCause(need, missing, subject));
  }

  /** Records that the current step cannot take its crash image. */
  skipCrashStep(): void {
    const lacksHook = this.isDurable && this.context.subject.crash === undefined;
    this.skipStep(needs.crash, lacksHook ? "crash" : undefined);
  }

  /**
   * Plans a write that changes the resource: a delete with probability `deletes` if it exists,
   * otherwise a new body.
   */
  change(random: Random, ref: ResourceRef, deletes = 0.35): Write {
    const isDelete = this.model.present.has(referenceKey(ref)) && random.chance(deletes);
    return { ref, entry: isDelete ? undefined : this.bodies.fresh(random, ref) };
  }

  /** Plans one change for each reference. */
  plan(random: Random, refs: readonly ResourceRef[], deletes?: number): readonly Write[] {
    return refs.map((ref) => this.change(random, ref, deletes));
  }

  /** A random reference from the population. */
  ref(random: Random): ResourceRef {
    return random.pick(this.population.refs);
  }

  /** A random format that the kind can be read in. */
  format(random: Random, kind: string): ResourceFormat {
    return random.pick(this.bodies.formats(kind));
  }

  /** The call's result. Fails if it rejects or does not settle in time. */
  async awaitCall<T>(what: string, call: Promise<T>): Promise<T> {
    return await withResultTimeout(assertResolves(call, what), `${what} did not settle`, 0.7);
  }

  /**
   * The result of a call that covers the whole store. It gets an extra 100 ms per resource, and for
   * `more` resources, because the suite sees no progress inside one `load` or `replaceAll`, or in a
   * backend without a Driver.
   */
  async awaitLongCall<T>(what: string, call: Promise<T>, more = 0): Promise<T> {
    const result = assertResolves(call, what);
    for (
      let left = this.model.present.size + more;
      left > resourcesWithoutExtraTime;
      left -= resourcesPerSecond
    ) {
      if ((await settleWithin(result, 1_000)) !== timedOut) break;
      noteProgress();
    }
    return await result;
  }

  /** Fails unless the call rejects with one of these codes and outcome `none`. */
  async assertRejected(
    what: string,
    call: Promise<unknown>,
    codes: readonly ErrorCode[],
    ref?: ResourceRef,
  ): Promise<BackendError> {
    const expected = { outcome: "none", ...(ref !== undefined && { ref }) } as const;
    const rejected = assertRejects(call, codes, what, expected);
    const error = await withResultTimeout(rejected, `${what} did not settle`, 0.7);
    // Generated values count up from 1,000,000.
    if (this.isStress && /value\W{1,6}1000\d{2}/.test(`${error.message} ${String(error.cause)}`))
      violate(
        "CORE-092",
        `${what}: the error contains a value from a manifest (CORE-092): ${error.message}`,
      );
    if (this.isStress && error.code !== "locked")
      enforcing("CORE-091", () => assertComplete(error, this.backend, what));
    return error;
  }

  apply(entry: Entry, condition?: Condition): Promise<void> {
    return this.write({ ref: entry.ref, entry }, condition);
  }

  delete(ref: ResourceRef, condition?: Condition): Promise<void> {
    return this.write({ ref, entry: undefined }, condition);
  }

  /** Makes a write, checks its result, and records it in the model. */
  write(write: Write, condition?: Condition): Promise<void> {
    return this.expect(write, this.issue(write, condition?.options), condition);
  }

  /**
   * Makes writes to different resources, `clients` at a time. With `random`, the clients are
   * staggered.
   */
  async writeAll(writes: readonly Write[], clients = 40, random?: Random): Promise<void> {
    await mapConcurrently(writes, clients, async (write) => {
      if (random !== undefined) await pause(random, random.pick(["callbacks", "turns"]));
      await this.write(write);
    });
  }

  /** Starts a write without checking its result or updating the model. */
  issue(
    { ref, entry }: Write,
    options?: Condition["options"],
    by: StoreBackend = this.backend,
  ): Promise<ApplyResult | void> {
    const rest = options === undefined ? [] : [options];
    if (entry === undefined) return awaitedLater(by.delete(ref, ...rest));
    // A view into a larger Buffer: its `slice` does not copy, and its `buffer` has extra bytes
    // (CORE-047).
    const body = Buffer.concat([Uint8Array.of(0), entry.body]).subarray(1);
    const call = awaitedLater(by.apply(entry.as, body, ...rest));
    if (!this.isStress && !this.overwrites) return call;
    const wasIntact = body.equals(entry.body);
    const copy = Buffer.from(body.fill("overwritten by the caller "));
    const assertIntact = (): void =>
      enforcing("CORE-047", () =>
        assert(wasIntact && body.equals(copy), "apply modified the caller's buffer (CORE-047)"),
      );
    return this.overwrites ? awaitedLater(call.finally(assertIntact)) : call;
  }

  /**
   * Checks the result of a write that is next in its resource's order, and records it in the model.
   */
  async expect(
    { ref, entry }: Write,
    call: Promise<ApplyResult | void>,
    { holds, text }: Omit<Condition, "options"> = unconditional,
    by: StoreBackend = this.backend,
  ): Promise<void> {
    const exists = this.model.present.has(referenceKey(ref));
    const verb =
      entry === undefined ? `delete ${describeReference(ref)}` : `apply ${describeEntry(entry)}`;
    const what = `${verb}${text}`;
    if (entry === undefined && !exists) {
      await this.assertRejected(`${what} (the resource does not exist)`, call, ["not_found"], ref);
    } else if (!holds) {
      const stored = this.model.present.get(referenceKey(ref))?.entry;
      const isSame = entry !== undefined && sameBytes(stored, entry);
      const state = `the resource ${exists ? "exists" : "does not exist"}${isSame ? " with the same bytes" : ""}`;
      await this.assertRejected(`${what} (${state})`, call, ["conflict"], ref);
    } else {
      const result = await this.awaitCall(what, call).catch((error: unknown) => {
        throw attribute(error, isMissing(error) ? "CORE-051" : undefined);
      });
      if (entry === undefined) this.model.write(referenceKey(ref), undefined, { by });
      else this.#checkApplied(entry, result as ApplyResult, what, by);
    }
  }

  /** Restores a snapshot, and records it in the model. */
  async restore({ bytes, entries, text }: TakenSnapshot): Promise<void> {
    const body = Buffer.from(bytes);
    await this.awaitLongCall(`restore of ${text}`, this.backend.restore(body), entries.size);
    enforcing("SNAP-012", () =>
      assertBytes(body, bytes, "restore modified the caller's buffer (SNAP-012)"),
    );
    this.overwriteBody({ body });
    this.model.restore(entries);
  }

  /** Overwrites a buffer that belongs to the caller (CORE-048), if this scenario does that. */
  overwriteBody({ body }: Pick<Resource, "body">): void {
    if (this.isStress || this.overwrites)
      Buffer.from(body.buffer, body.byteOffset, body.length).fill("overwritten by a reader ");
  }

  #checkApplied(
    entry: Entry,
    { ref, operation, revision }: ApplyResult,
    what: string,
    by: StoreBackend,
  ): void {
    const key = referenceKey(entry.ref);
    const present = this.model.present.get(key);
    const isSame = sameBytes(present?.entry, entry);
    const expected = present === undefined ? "created" : isSame ? "unchanged" : "replaced";
    if (operation !== expected) {
      const reason = describeStored(present?.entry, entry);
      violate(
        "CORE-040",
        `${what} (CORE-040): operation: expected "${expected}", got ${show(operation)}; ${reason}`,
      );
    }
    enforcing("CORE-040", () => assertReference(ref, entry.ref, what));
    if (isSame) this.model.learn(key, present as Present, revision, what);
    else this.model.write(key, entry, { revision, by });
  }
}
