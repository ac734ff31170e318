/** Computes the manifest that a write of a managed object stores. */

import type { CachedObject } from "../cache/cached-object.ts";
import { badRequest } from "../http/api-error.ts";
import { apiVersionOf, isBuiltIn, type Kind } from "../kinds/kind.ts";
import { intersection, isEmptySet, pathsOf, union } from "../ownership/field-set.ts";
import {
  compareFor,
  encodeEntries,
  entriesOf,
  type Entry,
  isEntryOf,
  newEntry,
  recordUpdate,
  type Writer,
} from "../ownership/managed-fields.ts";
import { serverSideApply } from "../ownership/server-side-apply.ts";
import {
  isList,
  isObject,
  type Json,
  type JsonObject,
  mapValues,
  omit,
  withMetadata,
} from "../values/json.ts";
import { at, objectAt, textAt } from "../values/read.ts";
import { withEncodedStrings } from "../values/secret-data.ts";
import { managersOf, withManagers, withOnlyManager, withoutManagers } from "./manifest-managers.ts";
import { shownObject } from "./shown-object.ts";
import { serverMetadataFields } from "./stored-object.ts";
import { stripDefaults } from "./strip-defaults.ts";
import { commandManager, type WriteRequest } from "./write-request.ts";

/** What these set, such as a Deployment's revision, they set again after a replace. */
const controlPlane: ReadonlySet<string> = new Set(["k3s", "kube-controller-manager"]);

/**
 * A new manifest, and an apply by its only manager, are stored as written.
 *
 * @param desired The client's manifest, or its edit of the object that it was shown.
 * @throws ApiError
 */
export function manifestOf(
  request: WriteRequest,
  desired: JsonObject,
  current: CachedObject | undefined,
): JsonObject {
  const { kind, manager = "", verb } = request;
  const writer = { kind, manager, subresource: undefined };
  const sent = identified(request, desired);
  if (current === undefined)
    return withOnlyManager(sent, writer, verb === "apply" ? "Apply" : "Update");
  if (isWholeApply(request)) return applied(request, writer, sent, current.stored);
  return edited(request, writer, desired, current);
}

/** An apply of the scale is an edit of one field. */
export function isWholeApply({ verb, subresource }: WriteRequest): boolean {
  return verb === "apply" && subresource === undefined;
}

function identified({ kind, namespace }: WriteRequest, manifest: JsonObject): JsonObject {
  return withMetadata(
    { apiVersion: apiVersionOf(kind), kind: kind.kind, ...manifest },
    { namespace, resourceVersion: undefined },
  );
}

/** The fields that the system takes from a manifest, in the form in which it shows them. */
function contentOf(kind: Kind, manifest: JsonObject): JsonObject {
  const metadata = omit(objectAt(manifest, "metadata"), ...serverMetadataFields);
  const content = { ...omit(manifest, "status"), metadata };
  return isBuiltIn(kind, "Secret") ? withEncodedStrings(content) : content;
}

/** @throws ApiError 409 if it changes a field of another manager, and is not forced. */
function applied(
  request: WriteRequest,
  writer: Writer,
  sent: JsonObject,
  stored: JsonObject,
): JsonObject {
  const before = contentOf(writer.kind, stored);
  const base = withoutManagers(before);
  const configuration = withoutManagers(contentOf(writer.kind, sent));
  const entries = managersOf(writer, before);
  const isOwn = (entry: Entry): boolean =>
    isEntryOf(entry, writer, "Apply") || isSameAuthor(entry, writer, base, configuration);
  if (entries.every(isOwn)) return withOnlyManager(sent, writer, "Apply");

  const own = newEntry(writer, "Apply", union(entries.filter(isOwn).map(({ fields }) => fields)));
  const managedFields = encodeEntries([...entries.filter((entry) => !isOwn(entry)), own]);
  const live = withMetadata(base, { managedFields });
  const merged = serverSideApply(live, configuration, writer, request.isForced === true);
  const content = withMetadata(merged, { managedFields: undefined });
  const manifest = withoutNewNulls(content, base, configuration) as JsonObject;
  return withManagers(identified(request, manifest), entriesOf(merged));
}

/**
 * Whether the applier wrote the entry's fields under another name. On a cluster, kubectl and Helm
 * rename their entries when they switch to server-side apply. A manifest that reached the store
 * directly has no record of its author, but a Helm release or the same content shows it.
 */
function isSameAuthor(
  { manager, fields }: Entry,
  applier: Writer,
  stored: JsonObject,
  configuration: JsonObject,
): boolean {
  if (manager === "kubectl-client-side-apply") return applier.manager === "kubectl";
  const releaseOf = (manifest: JsonObject): string | undefined =>
    textAt(manifest, "metadata", "annotations", "meta.helm.sh/release-name");
  const isSameRelease =
    releaseOf(stored) !== undefined && releaseOf(stored) === releaseOf(configuration);
  if (manager === applier.manager) return isSameRelease;
  if (manager !== commandManager) return false;
  // Other managers may have added fields since, as `kubectl rollout restart` does.
  const { changed, removed } = compareFor(applier, stored, configuration);
  return isSameRelease || (isEmptySet(changed) && isEmptySet(intersection(removed, fields)));
}

/** Pruning leaves a null where it empties an object or a list, which the system may refuse. */
function withoutNewNulls(value: Json, ...sources: readonly (Json | undefined)[]): Json {
  if (isList(value)) {
    const items = new Set(sources.flatMap((source) => (isList(source) ? source : [])));
    return value.map((item) => (items.has(item) ? item : withoutNewNulls(item)));
  }
  if (!isObject(value)) return value;
  return mapValues(value, (child, name) => {
    const given = sources.map((source) => at(source, name));
    if (child === null) return given.includes(null) ? null : undefined;
    return withoutNewNulls(child, ...given);
  });
}

/** An edit is stored without what the system added to the object. */
function edited(
  request: WriteRequest,
  writer: Writer,
  desired: JsonObject,
  current: CachedObject,
): JsonObject {
  const { kind } = request;
  const shown = shownObject(kind, current);
  const before = contentOf(kind, shown);
  const after = contentOf(kind, desired);
  checkRemovals(request, writer, shown, after);
  const stored = contentOf(kind, current.stored);
  // A manifest in another API version has other fields, so it cannot serve as the base.
  const isSameVersion = stored["apiVersion"] === apiVersionOf(kind);
  const manifest = isSameVersion
    ? (stripDefaults(after, before, withoutManagers(stored)) as JsonObject)
    : after;
  const entries = recordUpdate(managersOf(writer, stored), writer, before, after);
  return withManagers(identified(request, manifest), entries);
}

/**
 * The store writes by server-side apply, which cannot remove what another client has set.
 *
 * @throws ApiError
 */
function checkRemovals(
  { verb }: WriteRequest,
  writer: Writer,
  shown: JsonObject,
  after: JsonObject,
): void {
  const entries = entriesOf(shown);
  if (!entries.some(({ manager }) => manager === commandManager)) return;
  const { removed } = compareFor(writer, contentOf(writer.kind, shown), after);
  for (const { manager, subresource, fields } of entries) {
    if (manager === commandManager || subresource !== undefined) continue;
    if (verb === "update" && controlPlane.has(manager)) continue;
    const [path] = pathsOf(intersection(removed, fields));
    if (path === undefined) continue;
    throw badRequest(
      `${path} was set by ${JSON.stringify(manager)} directly in the cluster, so this store cannot remove it; send the request to the cluster`,
    );
  }
}
