/** Writes an object over exactly the one that was read, and begins again if another client was faster. */

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { CachedObject } from "../cache/cached-object.ts";
import { type KindCache, notStored } from "../cache/kind-cache.ts";
import { keepAddress } from "../defaults/allocate.ts";
import { alreadyExists, badRequest, invalid, notFound, outdated } from "../http/api-error.ts";
import { apiVersionOf, type Kind, storeKind } from "../kinds/kind.ts";
import { isSame, type JsonObject, plainText } from "../values/json.ts";
import { at, objectAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { validate } from "../validation/validate.ts";
import { isBeingDeleted, isHeld } from "./finalizers.ts";
import { checkNamespace } from "./namespaces.ts";
import type { ObjectStore } from "./object-store.ts";
import { shownObject } from "./shown-object.ts";
import { removeObject } from "./remove-object.ts";
import { toStored } from "./stored-object.ts";

export interface WriteRequest {
  readonly kind: Kind;
  readonly namespace: string | undefined;
  readonly name: string;
  /** Says all and does nothing. */
  readonly isDryRun: boolean;
  /** What must be there; `either` creates what is missing. */
  readonly expects: "existing" | "absent" | "either";
  /** `status` changes the status and nothing else; without it, a status is what it was. */
  readonly part?: "status" | undefined;
  /** Says that the object is being deleted; no client can write that. */
  readonly isDeletion?: true;
  /** Makes the object that is wanted of the one that is shown. */
  readonly change: (shown: JsonObject | undefined) => JsonObject;
}

export interface WriteResult {
  readonly isNew: boolean;
  readonly object: JsonObject;
}

const attempts = 10;

/** @throws ApiError @throws BackendError */
export async function writeObject(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  const { kind, namespace, name } = request;
  const cache = await store.cacheOf(kind);
  for (let attempt = 1; ; attempt++) {
    const current = cache.get(namespace, name);
    if (current === undefined) {
      if (request.expects === "existing") throw notFound(kind, name);
      await checkNamespace(store, kind, namespace, name);
    } else if (request.expects === "absent") throw alreadyExists(kind, name);
    try {
      return await writeOver(store, cache, current, request);
    } catch (error) {
      if (!BackendError.is(error, "conflict") || attempt === attempts) throw error;
      // The cache hears of the other write.
      await sleep(5 * attempt);
    }
  }
}

async function writeOver(
  store: ObjectStore,
  cache: KindCache,
  current: CachedObject | undefined,
  request: WriteRequest,
): Promise<WriteResult> {
  const { kind, namespace, name, isDryRun } = request;
  const shown = current && shownObject(kind, current);
  const changed = request.change(shown);
  const isService = kind.group === "" && kind.kind === "Service";
  const wanted = isService ? keepAddress(changed, current?.stored) : changed;
  checkIdentity(request, wanted, shown);
  const created = { uid: randomUUID(), creationTimestamp: timestamp() };
  const stored = toStored(request, wanted, current, created);
  const next = (resourceVersion?: bigint): CachedObject => ({
    ref: current?.ref ?? { kind: kind.kind, name },
    revision: notStored,
    stored,
    namespace,
    name,
    resourceVersion,
  });
  const problems = validate(kind, shownObject(kind, next()), shown);
  if (problems.length > 0) throw invalid(kind, name, problems);

  const isNew = current === undefined;
  if (isDryRun || (current !== undefined && isSame(current.stored, stored))) {
    const version = current?.resourceVersion;
    return { isNew, object: shownObject(kind, next(version)) };
  }
  if (current !== undefined && isReleased(kind, stored)) {
    return { isNew, object: shownObject(kind, next(await removeObject(store, cache, current))) };
  }
  const body = new TextEncoder().encode(`${JSON.stringify(stored, null, 2)}\n`);
  const canCheck = store.preconditionsOf(storeKind(kind)).includes(isNew ? "create" : "replace");
  const expected = isNew || current.revision === notStored ? "absent" : current.revision;
  const { revision } = await store.backend.apply(
    "json",
    body,
    canCheck ? { ifRevision: expected } : {},
  );
  return {
    isNew,
    object: shownObject(kind, next(await cache.resourceVersionOf("applied", revision))),
  };
}

/** Whether an object is being deleted and nothing holds it any more. A namespace is held by its content. */
function isReleased({ kind }: Kind, stored: JsonObject): boolean {
  return isBeingDeleted(stored) && !isHeld(stored) && kind !== "Namespace";
}

/** What a client says of the object that it means. */
function checkIdentity(
  { kind, namespace, name }: WriteRequest,
  wanted: JsonObject,
  shown: JsonObject | undefined,
): void {
  const metadata = objectAt(wanted, "metadata");
  if (metadata["name"] !== name) {
    throw badRequest(
      `the name of the object (${plainText(metadata["name"])}) does not match the name on the URL (${name})`,
    );
  }
  const given = textAt(metadata, "namespace");
  if (given !== undefined && namespace !== undefined && given !== namespace) {
    throw badRequest(
      "the namespace of the provided object does not match the namespace sent on the request",
    );
  }
  const isOther =
    (wanted["kind"] ?? kind.kind) !== kind.kind ||
    (wanted["apiVersion"] ?? apiVersionOf(kind)) !== apiVersionOf(kind);
  if (isOther) {
    const sent = `${plainText(wanted["apiVersion"])}, Kind=${plainText(wanted["kind"])}`;
    throw badRequest(
      `the object (${sent}) does not match the resource on the URL (${kind.plural})`,
    );
  }
  const version = textAt(metadata, "resourceVersion");
  if (shown !== undefined && version !== undefined) {
    if (version !== at(shown, "metadata", "resourceVersion")) throw outdated(kind, name);
  }
  const uid = textAt(metadata, "uid");
  const known = textAt(shown, "metadata", "uid");
  if (uid !== undefined && shown !== undefined && uid !== known) {
    const why = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${known}`;
    throw outdated(kind, name, why);
  }
}
