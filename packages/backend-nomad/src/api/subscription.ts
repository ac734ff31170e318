/**
 * One subscription to job events, which may take several connections.
 *
 * Since February 2025, Nomad replaces the namespace `*` by the namespaces that exist at that
 * moment, and refuses it unless the token may read all of them. So a refused subscription falls
 * back to one connection for each readable namespace, and it connects again when a new namespace
 * turns out to send no events.
 */

import { setMaxListeners } from "node:events";
import { BackendError } from "@engenho/sdk";
import { type Job, namespaceOf } from "../jobs/job.ts";
import type { ApiClient } from "./api-client.ts";
import { parseResponse } from "./api-error.ts";
import { NamespaceCoverage } from "./namespace-coverage.ts";
import { followNamespaces, listNamespaces } from "./namespaces.ts";

export interface JobEvent {
  readonly Type: string;
  readonly Index: number;
  readonly Payload: { readonly Job: Job };
}

/** The events of one line of the stream. A heartbeat has none. */
export type Batch = readonly JobEvent[];

/** @param length The length of the line that the batch came from. */
type Publish = (batch: Batch, length: number) => void;

/** Nomad refuses a stream with status 403. The newest releases send status 200 and hang up. */
type Refusal = "denied" | "closed";

/** Each takes one of the 100 connections that Nomad accepts from a client address by default. */
const maxSeparateNamespaces = 16;
/** How long writes wait for the first heartbeat, which a buffering proxy may hold back. */
const greetingTimeoutMs = 5_000;

export class Subscription {
  readonly #client: ApiClient;
  readonly #namespace: string;
  readonly #from: number;
  readonly #publish: Publish;
  /** The last index that was published, by namespace. A new connection repeats recent events. */
  readonly #published = new Map<string, number>();
  /** Resolves when Nomad has first accepted or refused the subscription. */
  readonly #answered = Promise.withResolvers<void>();
  #refusal: BackendError | undefined;
  /** The namespaces that the token may see, but whose events it may not read. */
  #refused: ReadonlySet<string> = new Set();
  #coverage = new NamespaceCoverage();
  /** The namespace of the one connection whose heartbeats are published. */
  #heartbeatSource: string | undefined;

  constructor(client: ApiClient, namespace: string, from: number, publish: Publish) {
    this.#client = client;
    this.#namespace = namespace;
    this.#from = from;
    this.#publish = publish;
  }

