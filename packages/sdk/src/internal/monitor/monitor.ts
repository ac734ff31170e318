/** What the operator of a face sees: health checks, metrics and log lines. */

import { SharedCall } from "../../backend/async/shared-call.ts";
import { deniedAdvice, hasOwnAdvice } from "../../backend/cache/damage.ts";
import { type Clock, systemClock } from "../../backend/index.ts";
import { BackendError, type Diagnostics, type StoreBackend } from "../../contract/index.ts";
import { withThrowPlace } from "../../plugins/thrown-at.ts";
import { visible } from "../visible.ts";
import { counter, gauge, metricsText, processMetrics, RequestMetrics } from "./metrics.ts";
import { RateLimit } from "./rate-limit.ts";
import {
  failureOf,
  isDisconnected,
  probe,
  problemsOf,
  rollbackCount,
  rollbacksOf,
} from "./store-health.ts";

/** How often the store's diagnostics are read, and how often an unavailable store is tried. */
const checkMs = 1_000;
const outageLinesPerMinute = 10;
/** `engenho doctor` lists the others. */
const maxDamagedLines = 20;
/** A client chooses the target, so its length must not decide the size of the log. */
const maxTargetLength = 300;

const healthPath = /^\/(healthz|livez|readyz)(?:\/(ping|store))?$/;

/** The options that every face has for its operator. */
export interface MonitorOptions {
  /** Receives a line for each outage, recovery, damaged entry and kind of server error. */
  readonly log?: (line: string) => void;
  /** Whether `log` also receives a line for each request. */
  readonly logRequests?: boolean;
  /** Called once if the store has failed for good, and must be opened again. */
  readonly onStoreFailure?: (error: BackendError) => void;
}

/** A request that has been answered. `verb`, `resource` and `code` must each have few values. */
export interface AnsweredRequest {
  readonly verb: string;
  readonly resource: string;
  readonly code: string;
  /** The URL or the key, for the log. */
  readonly target: string;
  /** The value of `performance.now()` when the request arrived. */
  readonly startedAt: number;
  /** Set if the server is at fault. Each kind is logged at most once a minute. */
  readonly failure?: Failure | undefined;
}

interface Failure {
  readonly kind: string;
  readonly message: string;
  /** What was thrown. If it is an `internal` error, the log says where. */
  readonly cause?: unknown;
}

/** The response to a health check or to a request for metrics. */
export interface MonitorReply {
  readonly code: number;
  readonly contentType: string;
  readonly body: string;
}

/** Whether the path is that of a health check, which load balancers request without a token. */
export function isHealthPath(path: string): boolean {
  return healthPath.test(path);
}

/** Follows one store and the requests that a face answers from it. */
export class Monitor {
  readonly #store: StoreBackend;
  readonly #options: MonitorOptions;
  readonly #clock: Clock;
  readonly #requests = new RequestMetrics();
  readonly #failureLimits = new Map<string, RateLimit>();
  readonly #outageLimit: RateLimit;
  readonly #probe: SharedCall<void>;
  readonly #loggedDamage = new Set<string>();
  #loggedProblems: readonly string[] = [];
  /** Why the last probe failed. */
  #outage: string | undefined;
  #isOutageLogged = false;
  #timer: unknown;
  #isClosed = false;

