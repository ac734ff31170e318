/** Reads, applies and deletes one object. Each write names what it must find, so that no other client's write is lost. */

import { BackendError, ForeignObjectError } from "@engenho/sdk";
import type { Expected, ResourceRef, StoredEntry, Written } from "@engenho/sdk";
import { apiError, dataOf } from "./api/api-error.ts";
import { collectionPath } from "./api/served-kinds.ts";
import { restored } from "./feed.ts";
import { applyBody, type Mapping, versionOf } from "./objects/applied-manifest.ts";
import { type KubeObject, placeOf } from "./objects/kube-object.ts";
import { fieldManager } from "./objects/marks.ts";
import { type KnownObject, knownOf, readObject } from "./objects/read-object.ts";
import type { Source } from "./source.ts";
import type { StoreParts } from "./store-parts.ts";

/** How often a write is tried while something else of its object changes, as a rule its status. */
const mostAttempts = 16;

/** An apply refuses unknown fields in any case. Validation would parse the body again, for duplicate keys that it cannot have. */
const applyQuery = `?fieldManager=${fieldManager}&force=true&fieldValidation=Ignore`;

export class ObjectClient {
  readonly #source: Source;
  readonly #ref: ResourceRef;
  readonly #parts: StoreParts;

  constructor(source: Source, ref: ResourceRef, parts: StoreParts) {
    this.#source = source;
    this.#ref = ref;
    this.#parts = parts;
  }

  /** The live object; undefined if there is none. */
  async get(signal?: AbortSignal): Promise<KubeObject | undefined> {
    const answer = await this.#parts.client.ask({ path: this.#path(), signal });
    return dataOf(answer) as KubeObject | undefined;
  }

  /** What the live object is to the store. */
  async look(signal?: AbortSignal): Promise<KnownObject | undefined> {
    const object = await this.get(signal);
    return object && this.#read(object);
  }

  async apply(entry: StoredEntry, manifest: Mapping, expected: Expected): Promise<Written> {
    const { client, adopt, createNamespaces } = this.#parts;
    const { kind, version: before } = this.#source;
    const path = this.#path(versionOf(manifest, kind)) + applyQuery;
    const headers = { "content-type": "application/apply-patch+yaml" };
    // A caller that expects a revision expects the store's own object.
    const mayAdopt = adopt && (expected ?? "absent") === "absent";
    for (let attempt = 1; ; attempt++) {
      const found = await this.#find(expected, attempt, mayAdopt);
      const body = applyBody(manifest, entry, this.#parts, preconditionsOf(found));
      const answer = await client.ask({ method: "PATCH", path, headers, body });
      if (answer.status < 300) return this.#applied(dataOf(answer) as KubeObject, found, before);
      const error = apiError(answer.status, answer.text, "unknown");
      if (attempt >= mostAttempts) throw error;
      if (error.field === "namespace" && createNamespaces) await this.#createNamespace();
      else if (answer.status !== 409) throw error;
    }
  }

  async remove(expected: Expected, wait: boolean): Promise<Written> {
    const { client, feed } = this.#parts;
    for (let attempt = 1; ; attempt++) {
      const found = await this.#find(expected, attempt, false);
      if (found === undefined) return { position: feed.position, replaced: false };
      // A Job's default policy would leave its Pods behind.
      const options = { propagationPolicy: "Background", preconditions: preconditionsOf(found) };
      const body = JSON.stringify({ apiVersion: "v1", kind: "DeleteOptions", ...options });
      const { status, text } = await client.ask({ method: "DELETE", path: this.#path(), body });
      if (status < 300) return this.#removed(JSON.parse(text) as KubeObject, found, wait);
      if ((status !== 409 && status !== 404) || attempt >= mostAttempts)
        throw apiError(status, text, "unknown");
    }
  }

  /** Waits until the watch shows an apply. `before` is where the watch was when the apply began. */
  async #applied(object: KubeObject, replaced: KnownObject | undefined, before: bigint) {
    // Where a webhook has changed the object, this is another revision than the applied one.
    const { version, revision } = this.#read(object);
    const stripped = "a webhook has removed the store's label or annotations from the object";
    if (revision === undefined) throw new BackendError("internal", stripped);
    if (version <= before && version !== replaced?.version) {
      this.#parts.feed.gap(restored);
      throw new BackendError("unavailable", restored, { outcome: "unknown" });
    }
    const position = await this.#parts.feed.until(() => this.#source.version >= version);
    return { position, revision, replaced: replaced?.isOwn === true };
  }

  /** Waits until the watch shows a delete. The answer is a Status if the object is gone, and else the object. */
  async #removed(
    { metadata }: KubeObject,
    { uid, version }: KnownObject,
    wait: boolean,
  ): Promise<Written> {
    if (!wait && metadata.finalizers?.length)
      throw new BackendError("timeout", "the object is being deleted", { outcome: "pending" });
    const source = this.#source;
    // A watch that has yet to show the object has not shown its end.
    const isGone = () => source.version > version && source.known(this.#ref)?.uid !== uid;
    try {
      return { position: await this.#parts.feed.until(isGone), replaced: true };
    } catch (error) {
      if (!metadata.deletionTimestamp || !BackendError.is(error, "timeout")) throw error;
      const reason = `the object is being deleted, held by ${metadata.finalizers?.join(", ") || "the cluster"}`;
      throw new BackendError("timeout", reason, { outcome: "pending" });
    }
  }

  /** What a write is to replace or remove. At first that is what the watch has shown, which the server compares with what it has. */
  async #find(expected: Expected, attempt: number, mayAdopt: boolean) {
    const isAsked = attempt > 1 || expected === undefined;
    const found = isAsked ? await this.look() : this.#source.known(this.#ref);
    if (found?.isOwn === false && !mayAdopt) {
      const what = `${this.#ref.kind} ${this.#ref.name} is there and not this store's`;
      throw new ForeignObjectError(`${what}: an apply with adopt: true takes it over`);
    }
    if (found?.isEnding === true)
      throw new BackendError("conflict", "the object is being deleted", { retryable: true });
    if (expected !== undefined && (found?.revision ?? "absent") !== expected)
      throw new BackendError("conflict", "the resource has changed meanwhile");
    return found;
  }

  #read(object: KubeObject): KnownObject {
    const known = this.#source.known(this.#ref);
    if (known?.version === BigInt(object.metadata.resourceVersion)) return known;
    return knownOf(object, readObject(object, this.#source.kind, this.#parts));
  }

  async #createNamespace(): Promise<void> {
    const { client, prefix } = this.#parts;
    const body = JSON.stringify({ metadata: { name: placeOf(this.#ref, prefix).namespace } });
    const { status, text } = await client.ask({ method: "POST", path: "/api/v1/namespaces", body });
    if (status >= 300 && status !== 409) throw apiError(status, text, "none");
  }

  #path(version?: string): string {
    const { name, namespace } = placeOf(this.#ref, this.#parts.prefix);
    return `${collectionPath(this.#source.kind, namespace, version)}/${encodeURIComponent(name)}`;
  }
}

function preconditionsOf(found: KnownObject | undefined): Readonly<Record<string, string>> {
  // No object has the version 1: the server creates, and does not replace.
  if (found === undefined) return { resourceVersion: "1" };
  // Without the uid, an apply would create a deleted object again.
  return { uid: found.uid, resourceVersion: String(found.version) };
}
