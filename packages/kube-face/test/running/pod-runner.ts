/**
 * A driver that behaves like a system that runs Pods. The test decides when a status changes and
 * when a Pod has stopped.
 */

import {
  BackendError,
  createBackend,
  decodeEnvelope,
  type Driver,
  type Expected,
  type LiveState,
  type LoadedStore,
  type LogSelection,
  referenceKey,
  type RemoveOptions,
  type ResourceRef,
  type StoreBackend,
  type StoredEntry,
  type Warn,
} from "@engenho/sdk";
import { onTestFinished } from "vitest";
import type { KubeFaceOptions } from "../../src/index.ts";
import { type JsonObject, parseJson } from "../../src/values/json.ts";
import { listAt, objectAt, textAt } from "../../src/values/read.ts";
import { Client } from "../parity/client.ts";
import { serve } from "../support.ts";

export class PodRunner implements Driver {
  status: JsonObject = { phase: "Running" };
  /** The grace period of each call of `remove` for a Pod. */
  readonly gracePeriods: (number | undefined)[] = [];
  readonly logCalls: { readonly selection: LogSelection; readonly signal: AbortSignal }[] = [];
  liveCalls = 0;
  readonly #entries = new Map<string, StoredEntry>();
  /** The seconds that each stopping Pod was given, and its deadline. */
  readonly #stopping = new Map<string, JsonObject>();

  /** Ends every pending delete. */
  finishStopping(): void {
    for (const key of this.#stopping.keys()) this.#entries.delete(key);
    this.#stopping.clear();
  }

  async load(): Promise<LoadedStore> {
    return { entries: [...this.#entries.values()] };
  }

  async read(ref: ResourceRef): Promise<StoredEntry | undefined> {
    return this.#entries.get(referenceKey(ref));
  }

  check({ ref, envelope }: StoredEntry, _restored: unknown, warn?: Warn): void {
    if (ref.kind !== "Pod") return;
    const spec = objectAt(
      parseJson(Buffer.from(decodeEnvelope(envelope).payload).toString()),
      "spec",
    );
    const refused = ["hostIPC", "hostUsers"]
      .filter((field) => field in spec)
      .map((field) => `spec.${field}`);
    if (refused.length > 0)
      throw new BackendError("invalid_manifest", `not supported: ${refused.join(", ")}`, {
        field: refused[0],
      });
    for (const option of listAt(spec, "dnsConfig", "options")) warn?.(textAt(option, "name") ?? "");
  }

  /** As in a real system, a put during a pending delete starts the Pod again. */
  async put(entry: StoredEntry): Promise<void> {
    this.#entries.set(referenceKey(entry.ref), entry);
    this.#stopping.delete(referenceKey(entry.ref));
  }

  async remove(
    ref: ResourceRef,
    _expected: Expected,
    _signal: AbortSignal | undefined,
    options?: RemoveOptions,
  ): Promise<void> {
    const key = referenceKey(ref);
    if (ref.kind !== "Pod") return void this.#entries.delete(key);
    this.gracePeriods.push(options?.gracePeriodSeconds);
    const seconds = options?.gracePeriodSeconds ?? 3_600;
    const deletionTimestamp = new Date(Date.now() + seconds * 1_000).toISOString();
    this.#stopping.set(key, { deletionTimestamp, deletionGracePeriodSeconds: seconds });
    throw new BackendError("timeout", "the Pod is stopping", { outcome: "pending" });
  }

  async live(ref: ResourceRef): Promise<Omit<LiveState, "ref"> | undefined> {
    const key = referenceKey(ref);
    if (!this.#entries.has(key)) return undefined;
    const object = {
      status: this.status,
      metadata: this.#stopping.get(key),
      calls: ++this.liveCalls,
    };
    return { ready: true, reason: null, object };
  }

  async logs(
    _ref: ResourceRef,
    selection: LogSelection,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array>> {
    if (selection.previous === true)
      throw new BackendError("invalid_reference", "there is no previous run");
    this.logCalls.push({ selection, signal });
    return new ReadableStream<Uint8Array>({
      start(output) {
        output.enqueue(Buffer.from("one\n"));
        output.enqueue(Buffer.from("two\n"));
        if (selection.follow !== true) output.close();
      },
    });
  }

  async close(): Promise<void> {}
}

/** Everything is closed when the test ends. */
export async function serveRunner(
  runner: PodRunner = new PodRunner(),
  options: KubeFaceOptions = {},
) {
  const kinds = [{ kind: "Pod", managed: "status" }, { kind: "*" }] as const;
  const store: StoreBackend = await createBackend(runner, {
    name: "runner",
    defaultNamespace: "default",
    capabilities: { kinds },
  });
  onTestFinished(() => store.close());
  const { face } = await serve(options, store);
  return { runner, store, face, client: new Client(face) };
}
