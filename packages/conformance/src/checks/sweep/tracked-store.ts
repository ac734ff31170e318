/** A store under faults: its handles, what it may hold, and the waits for it to recover. */

import { AssertionError } from "node:assert";
import {
  type ApplyResult,
  BackendError,
  type Capabilities,
  type ReadOptions,
  type Resource,
  type StoreBackend,
  type WriteOptions,
} from "@engenho/sdk";
import type { Context, Store } from "../../stores/context.ts";
import { backendErrorIn } from "../../stores/history/fault-judge.ts";
import { aiming, type AimingRelay } from "../../stores/relay/relay.ts";
import { isSkip } from "../../stores/skip-signal.ts";
import { unblockedNow } from "../../stores/timing/blocked-time.ts";
import { withRecoveryTimeout } from "../../stores/timing/result-timeout.ts";
import { errorLine } from "../../subject/error-line.ts";
import { fail, rejection } from "../assertions.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import { wait } from "../scenarios/pause.ts";
import { Random } from "../scenarios/random.ts";
import { probeName, probeStore } from "../still-works.ts";
import { failIfStuck, RecoveryAttempts } from "../stuck-handle.ts";
import { Mirror } from "./mirror.ts";
import { type OpenWrite, PossibleState, type Values } from "./possible-state.ts";

/** What the stores of one check share. */
export interface Lanes {
  readonly context: Context;
  /**
   * Counts the long faults that have ended. Each restarts the time limits of all stores, because a
   * held transaction may lock more than its own store.
   */
  progress: number;
  /** Set once one of them has failed. */
  isStopped: boolean;
}

/** How long a handle that need not reconnect gets to do so, in milliseconds. */
const optionalReconnectMs = 2_000;

const targetNames = 20;

export class TrackedStore {
  readonly instance: Store;
  readonly lanes: Lanes;
  readonly capabilities: Capabilities;
  readonly fixtures: Fixtures;
  readonly relay: AimingRelay | undefined;
  readonly random: Random;
  /** What has happened last. Every failure message starts with it. */
  situation = "before any fault";
  /** Whether the handle must recover or report that it has failed. If not, it is just reopened. */
  mustReconnect: boolean;
  readonly #state = new PossibleState();
  /** Whether handles see each other's writes. Otherwise only a reopen shows what is stored. */
  readonly #follows: boolean;
  #reconnectMs = optionalReconnectMs;
  #witness: StoreBackend | undefined;
  /** A new handle that takes the place of the first, to find out whether that one is stuck. */
  #standIn: StoreBackend | undefined;
  #mirror: Mirror | undefined;
  #values = 0;
  #targets = 0;

  constructor(instance: Store, lanes: Lanes, seed: number) {
    const { capabilities, subject } = lanes.context;
    this.instance = instance;
    this.lanes = lanes;
    this.capabilities = capabilities;
    this.fixtures = new Fixtures(capabilities, subject);
    this.relay = aiming(instance.relay);
    this.random = new Random(seed);
    this.#follows = capabilities.sharing === "shared" && capabilities.externalWrites;
    this.mustReconnect = this.#follows;
  }

  get backend(): StoreBackend {
    return this.#standIn ?? this.instance.backend;
  }

  /** Every name that was ever written. */
  get names(): readonly string[] {
    return this.#state.names;
  }

  /** The names that exist, unless a delete or restore is still open. */
  get present(): readonly string[] {
    return this.#state.present;
  }

  /** A value that was never used, padded to this length with text that compresses badly. */
  newValue(label: string, length = 0): string {
    const padding = Buffer.from(this.random.bytes(length >> 1)).toString("hex");
    return `${label}_${++this.#values}${padding}`;
  }

  newName(label: string): string {
    return `${label}-${++this.#values}`;
  }

  /** Names take turns, because a broken write may leave its resource locked for some seconds. */
  nextTarget(): string {
    return `target-${this.#targets++ % targetNames}`;
  }

