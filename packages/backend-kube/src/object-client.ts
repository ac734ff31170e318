/**
 * Reads, applies and deletes one object. Every write has a precondition, so that it never
 * overwrites an unseen change.
 */

import { BackendError, ForeignObjectError, formatReference } from "@engenho/sdk";
import type { Expected, RemoveOptions, ResourceRef, StoredEntry, Written } from "@engenho/sdk";
import { hintsOf } from "@engenho/sdk/internal";
import type { ApiResponse } from "./api/api-client.ts";
import { apiError, dataOf, isInvalidField, warningsOf } from "./api/api-error.ts";
import { createNamespace } from "./api/namespaces.ts";
import { collectionPath } from "./api/served-kinds.ts";
import { clusterRestored } from "./feed.ts";
import { servedVersionOf } from "./objects/applied-manifest.ts";
import { applyBody } from "./objects/apply-body.ts";
import { withBinding } from "./objects/binding.ts";
import { type KubeObject, placeOf } from "./objects/kube-object.ts";
import { type Mapping, mappingAt } from "./objects/mapping.ts";
import { envelopeKey, fieldManager, unpackEnvelope } from "./objects/marks.ts";
import { type KnownObject, readObject } from "./objects/read-object.ts";
import type { Source } from "./source.ts";
import type { StoreParts } from "./store-parts.ts";

/**
 * How often a write is tried while unrelated changes, usually to the status, keep breaking its
 * precondition.
 */
const maxAttempts = 16;

/**
 * Server-side apply rejects unknown fields anyway. Validation would only parse the body again to
 * look for duplicate keys.
 */
const applyQuery = `?fieldManager=${fieldManager}&fieldValidation=Ignore`;
const applyHeaders = { "content-type": "application/apply-patch+yaml" };

/** An object, and the envelope from which the store has last written it. */
interface LastWrite {
  readonly live: KubeObject;
  readonly envelope: Uint8Array;
  /** Whether the next write has the same envelope. */
  readonly isSame: boolean;
}

export class ObjectClient {
  readonly #source: Source;
  readonly #ref: ResourceRef;
  readonly #parts: StoreParts;

  constructor(source: Source, ref: ResourceRef, parts: StoreParts) {
    this.#source = source;
    this.#ref = ref;
    this.#parts = parts;
  }

  /** The live object, or undefined if it does not exist. */
  async get(signal?: AbortSignal, version?: string): Promise<KubeObject | undefined> {
    const response = await this.#parts.client.send({ path: this.#path(version), signal });
    return dataOf(response) as KubeObject | undefined;
  }

  /** The live object as the store sees it. */
  async read(signal?: AbortSignal): Promise<KnownObject | undefined> {
    const object = await this.get(signal);
    return object && this.#interpret(object);
  }

