/**
 * A lock for each job, held in a Nomad variable during a registration.
 *
 * Nomad 1.6 checks `EnforceIndex` before it appends to the Raft log, so simultaneous registrations
 * with the same index all succeed. The check-and-set of a variable is atomic. Handles that take the
 * lock therefore register one after another, and `EnforceIndex` refuses all but the first.
 */

import { createHash, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { ApiClient } from "../api/api-client.ts";
import { apiError, type ApiResponse, parseResponse } from "../api/api-error.ts";
import { type JobKey, keyOf, namespaceOf } from "./job.ts";

/** The path below which the lock variables are stored, in the namespace of their job. */
const lockDirectory = "engenho/locks";
const lockRemedy = `grant read, write and destroy on the variables ${lockDirectory}/*`;

/**
 * A lock that has not been renewed for this long is taken over. Each waiting handle measures the
 * time on its own clock, so the clocks of different hosts need not agree.
 */
const leaseMs = 5_000;
const renewEveryMs = 1_500;
const maxPollPauseMs = 100;
const maxReleaseTries = 4;
/** How long `close` waits for locks to be released. */
const closeTimeoutMs = 2_000;

/** Statuses with which Nomad's ACLs, or a proxy in front of it, refuse access to variables. */
const deniedStatuses: ReadonlySet<number> = new Set([403, 404, 405, 501]);

/** A lock from its acquisition to the end of its write. */
interface HeldLock {
  readonly job: JobKey;
  /** The last known index of its variable. */
  index: number;
  isHeld: boolean;
}

/** The locks of one handle. */
export class JobLocks {
  readonly #client: ApiClient;
  readonly #timeoutMs: number;
  /** Identifies this handle in the locks that it writes. */
  readonly #holder = randomUUID();
  /** Releases in flight, by job. A write returns without waiting for its release. */
  readonly #releases = new Map<string, Promise<void>>();
  /** Namespaces in which the token may not write locks. */
  readonly #denied = new Set<string>();
  /** Namespaces in which the token may write locks but not delete them. */
  readonly #undeletable = new Set<string>();

  constructor(client: ApiClient, timeoutMs: number) {
    this.#client = client;
    this.#timeoutMs = timeoutMs;
  }

  /** What the token's permissions keep the locks from doing, for `diagnostics()`. */
  get warnings(): readonly string[] {
    return [
      ...Array.from(
        this.#denied,
        (namespace) =>
          `the token cannot take locks in namespace ${namespace}, so writes with ifRevision are refused there: ${lockRemedy}`,
      ),
      ...Array.from(
        this.#undeletable,
        (namespace) =>
          `the token cannot release locks in namespace ${namespace}, so a job's next write waits ${leaseMs} ms: ${lockRemedy}`,
      ),
    ];
  }

  /**
   * Finds out whether the token may write locks in this namespace, without writing anything. Nomad
   * checks the permission first, and then refuses the request because `!` is not allowed in a path.
   */
  async probe(namespace: string, signal?: AbortSignal): Promise<void> {
    const { status } = await this.#client.send({
      method: "POST",
      path: `var/${lockDirectory}/!`,
      query: { namespace },
      body: { Items: { job: "none" } },
      signal,
    });
    if (deniedStatuses.has(status)) this.#denied.add(namespace);
  }

  /**
   * Runs `write` while holding the job's lock.
   *
   * @param needsLock If false, `write` also runs if the token may not write locks.
   * @throws BackendError `locked` if other handles hold the lock for the whole timeout, and
   *   `permission_denied` if it is needed and denied.
   */
  async hold<T>(job: JobKey, needsLock: boolean, write: () => Promise<T>): Promise<T> {
    await this.#releases.get(keyOf(job));
    const acquired = await this.#acquire(job);
    if (acquired === "denied" && needsLock) throw deniedError(job);
    if (acquired === "denied") return await write();

    const lock: HeldLock = { job, index: acquired, isHeld: true };
    // A renewal does not wait for the one before, whose response may take longer than the lease or
    // never arrive.
    const renewal = setInterval(() => void this.#renew(lock), renewEveryMs);
    try {
      const result = await write();
      this.#release(lock);
      return result;
    } catch (error) {
      // Nomad may still be processing a write whose outcome is unknown, so that lock is left to
      // expire.
      if (BackendError.is(error) && error.outcome === "none") this.#release(lock);
      throw error;
    } finally {
      lock.isHeld = false;
      clearInterval(renewal);
    }
  }

  /** Waits for the releases in flight. */
  async close(): Promise<void> {
    if (this.#releases.size === 0) return;
    const { promise: timedOut, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, closeTimeoutMs);
    await Promise.race([Promise.all(this.#releases.values()), timedOut]);
    clearTimeout(timer);
  }

  /** Returns the index of the lock variable. */
  async #acquire(job: JobKey): Promise<number | "denied"> {
    const deadline = performance.now() + leaseMs + this.#timeoutMs;
    let holder = { index: 0, since: performance.now() };
    for (let attempt = 1; ; attempt++) {
      const hasExpired = performance.now() - holder.since > leaseMs;
      const response = await this.#checkAndSet("POST", job, hasExpired ? holder.index : 0);
      if (deniedStatuses.has(response.status)) {
        this.#denied.add(namespaceOf(job));
        return "denied";
      }
      if (response.status !== 200 && response.status !== 409) throw apiError(response, "none");
      this.#denied.delete(namespaceOf(job));
      const index = indexOf(response);
      if (response.status === 200) return index;
      if (index !== holder.index) holder = { index, since: performance.now() };
      if (performance.now() > deadline)
        throw new BackendError("locked", "other handles keep the job locked; retry later");
      await sleep(Math.random() * Math.min(5 * 2 ** attempt, maxPollPauseMs));
    }
  }

  /** A failure is ignored: the write has been sent and cannot be withdrawn. */
  async #renew(lock: HeldLock): Promise<void> {
    try {
      let response = await this.#checkAndSet("POST", lock.job, lock.index);
      if (lock.isHeld && this.#isOwnConflict(response)) {
        lock.index = Math.max(lock.index, indexOf(response));
        response = await this.#checkAndSet("POST", lock.job, lock.index);
      }
      if (response.status === 200) lock.index = Math.max(lock.index, indexOf(response));
    } catch {
      // The next renewal tries again.
    }
  }

  /** Deletes the lock in the background. If that fails, the lock expires. */
  #release({ job, index }: HeldLock): void {
    const release = async (): Promise<void> => {
      let response = await this.#checkAndSet("DELETE", job, index);
      // Renewals in flight can still change the index. The next write of this job waits for this
      // release, so a lock with this holder is never a newer one.
      for (let tries = 1; tries < maxReleaseTries && this.#isOwnConflict(response); tries++)
        response = await this.#checkAndSet("DELETE", job, indexOf(response));
      if (response.status === 403) this.#undeletable.add(namespaceOf(job));
    };
    const released = release().catch(() => {});
    this.#releases.set(
      keyOf(job),
      released.then(() => void this.#releases.delete(keyOf(job))),
    );
  }

  /**
   * A conflict with this handle's own lock means that the response to a renewal is late or lost.
   */
  #isOwnConflict(response: ApiResponse): boolean {
    return response.status === 409 && holderOf(response) === this.#holder;
  }

  /** Writes or deletes the lock if it has this index. Index 0 means that it must not exist. */
  #checkAndSet(method: "POST" | "DELETE", job: JobKey, index: number): Promise<ApiResponse> {
    // A variable's path allows fewer characters than a job's ID, and at most 128.
    const name = createHash("sha256").update(job.ID).digest("hex");
    return this.#client.send({
      method,
      path: `var/${lockDirectory}/${name}`,
      query: { namespace: namespaceOf(job), cas: String(index) },
      // Nomad skips a write that changes nothing, and a renewal must change the index.
      body:
        method === "POST"
          ? { Items: { job: job.ID, holder: this.#holder, at: new Date().toISOString() } }
          : undefined,
    });
  }
}

function deniedError(job: JobKey): BackendError {
  const reason =
    `ifRevision needs a lock, which the token cannot take in namespace ${namespaceOf(job)}; ${lockRemedy}, ` +
    "or set lock: false (in an address: ?lock=false) if no other handle writes";
  return new BackendError("permission_denied", reason, { outcome: "none" });
}

function holderOf({ text }: ApiResponse): string | undefined {
  return (parseResponse(text, "none") as { readonly Items?: { readonly holder?: string } | null })
    .Items?.holder;
}

function indexOf({ text }: ApiResponse): number {
  return (parseResponse(text, "none") as { readonly ModifyIndex: number }).ModifyIndex;
}
