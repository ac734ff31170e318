/**
 * An object as clients see it: the stored manifest with defaults and server fields, or the system's
 * own view.
 */

import { derivedUid } from "@engenho/sdk/internal";
import type { CachedObject } from "../cache/cached-object.ts";
import { withDefaults } from "../defaults/with-defaults.ts";
import { withServedFields } from "../kinds/custom-versions.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { toServedVersion } from "../kinds/versions.ts";
import { isObject, type JsonObject, mapValues, omit, withMetadata } from "../values/json.ts";
import { at, objectAt, textAt } from "../values/read.ts";
import { managersKey } from "./manifest-managers.ts";

/**
 * Cached objects are immutable, so each is rendered once for the API version that last requested
 * it.
 */
const rendered = new WeakMap<CachedObject, { readonly kind: Kind; readonly object: JsonObject }>();

export function shownObject(kind: Kind, cached: CachedObject): JsonObject {
  const known = rendered.get(cached);
  if (known?.kind === kind) return known.object;
  const object = render(kind, cached);
  rendered.set(cached, { kind, object });
  return object;
}

function render(kind: Kind, cached: CachedObject): JsonObject {
  if (cached.management === "objects") return systemView(kind, cached);
  const object = simulatedView(kind, cached);
  return cached.management === "status" ? withLiveStatus(object, cached.live) : object;
}

/** Adds the system's status, and the deadline of a delete that it is carrying out. */
function withLiveStatus(object: JsonObject, live: JsonObject | undefined): JsonObject {
  const status = at(live, "status");
  const marked = withMetadata(object, objectAt(live, "metadata"));
  return isObject(status) ? { ...marked, status } : marked;
}

function identityOf({ namespace, name, resourceVersion }: CachedObject): JsonObject {
  return { name, namespace, resourceVersion: resourceVersion?.toString() };
}

/** A manifest that was written to the store directly may have no uid of its own. */
export function uidOf(kind: Kind, { stored, namespace, name }: CachedObject): string {
  return textAt(stored, "metadata", "uid") ?? derivedUid(kind.group, kind.kind, namespace, name);
}

function simulatedView(kind: Kind, cached: CachedObject): JsonObject {
  const metadata = objectAt(cached.stored, "metadata");
  const hasGracePeriod = metadata["deletionTimestamp"] !== undefined && kind.kind !== "Namespace";
  const fields = kind.custom === undefined ? cached.stored : withServedFields(kind, cached.stored);
  const object = withMetadata(
    {
      apiVersion: apiVersionOf(kind),
      kind: kind.kind,
      ...omit(fields, "apiVersion", "kind"),
    },
    {
      ...identityOf(cached),
      uid: uidOf(kind, cached),
      creationTimestamp: textAt(metadata, "creationTimestamp"),
      deletionGracePeriodSeconds: hasGracePeriod
        ? (metadata["deletionGracePeriodSeconds"] ?? 0)
        : undefined,
    },
  );
  return withDefaults(kind, toServedVersion(kind, object));
}

/**
 * The labels and annotations in which a backend and this server keep records. They are not part of
 * the user's object.
 */
const bookkeepingKeys = new Set([
  "engenho.dev/store",
  "engenho.dev/applied",
  "engenho.dev/revision",
  managersKey,
]);

function withoutBookkeeping(object: JsonObject, field: string): JsonObject | undefined {
  const rest = mapValues(objectAt(object, "metadata", field), (value, key) =>
    bookkeepingKeys.has(key) ? undefined : value,
  );
  return Object.keys(rest).length === 0 ? undefined : rest;
}

/**
 * Nothing is defaulted or allocated here. Only the resourceVersion is this server's, because
 * watches resume from it.
 */
function systemView(kind: Kind, cached: CachedObject): JsonObject {
  const source = cached.live ?? cached.stored;
  const isServedVersion = source["apiVersion"] === apiVersionOf(kind);
  const object = isServedVersion ? source : toServedVersion(kind, source);
  return withMetadata(
    { ...object, apiVersion: apiVersionOf(kind), kind: kind.kind },
    {
      ...identityOf(cached),
      labels: withoutBookkeeping(object, "labels"),
      annotations: withoutBookkeeping(object, "annotations"),
    },
  );
}