  /** Makes a write, and records what its result says about the store. */
  async track<T>(write: OpenWrite, call: () => Promise<T>): Promise<T> {
    this.#state.begin(write);
    try {
      const result = await call();
      this.#state.acknowledge(write);
      return result;
    } catch (error) {
      if (BackendError.is(error) && error.outcome === "none") this.#state.refuse(write);
      throw error;
    }
  }

  apply(
    name: string,
    value: string,
    options: WriteOptions = {},
    backend: StoreBackend = this.backend,
  ): Promise<ApplyResult> {
    const { format, body } = this.fixtures.manifest({ name, value });
    const isConditional = options.ifRevision !== undefined;
    const write = { values: new Map([[name, value]]), isConditional };
    return this.track(write, () => backend.apply(format, body, options));
  }

  /** Writes until a write is acknowledged. Reopens a store that may have lost its lock. */
  write(name: string, label: string, length = 0): Promise<ApplyResult> {
    return this.#retryOrReopen("the handle did not write again", () =>
      this.apply(name, this.newValue(label, length)),
    );
  }

  /** Like `write`, through a second handle that does not use the relay. */
  async writeAsOther(name: string, length = 0): Promise<ApplyResult> {
    const witness = await this.witness();
    return await this.retry("another handle could not write", () =>
      this.apply(name, this.newValue("theirs", length), {}, witness),
    );
  }

  async witness(): Promise<StoreBackend> {
    const open = (): Promise<StoreBackend> => this.instance.openAgain();
    return (this.#witness ??= await this.retry("a second handle did not open", open));
  }

  /** Lists once. A wrong result fails the check, or is a plain error if reads may lag. */
  async list(options: ReadOptions = {}, backend: StoreBackend = this.backend): Promise<Values> {
    const earlier = this.#state.copy();
    const { kind, format } = this.fixtures;
    const shown = this.#valuesOf((await backend.list(kind, "default", format, options)).items);
    const wrong = this.#state.contradiction(shown, earlier);
    if (wrong === undefined) return shown;
    const problem = `${backend === this.#witness ? "another handle" : "the store"} lists ${wrong}`;
    if (this.#follows && this.capabilities.reads !== "linearizable") throw new Error(problem);
    return fail(`${this.situation}; then ${problem}`);
  }

  /** Replaces the watch that `verify` compares, and returns once it has its initial state. */
  async watch(): Promise<Mirror> {
    const old = this.#mirror;
    this.#mirror = undefined;
    await old?.close();
    return (this.#mirror = await Mirror.open(this.backend, this.fixtures));
  }

  /** Makes one attempt to open the first handle again. */
  open(): Promise<StoreBackend> {
    this.#mirror = undefined;
    return this.instance.reopen();
  }

  /** The system may need a moment to release the old handle's lock. */
  async reopen(): Promise<void> {
    await this.retry("the store did not open again", () => this.open());
  }

  /** Waits until the handle writes again. */
  async recover(): Promise<void> {
    await this.write("probe", "probe");
  }

  /**
   * Compares the handle, its watch and the system with the results so far. Returns the state.
   *
   * @param hasOpenedInFault Whether the handle comes from an open that a fault has hit.
   */
  async verify(hasOpenedInFault = false): Promise<Values> {
    // Read first, because a write can repair a wrong state, or make the store fail and hide it.
    const failure = await this.within(rejection(this.list()), "a list did not settle");
    if (failure?.value instanceof AssertionError) throw failure.value;
    await this.recover();
    if (hasOpenedInFault) await this.#probe();
    const shown = await this.verifyOpenHandles();
    return this.#follows ? shown : await this.verifyReopened();
  }

  /** The part of `verify` that keeps the handle. */
  async verifyOpenHandles(): Promise<Values> {
    if (!this.#follows) return await this.#observe();
    // The handle's own writes can succeed while its change stream is dead.
    await this.writeAsOther("theirs");
    await this.#observe(await this.witness());
    const shown = await this.#observe();
    if (this.capabilities.verbs.includes("watch"))
      await this.retry("the handle's watch did not catch up", () => this.#compareMirror());
    return shown;
  }

  /** Compares what a new handle loads, which may differ from what the change stream has said. */
  async verifyReopened(): Promise<Values> {
    // Without durability, a shared store may end with its last handle.
    if (this.capabilities.durability === "none") await this.witness();
    await this.reopen();
    return await this.#observe();
  }

  /** Fails unless the promise settles within `--timeout`. */
  within<T>(promise: Promise<T>, problem: string): Promise<T> {
    return withRecoveryTimeout(promise, () => `${this.situation}; ${problem}`, this.lanes);
  }

  /**
   * Repeats a call for as long as `--timeout`. A pool may hold several broken connections, so one
   * success does not show that the next call will work.
   */
  async retry<T>(problem: string, call: () => Promise<T>): Promise<T> {
    let isOver = false;
    let lastError = "";
    const attempts = new RecoveryAttempts();
    const repeat = async (): Promise<T> => {
      for (let pauseMs = 5; ; pauseMs = Math.min(2 * pauseMs, 250)) {
        try {
          return await call();
        } catch (error) {
          if (error instanceof AssertionError || isSkip(error)) throw error;
          if (backendErrorIn(error)?.code === "corrupt")
            fail(`${this.situation}; then the store is damaged: ${errorLine(error)}`, error);
          lastError = ` (${errorLine(error)})`;
          attempts.rejected(error);
          await wait(pauseMs);
          if (isOver || this.lanes.isStopped) throw error;
        }
      }
    };
    try {
      const describe = (): string => `${this.situation}; ${problem}${lastError}`;
      return await withRecoveryTimeout(repeat(), describe, this.lanes);
    } catch (ending) {
      isOver = true;
      if (this.#standIn !== undefined || !attempts.wereRefused(ending)) throw ending;
      // The new handle needs the witness's share of the limit.
      await this.within(Promise.allSettled([this.#witness?.close()]), "close did not settle");
      await failIfStuck(`${this.situation}; ${problem}`, this.instance, (fresh) => {
        this.#standIn = fresh;
        return call();
      });
      throw ending;
    }
  }

  /** Each attempt has a resource of its own, because an earlier one's write may arrive late. */
  #probe(): Promise<void> {
    return this.#retryOrReopen("the handle did not write, read and delete", () => {
      const name = this.newName(probeName);
      return probeStore(this.instance, { when: this.situation, name, lockRule: "CORE-120" });
    });
  }

  #retryOrReopen<T>(problem: string, call: () => Promise<T>): Promise<T> {
    const started = unblockedNow();
    let needsReopen = false;
    return this.retry(problem, async () => {
      if (needsReopen) await this.open();
      needsReopen = false;
      try {
        return await call();
      } catch (error) {
        needsReopen = BackendError.is(error) && this.#hasGivenUp(error, unblockedNow() - started);
        throw error;
      }
    });
  }

  #hasGivenUp(error: BackendError, waitedMs: number): boolean {
    if (this.backend.diagnostics().state === "failed") {
      if (!this.#follows) return true;
      fail(`${this.situation}; then the handle failed for good: ${errorLine(error)}`, error);
    }
    if (this.mustReconnect || waitedMs < this.#reconnectMs) return false;
    this.#reconnectMs = 0;
    this.lanes.context.note(
      "after a fault, a handle neither wrote again soon nor reported that it had failed, so it was reopened",
    );
    return true;
  }

  async #observe(backend?: StoreBackend): Promise<Values> {
    const shown = await this.#retryOrReopen("reads did not recover", () => this.list({}, backend));
    if (this.capabilities.reads === "linearizable") this.#state.observe(shown);
    return shown;
  }

  async #compareMirror(): Promise<void> {
    const mirror = this.#mirror?.hasRejected === false ? this.#mirror : await this.watch();
    const wrong = this.#state.contradiction(this.#valuesOf([...mirror.resources.values()]));
    if (wrong !== undefined) throw new Error(`it shows ${wrong}`);
  }

  #valuesOf(resources: readonly Resource[]): Values {
    return new Map(
      resources
        .filter(({ ref }) => !ref.name.startsWith(probeName))
        .map((each) => [each.ref.name, this.fixtures.valueOf(each) ?? "unreadable"]),
    );
  }
}