  /** Undefined unless the store holds the object. It is read in the version of the next write. */
  async lastWrite(next: StoredEntry, manifest: Mapping): Promise<LastWrite | undefined> {
    if (this.#source.known(this.#ref) === undefined) return undefined;
    const live = await this.get(undefined, servedVersionOf(manifest, this.#source.kind));
    const envelope = live && this.envelopeOf(live);
    if (live === undefined || envelope === undefined) return undefined;
    return { live, envelope, isSame: Buffer.compare(envelope, next.envelope) === 0 };
  }

  /** What the store has last written the object from. Undefined if it is corrupt or foreign. */
  envelopeOf(live: KubeObject): Uint8Array | undefined {
    if (this.#interpret(live).revision === undefined) return undefined;
    return unpackEnvelope(live.metadata.annotations?.[envelopeKey] ?? "", live);
  }

  /** Answers a write that has nothing to change. */
  async leave(expected: Expected): Promise<Written> {
    const found = await this.#findTarget(expected, 1, false);
    if (found?.revision === undefined)
      throw new BackendError("conflict", "the object was modified; retry", { retryable: true });
    const position = await this.#source.until(() => this.#source.version >= found.version);
    return { position, revision: found.revision, replaced: true };
  }

  /**
   * Returns whether the object exists.
   *
   * @throws BackendError `conflict` if it is being deleted, or is not the store's and may not be
   *   adopted.
   */
  async checkReplaceable(): Promise<boolean> {
    const known = this.#source.known(this.#ref);
    const found = known === undefined || known.isTerminating ? await this.read() : known;
    this.#checkTarget(found, this.#parts.adopt);
    return found !== undefined;
  }

  /**
   * Returns the error if the server would refuse a field of this apply. Other refusals may pass,
   * and are ignored.
   */
  async dryRun(entry: StoredEntry, manifest: Mapping): Promise<BackendError | undefined> {
    const metadata = new Map(mappingAt(manifest, "metadata"));
    // The owners may not have been written yet.
    metadata.delete("ownerReferences");
    const response = await this.tryApply(entry, new Map(manifest).set("metadata", metadata));
    return isInvalidField(response) ? apiError(response.status, response.text, "none") : undefined;
  }

  /** Sends an apply as a dry run. */
  tryApply(entry: StoredEntry, manifest: Mapping): Promise<ApiResponse> {
    const bound = withBinding(manifest, this.#source.known(this.#ref)?.addedBinding);
    return this.#parts.client.send({
      method: "PATCH",
      path: `${this.#applyPath(entry, manifest)}&dryRun=All`,
      headers: applyHeaders,
      body: applyBody(bound, entry, this.#parts, {}),
    });
  }

  /** Sends a delete as a dry run. */
  tryRemove(propagationPolicy: string | undefined): Promise<ApiResponse> {
    const body = deleteBody(propagationPolicy, { dryRun: ["All"] });
    return this.#parts.client.send({ method: "DELETE", path: this.#path(), body });
  }

  async apply(entry: StoredEntry, manifest: Mapping, expected: Expected): Promise<Written> {
    const { client, adopt, createNamespaces, prefix } = this.#parts;
    const { version: watchedBefore } = this.#source;
    const path = this.#applyPath(entry, manifest);
    // A caller that expects a revision means the store's own object, so nothing is adopted then.
    const mayAdopt = adopt && (expected ?? "absent") === "absent";
    for (let attempt = 1; ; attempt++) {
      const found = await this.#findTarget(expected, attempt, mayAdopt);
      const bound = withBinding(manifest, found?.addedBinding);
      const body = applyBody(bound, entry, this.#parts, preconditionsOf(found));
      const response = await client.send({ method: "PATCH", path, headers: applyHeaders, body });
      if (response.status < 300) {
        const written = await this.#awaitApplied(
          dataOf(response) as KubeObject,
          found,
          watchedBefore,
        );
        return { ...written, warnings: warningsOf(response) };
      }
      const error = apiError(response.status, response.text, "unknown");
      if (attempt >= maxAttempts) throw error;
      if (error.field === "namespace" && createNamespaces)
        await createNamespace(client, placeOf(this.#ref, prefix).namespace, this.#parts);
      // A conflict about a field is with that field's manager, and does not pass.
      else if (response.status !== 409 || error.field !== undefined) throw error;
    }
  }

  async remove(expected: Expected, options: RemoveOptions = { wait: true }): Promise<Written> {
    const { client, feed } = this.#parts;
    const { wait, gracePeriodSeconds } = options;
    for (let attempt = 1; ; attempt++) {
      // A grace period may shorten a deletion that has begun.
      const found = await this.#findTarget(
        expected,
        attempt,
        false,
        gracePeriodSeconds !== undefined,
      );
      if (found === undefined) return { position: feed.position, replaced: false };
      const body = deleteBody(hintsOf(options).propagationPolicy, {
        gracePeriodSeconds,
        preconditions: preconditionsOf(found),
      });
      const { status, text } = await client.send({ method: "DELETE", path: this.#path(), body });
      if (status < 300) return this.#awaitRemoved(JSON.parse(text) as KubeObject, found, wait);
      if ((status !== 409 && status !== 404) || attempt >= maxAttempts)
        throw apiError(status, text, "unknown");
    }
  }

  /**
   * Waits until the watch shows an apply. `watchedBefore` is the watch's `resourceVersion` when the
   * apply began.
   */
  async #awaitApplied(
    object: KubeObject,
    replaced: KnownObject | undefined,
    watchedBefore: bigint,
  ): Promise<Written> {
    // If a webhook has changed the object, this revision differs from the one that was applied.
    const { version, revision } = this.#interpret(object);
    if (revision === undefined) {
      const reason =
        "an admission webhook removed the engenho.dev label or annotations; exempt them from it";
      throw new BackendError("internal", reason);
    }
    if (version <= watchedBefore && version !== replaced?.version) {
      this.#parts.feed.gap(clusterRestored, true);
      throw new BackendError("unavailable", clusterRestored, { outcome: "unknown" });
    }
    const position = await this.#source.until(() => this.#source.version >= version);
    return { position, revision, replaced: replaced?.content !== undefined };
  }

  /**
   * Waits until the watch shows a delete. The server's response is the object if it is terminating,
   * or else a Status.
   */
  async #awaitRemoved(response: KubeObject, deleted: KnownObject, wait: boolean): Promise<Written> {
    const source = this.#source;
    const known = (): KnownObject | undefined => source.known(this.#ref);
    // A watch that has not shown the object yet has not shown its deletion either.
    const isGone = (): boolean => source.version > deleted.version && known()?.uid !== deleted.uid;
    const isTerminating = (): boolean =>
      known()?.uid === deleted.uid && known()?.isTerminating === true;
    await source.until(() => isGone() || isTerminating());
    // A Pod that no node runs is marked as terminating and then removed within the same request.
    const isHeld = holdersOf(response) !== undefined;
    if (!isGone() && isHeld && !wait) throw pendingError(response);
    try {
      return { position: await this.#parts.feed.until(isGone), replaced: true };
    } catch (error) {
      throw isHeld && BackendError.is(error, "timeout") ? pendingError(response) : error;
    }
  }

  /**
   * The object that a write will replace or remove. The first attempt trusts the watch, and the
   * server checks that.
   */
  async #findTarget(
    expected: Expected,
    attempt: number,
    mayAdopt: boolean,
    mayBeTerminating = false,
  ): Promise<KnownObject | undefined> {
    const mustRead = attempt > 1 || expected === undefined;
    const found = mustRead ? await this.read() : this.#source.known(this.#ref);
    this.#checkTarget(found, mayAdopt, mayBeTerminating);
    if (expected !== undefined && (found?.revision ?? "absent") !== expected) {
      const reason = "revision mismatch: the resource was modified; read it again and retry";
      throw new BackendError("conflict", reason);
    }
    return found;
  }

  #checkTarget(found: KnownObject | undefined, mayAdopt: boolean, mayBeTerminating = false): void {
    if (found !== undefined && found.content === undefined && !mayAdopt) throw this.#foreignError();
    if (found?.isTerminating !== true || mayBeTerminating) return;
    const reason = "the object is being deleted; wait until its finalizers have finished";
    throw new BackendError("conflict", reason, { retryable: true });
  }

  #foreignError(): ForeignObjectError {
    return new ForeignObjectError(
      `${formatReference(this.#ref)} already exists and does not belong to the store "${this.#parts.store}"; ` +
        "to take it over, set adopt: true (?adopt=true in an address)",
    );
  }

  #interpret(object: KubeObject): KnownObject {
    const known = this.#source.known(this.#ref);
    if (known !== undefined && String(known.version) === object.metadata.resourceVersion)
      return known;
    return readObject(object, this.#source.kind, this.#parts);
  }

  #applyPath(entry: StoredEntry, manifest: Mapping): string {
    const { isForced = true } = hintsOf(entry);
    const path = this.#path(servedVersionOf(manifest, this.#source.kind));
    return `${path}${applyQuery}&force=${isForced}`;
  }

  #path(version?: string): string {
    const { name, namespace } = placeOf(this.#ref, this.#parts.prefix);
    return `${collectionPath(this.#source.kind, namespace, version)}/${encodeURIComponent(name)}`;
  }
}

/** Without a policy, the server would leave a Job's Pods behind. */
function deleteBody(propagationPolicy = "Background", others: object = {}): string {
  return JSON.stringify({ apiVersion: "v1", kind: "DeleteOptions", propagationPolicy, ...others });
}

function preconditionsOf(found: KnownObject | undefined): Readonly<Record<string, string>> {
  // No object has resourceVersion 1, so the server can create the object but never replace one.
  if (found === undefined) return { resourceVersion: "1" };
  // Without the uid, an apply would recreate an object that was deleted meanwhile.
  return { uid: found.uid, resourceVersion: String(found.version) };
}

/** What a terminating object waits for, in words. Undefined if it waits for nothing. */
function holdersOf({ kind, metadata }: KubeObject): string | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = metadata;
  if (deletionTimestamp === undefined) return undefined;
  if (finalizers.length > 0) return `the finalizers ${finalizers.join(", ")}`;
  if (kind === "Namespace") return "the deletion of its contents";
  return deletionGracePeriodSeconds > 0 ? "its grace period" : undefined;
}

function pendingError(object: KubeObject): BackendError {
  const reason = `the object is being deleted, and the cluster is waiting for ${holdersOf(object)}`;
  return new BackendError("timeout", reason, { outcome: "pending" });
}