  constructor(store: StoreBackend, options: MonitorOptions, clock: Clock = systemClock) {
    this.#store = store;
    this.#options = options;
    this.#clock = clock;
    this.#outageLimit = new RateLimit(clock, outageLinesPerMinute);
    this.#probe = new SharedCall(
      async () => {
        this.#outage = await probe(store);
        this.#logOutage();
      },
      () => false,
    );
    if (options.log !== undefined || options.onStoreFailure !== undefined) this.#check();
  }

  /** Writes one line to the log, without control characters. */
  log(line: string): void {
    if (!this.#isClosed) this.#options.log?.(visible(line));
  }

  /** Counts a request, and logs it if it failed or if requests are logged. */
  record({ verb, resource, code, target, startedAt, failure }: AnsweredRequest): void {
    const ms = performance.now() - startedAt;
    this.#requests.add(verb, resource, code, ms / 1_000);
    if (this.#options.logRequests !== true && failure === undefined) return;
    const request = `${verb} ${target.slice(0, maxTargetLength)} ${code}`;
    if (this.#options.logRequests === true) this.log(`${request} ${ms.toFixed(1)} ms`);
    if (failure === undefined) return;
    const kind = `${code} ${failure.kind}`;
    const limit = this.#failureLimits.getOrInsertComputed(
      kind,
      () => new RateLimit(this.#clock, 1),
    );
    const omitted = limit.take();
    if (omitted !== undefined) {
      const others = omitted === 0 ? "" : ` (and ${omitted} more since the last such line)`;
      const message = withThrowPlace(failure.message, failure.cause);
      this.log(`error: ${request}: ${message}${others}`);
    }
  }

  /** Call it when the store did not answer a request. It finds out whether an outage has begun. */
  suspectOutage(): void {
    if (this.#outage === undefined && this.#probe.isIdle) void this.#probe.result();
  }

  /** Answers `/livez`, `/readyz`, `/healthz` and `/metrics`. Returns undefined for other paths. */
  answer(path: string): Promise<MonitorReply> | undefined {
    if (path === "/metrics") return Promise.resolve(this.#metrics());
    const [, endpoint, check] = healthPath.exec(path) ?? [];
    return endpoint === undefined ? undefined : this.#health(endpoint, check);
  }

  /** Stops the checks and the log. */
  close(): void {
    this.#isClosed = true;
    this.#clock.clearTimeout(this.#timer);
  }

  async #health(endpoint: string, check: string | undefined): Promise<MonitorReply> {
    const contentType = "text/plain; charset=utf-8";
    // A restart does not end an outage, so an outage must not fail the liveness check.
    const isProbed = endpoint !== "livez" && check !== "ping";
    if (isProbed) await this.#probe.result();
    const hasFailed = failureOf(this.#store.diagnostics()) !== undefined;
    const isHealthy = check === "ping" || !(hasFailed || (isProbed && this.#outage !== undefined));
    if (isHealthy) return { code: 200, contentType, body: "ok" };
    // These paths need no token, and the reason can name hosts and files.
    const body = `[-]store failed: the server's log has the reason\n${endpoint} check failed\n`;
    return { code: 503, contentType, body };
  }

  #metrics(): MonitorReply {
    const diagnostics = this.#store.diagnostics();
    const { resources, damaged } = diagnostics.counts;
    const isUp = this.#outage === undefined && failureOf(diagnostics) === undefined;
    const body = metricsText([
      ...this.#requests.metrics(),
      gauge("engenho_store_up", "1 unless the store is unavailable or has failed.", Number(isUp)),
      gauge("engenho_store_resources", "Stored resources.", resources),
      gauge("engenho_store_damaged_entries", "Entries that cannot be read.", damaged),
      gauge(
        "engenho_store_problems",
        "Problems that the store reports, such as a failing clean-up.",
        problemsOf(diagnostics).length,
      ),
      counter(
        "engenho_store_rollbacks_total",
        "Times that the store has lost acknowledged writes.",
        rollbackCount(diagnostics),
      ),
      ...processMetrics(),
    ]);
    return { code: 200, contentType: "text/plain; version=0.0.4; charset=utf-8", body };
  }

  /** While all is well this does no I/O, because some systems charge for each request. */
  #check(): void {
    const diagnostics = this.#store.diagnostics();
    if (diagnostics.state === "closed") return;
    const failure = failureOf(diagnostics);
    if (failure !== undefined) return this.#fail(failure);
    this.#logDamage(diagnostics);
    this.#logProblems([...problemsOf(diagnostics), ...rollbacksOf(diagnostics)]);
    const isInDoubt = this.#outage !== undefined || isDisconnected(diagnostics);
    if (isInDoubt && this.#probe.isIdle) void this.#probe.result();
    this.#logOutage();
    const timer = this.#clock.setTimeout(() => this.#check(), checkMs);
    (timer as Partial<NodeJS.Timeout>).unref?.();
    this.#timer = timer;
  }

  #fail(reason: string): void {
    const { onStoreFailure } = this.#options;
    if (onStoreFailure === undefined) this.log(`error: ${reason}`);
    else onStoreFailure(new BackendError("unavailable", reason, { retryable: false }));
  }

  /** If the limit holds a line back, a later check writes it, so the last line ends up true. */
  #logOutage(): void {
    const isOutage = this.#outage !== undefined;
    if (isOutage === this.#isOutageLogged || this.#outageLimit.take() === undefined) return;
    this.#isOutageLogged = isOutage;
    this.log(
      isOutage
        ? `error: the store is unavailable: ${this.#outage}`
        : "the store is available again",
    );
  }

  #logProblems(problems: readonly string[]): void {
    for (const problem of problems)
      if (!this.#loggedProblems.includes(problem)) this.log(`warning: ${problem}`);
    this.#loggedProblems = problems;
  }

  #logDamage({ damaged }: Diagnostics): void {
    if (damaged.length === 0) this.#loggedDamage.clear();
    const found = damaged.filter(({ where }) => !this.#loggedDamage.has(where));
    for (const { where } of found) this.#loggedDamage.add(where);
    for (const { where, reason, denied } of found.slice(0, maxDamagedLines)) {
      const advice = denied === true ? deniedAdvice : "apply or delete its object to repair it";
      if (hasOwnAdvice(reason)) this.log(`warning: ${where}: ${reason}`);
      else this.log(`warning: ${where} is damaged: ${reason}; ${advice}`);
    }
    if (found.length > maxDamagedLines) {
      const count = found.length - maxDamagedLines;
      this.log(`warning: ${count} more entries are damaged: engenho doctor lists them`);
    }
  }
}