  /** Publishes batches until the server or the signal ends the subscription. */
  async run(signal: AbortSignal): Promise<void> {
    const timer = setTimeout(this.#answered.resolve, greetingTimeoutMs);
    try {
      for (;;) {
        await this.#connect(AbortSignal.any([signal, this.#coverage.ended]));
        if (signal.aborted || !this.#coverage.hasGap) return;
        this.#coverage = this.#coverage.forNextConnection();
      }
    } finally {
      clearTimeout(timer);
      this.#answered.resolve();
    }
  }

  /** Makes sure that the event at this index, which Nomad has already published, can arrive. */
  expect(namespace: string, index: number): void {
    if (this.#namespace === "*") this.#coverage.expect(namespace, index);
  }

  isRefused(namespace: string): boolean {
    return this.#refused.has(namespace);
  }

  /** @throws BackendError If Nomad refuses the events of this namespace. */
  async checkAccepted(namespace: string): Promise<void> {
    await this.#answered.promise;
    if (this.#refusal !== undefined) throw this.#refusal;
    if (this.isRefused(namespace)) throw refusalError("denied", namespace);
  }

  async #connect(signal: AbortSignal): Promise<void> {
    const coverage = this.#coverage;
    const onAccepted = (): void => {
      this.#answered.resolve();
      if (this.#namespace !== "*") return;
      coverage.start();
      const listing = AbortSignal.any([signal, coverage.complete]);
      void followNamespaces(this.#client, listing, (names) => coverage.onListed(names));
    };
    this.#heartbeatSource = undefined;
    try {
      const refusal = await this.#read(this.#namespace, signal, () => {
        this.#refused = new Set();
        onAccepted();
      });
      if (refusal === undefined) return;
      if (this.#namespace !== "*") this.#refuse(refusalError(refusal, this.#namespace));
      await this.#readSeparately(refusal, signal, onAccepted);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      coverage.end();
    }
  }

  /** Reads every namespace on a connection of its own. Returns when one of them ends. */
  async #readSeparately(
    refusalOfAll: Refusal,
    signal: AbortSignal,
    onAccepted: () => void,
  ): Promise<void> {
    const { names } = await listNamespaces(this.#client, signal);
    if (names.length === 0 || names.length > maxSeparateNamespaces)
      this.#refuse(refusalError(refusalOfAll, "*"));
    setMaxListeners(0, signal);
    const refused = new Set<string>();
    let unanswered = names.length;
    const end = Promise.withResolvers<void>();
    const onAnswer = (): void => {
      if (--unanswered > 0) return;
      if (refused.size === names.length) return end.resolve();
      this.#refused = refused;
      onAccepted();
    };
    for (const namespace of names) {
      this.#coverage.add(namespace);
      this.#read(namespace, signal, onAnswer).then((refusal) => {
        if (refusal === undefined) return end.resolve();
        refused.add(namespace);
        return onAnswer();
      }, end.reject);
    }
    await end.promise;
    if (refused.size === names.length) this.#refuse(refusalError(refusalOfAll, "*"));
  }

  /** Reads one connection to its end. Returns undefined unless Nomad refused it. */
  async #read(
    namespace: string,
    signal: AbortSignal,
    onAccepted: () => void,
  ): Promise<Refusal | undefined> {
    const query = { namespace, topic: "Job", index: String(this.#from) };
    let isAccepted = false;
    try {
      for await (const line of this.#client.lines({ path: "event/stream", query }, signal)) {
        // Nomad writes a plain-text reason when it ends a stream, as it does after a restore.
        if (signal.aborted || (isAccepted && !line.startsWith("{"))) break;
        const { Events = [] } = parseResponse(line, "none") as { readonly Events?: Batch };
        if (!isAccepted) onAccepted();
        isAccepted = true;
        this.#heartbeatSource ??= namespace;
        if (Events.length > 0) this.#onEvents(Events, line.length);
        else if (this.#heartbeatSource === namespace) this.#publish([], line.length);
      }
    } catch (error) {
      if (BackendError.is(error, "permission_denied")) return "denied";
      throw error;
    }
    return isAccepted || signal.aborted ? undefined : "closed";
  }

  #onEvents(events: Batch, length: number): void {
    const fresh = events.filter(
      ({ Index, Payload }) => Index > (this.#published.get(namespaceOf(Payload.Job)) ?? 0),
    );
    for (const { Index, Payload } of fresh) this.#published.set(namespaceOf(Payload.Job), Index);
    if (fresh.length > 0) this.#publish(fresh, length);
    for (const { Index, Payload } of events)
      this.#coverage.onEvent(namespaceOf(Payload.Job), Index);
  }

  #refuse(error: BackendError): never {
    this.#refusal = error;
    throw error;
  }
}

function refusalError(refusal: Refusal, namespace: string): BackendError {
  const remedy =
    namespace === "*"
      ? "grant read-job in all namespaces, or name one with the namespace option or NOMAD_NAMESPACE"
      : `grant read-job in the namespace ${namespace}`;
  if (refusal === "denied") {
    const reason = `the token may not read job events: ${remedy}`;
    return new BackendError("permission_denied", reason, { outcome: "none" });
  }
  const reason = `Nomad closed the event stream at once: check enable_event_broker, and with ACLs ${remedy}`;
  return new BackendError("unavailable", reason, { outcome: "none" });
}
