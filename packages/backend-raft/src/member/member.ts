/** Starts this node's etcd process, restarts it when it exits, and stops it. */

import { setTimeout as sleep } from "node:timers/promises";
import { etcdEnvironment } from "./etcd-program.ts";
import { type SupervisedProcess, startSupervised } from "./supervisor.ts";
import type { LogFile } from "./log-file.ts";
import { adviceFor } from "./log-line.ts";

/** The status of this node's etcd process. */
export interface RaftMemberStatus {
  /** This node's id. */
  readonly nodeId: string;
  /** The URL on which it listens for clients. */
  readonly clientUrl: string;
  /** The path of etcd's log file. */
  readonly logFile: string;
  /** `restarting` means that etcd exited unexpectedly and will be started again after a backoff. */
  readonly state: "running" | "restarting" | "stopped";
  /** The process id, or null if etcd is not running. */
  readonly pid: number | null;
  /** The number of unexpected exits since the store was opened. */
  readonly restarts: number;
  /** The exit status and logged error of the last unexpected exit, or null if there was none. */
  readonly lastEnd: string | null;
}

/** The restart backoff starts short and doubles up to the maximum. */
const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 10_000;
/** The backoff resets once etcd has run for this long. */
const STABLE_MS = 10_000;

/** A member that is kept running until it is stopped. */
export class Member {
  readonly #node: Pick<RaftMemberStatus, "nodeId" | "clientUrl">;
  readonly #command: readonly string[];
  readonly #log: LogFile;
  readonly #stopping = new AbortController();
  #process: SupervisedProcess | undefined;
  #beganAt = 0;
  #logBegan = 0;
  #restarts = 0;
  #consecutiveExits = 0;
  #lastEnd: string | null = null;
  #advice: string | undefined;
  #loop: Promise<void> | undefined;

  constructor(
    node: Pick<RaftMemberStatus, "nodeId" | "clientUrl">,
    command: readonly string[],
    log: LogFile,
  ) {
    this.#node = { nodeId: node.nodeId, clientUrl: node.clientUrl };
    this.#command = command;
    this.#log = log;
  }

  start(): void {
    this.#loop ??= this.#keepRunning();
  }

  /** Stops etcd and resolves when it has exited. Idempotent. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#process?.stop();
    await this.#loop;
  }

  get status(): RaftMemberStatus {
    return {
      ...this.#node,
      logFile: this.#log.path,
      state: this.#state(),
      pid: this.#process?.pid ?? null,
      restarts: this.#restarts,
      lastEnd: this.#lastEnd,
    };
  }

  /** The number of consecutive exits without a stable run in between. */
  get consecutiveExits(): number {
    return this.#isStable() ? 0 : this.#consecutiveExits;
  }

  /** Whether etcd exited with an error that a restart cannot fix. */
  get hasFatalError(): boolean {
    return this.consecutiveExits > 0 && this.#advice !== undefined;
  }

  /** Describes recent exits in one line. Undefined while etcd runs normally. */
  get exitSummary(): string | undefined {
    if (this.consecutiveExits === 0) return undefined;
    const times = this.#consecutiveExits === 1 ? "" : ` ${this.#consecutiveExits} times in a row`;
    const advice = this.#advice === undefined ? "" : `: ${this.#advice}`;
    return `this node's etcd exited${times} (${this.#lastEnd})${advice}; its log is ${this.#log.path}`;
  }

  /** The most relevant error logged by the current or last process. */
  loggedError(): Promise<string | undefined> {
    return this.#log.loggedError(this.#logBegan);
  }

  async #keepRunning(): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      const end = await this.#runOnce();
      if (signal.aborted) return;
      this.#lastEnd = end;
      this.#restarts++;
      this.#consecutiveExits = this.#isStable() ? 1 : this.#consecutiveExits + 1;
      this.#beganAt = 0;
      const pause = Math.min(FIRST_PAUSE_MS * 2 ** (this.#consecutiveExits - 1), LONGEST_PAUSE_MS);
      await sleep(pause, undefined, { signal }).catch(() => {});
    }
  }

  /** Runs etcd once and resolves with a description of its exit. */
  async #runOnce(): Promise<string> {
    try {
      this.#logBegan = await this.#log.begin();
      const logFile = this.#log.path;
      this.#process = await startSupervised(this.#command, {
        environment: etcdEnvironment(),
        logFile,
      });
      this.#beganAt = performance.now();
      if (this.#stopping.signal.aborted) await this.#process.stop();
      const end = await this.#process.ended;
      this.#process = undefined;
      // A signal comes from outside, so the log does not explain it.
      const loggedError = end.startsWith("SIG") ? undefined : await this.loggedError();
      this.#advice = adviceFor(loggedError);
      return loggedError === undefined ? end : `${end}: ${loggedError}`;
    } catch (error) {
      this.#advice = undefined;
      return error instanceof Error ? error.message : String(error);
    }
  }

  #isStable(): boolean {
    return this.#beganAt > 0 && performance.now() - this.#beganAt > STABLE_MS;
  }

  #state(): RaftMemberStatus["state"] {
    if (this.#process !== undefined) return "running";
    return this.#stopping.signal.aborted ? "stopped" : "restarting";
  }
}
