/** Answers requests for the objects of a kind: each method of the API, over the store. */

import type { IncomingMessage, ServerResponse } from "node:http";
import { type CachedObject, cacheKey } from "../cache/cached-object.ts";
import type { Kind } from "../kinds/kind.ts";
import { checkPreconditions, deleteObject, markDeleted } from "../resources/delete-object.ts";
import type { ObjectStore } from "../resources/object-store.ts";
import { orphanDependents } from "../resources/orphan-dependents.ts";
import { scaleOf } from "../resources/scale.ts";
import { selectorOf } from "../resources/selectors.ts";
import { shownObject } from "../resources/shown-object.ts";
import { watchObjects } from "../resources/watch-objects.ts";
import { writeObject } from "../resources/write-object.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { listAt, objectAt, textAt } from "../values/read.ts";
import { ApiError, badRequest, detailsOf, forbidden, notAllowed, notFound } from "./api-error.ts";
import { applyPatch, changeOf, objectOf } from "./change-of.ts";
import { bindPod } from "./bind-pod.ts";
import { checkBody, normalized } from "./prepare-body.ts";
import { formOf, type Rendering, renderList, renderObject } from "./render.ts";
import { contentType, readBody } from "./request-body.ts";
import type { Target } from "./target.ts";

export interface Answer {
  readonly code: number;
  readonly body: JsonObject;
  readonly warnings?: readonly string[];
}

const oldEndpoints = "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";

/** Undefined where the response is already under way. @throws ApiError @throws BackendError */
export async function handleObjects(
  store: ObjectStore,
  target: Target,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<Answer | undefined> {
  const { kind, name, part } = target;
  if (request.method === "POST" && (part === "binding" || kind.kind === "Binding")) {
    await bindPod(store, target.namespace, objectOf(await readBody(request)));
    return { code: 201, body: success };
  }
  if (
    request.method === "POST" &&
    kind.kind === "Pod" &&
    part === "eviction" &&
    name !== undefined
  ) {
    await remove(
      store,
      { ...target, name },
      query,
      objectAt(await readBody(request), "deleteOptions"),
    );
    return { code: 201, body: success };
  }
  if (part !== undefined && part !== "finalize") checkPart(kind, name ?? "", part);
  const form = formOf(request.headers.accept);
  const rendering = { kind, form, include: query.get("includeObject") };
  switch (request.method ?? "") {
    case "GET": {
      const warnings = kind.kind === "Endpoints" ? [oldEndpoints] : [];
      const answer = await read(store, target, query, rendering, response);
      return answer && { ...answer, warnings };
    }
    case "POST":
    case "PUT":
    case "PATCH":
      return write(store, target, query, rendering, request);
    case "DELETE": {
      if (part !== undefined) throw notAllowed();
      const options = objectOf((await readBody(request)) ?? {});
      return name === undefined
        ? removeAll(store, target, query, options)
        : remove(store, { ...target, name }, query, options);
    }
    default:
      throw notAllowed();
  }
}

/** Whether the path of a kind that has namespaces names none: it can be read then, and not written. */
function isOfAllNamespaces({ kind, namespace }: Target): boolean {
  return kind.isNamespaced && namespace === undefined;
}

/** @throws ApiError For a part that the kind does not have, or that only a cluster has. */
function checkPart(kind: Kind, name: string, part: string): void {
  if (kind.kind === "Pod" && (part === "ephemeralcontainers" || part === "resize")) return;
  if (part === "status" ? kind.hasStatus : part === "scale" && kind.hasScale) return;
  if (part === "status" || part === "scale") throw notFound(kind, name);
  const message = `${kind.plural}/${part} needs a cluster: this is a store of resources`;
  throw new ApiError(501, "NotImplemented", message);
}

function selection({ kind, namespace, name }: Target, query: URLSearchParams) {
  const matches = selectorOf(kind, query);
  return (object: CachedObject): boolean =>
    (namespace === undefined || object.namespace === namespace) &&
    (name === undefined || object.name === name) &&
    matches(shownObject(kind, object));
}

async function read(
  store: ObjectStore,
  target: Target,
  query: URLSearchParams,
  rendering: Rendering,
  response: ServerResponse,
): Promise<Answer | undefined> {
  const { kind, namespace, name, part } = target;
  const cache = await store.cacheOf(kind);
  if (/^(?:1|true)$/.test(query.get("watch") ?? "")) {
    watchObjects(cache, { query, rendering, selects: selection(target, query) }, response);
    return undefined;
  }
  if (name !== undefined) {
    const found = cache.get(namespace, name);
    if (found === undefined) throw notFound(kind, name);
    const object = shownObject(kind, found);
    const shown = part === "scale" ? scaleOf(kind, object) : object;
    return { code: 200, body: renderObject(rendering, shown) };
  }
  const resourceVersion = String(cache.latest);
  const found = [...cache.values()].filter(selection(target, query)).toSorted(byKey);
  const items = found.map((object) => shownObject(kind, object));
  return { code: 200, body: renderList(rendering, items, resourceVersion) };
}

function byKey(a: CachedObject, b: CachedObject): number {
  return cacheKey(a.namespace, a.name) < cacheKey(b.namespace, b.name) ? -1 : 1;
}

async function write(
  store: ObjectStore,
  target: Target,
  query: URLSearchParams,
  rendering: Rendering,
  request: IncomingMessage,
): Promise<Answer> {
  const { kind, namespace, part } = target;
  const isCreation = request.method === "POST";
  if (isCreation !== (target.name === undefined) || isOfAllNamespaces(target)) throw notAllowed();
  const isPatch = request.method === "PATCH";
  const isApply = isPatch && contentType(request) === applyPatch;
  let body: Json = (await readBody(request)) ?? {};
  let warnings: readonly string[] = [];
  const accept = (object: JsonObject): JsonObject => {
    warnings = checkBody(kind, object, query.get("fieldValidation"));
    return normalized(kind, object);
  };
  if ((!isPatch || isApply) && part !== "scale") body = accept(objectOf(body));
  const name = target.name ?? newName(body);
  const change = changeOf(
    request,
    kind,
    part,
    isCreation ? named(objectOf(body), name) : body,
    query,
  );
  const result = await writeObject(store, {
    kind,
    namespace,
    name,
    isDryRun: query.has("dryRun"),
    expects: isCreation ? "absent" : isApply && part === undefined ? "either" : "existing",
    part: part === "status" ? "status" : undefined,
    change: isPatch ? (shown) => accept(change(shown)) : change,
  });
  const { object, isNew } = result;
  const shown = part === "scale" ? scaleOf(kind, object) : object;
  return { code: isNew ? 201 : 200, body: renderObject(rendering, shown), warnings };
}

const nameLetters = "bcdfghjklmnpqrstvwxz2456789";

function newName(body: Json): string {
  const name = textAt(body, "metadata", "name");
  if (name !== undefined) return name;
  const prefix = textAt(body, "metadata", "generateName");
  if (prefix === undefined) {
    throw badRequest("metadata.name: Required value: name or generateName is required");
  }
  const letters = Array.from(
    { length: 5 },
    () => nameLetters[Math.floor(Math.random() * nameLetters.length)],
  );
  // Short enough for a label.
  return `${prefix.slice(0, 58)}${letters.join("")}`;
}

function named(object: JsonObject, name: string): JsonObject {
  return { ...object, metadata: { ...objectAt(object, "metadata"), name } };
}

const success = { kind: "Status", apiVersion: "v1", metadata: {}, status: "Success" };
const permanentNamespaces = new Set(["default", "kube-system", "kube-public"]);

async function remove(
  store: ObjectStore,
  target: Target & { readonly name: string },
  query: URLSearchParams,
  options: JsonObject,
): Promise<Answer> {
  const { kind, namespace, name } = target;
  const found = (await store.cacheOf(kind)).get(namespace, name);
  if (found === undefined) throw notFound(kind, name);
  const object = shownObject(kind, found);
  const uid = textAt(object, "metadata", "uid") ?? "";
  const preconditions = objectAt(options, "preconditions");
  checkPreconditions(kind, object, preconditions);
  if (kind.kind === "Namespace" && permanentNamespaces.has(name)) {
    throw forbidden(kind, name, "this namespace may not be deleted");
  }
  const details = { ...detailsOf(kind, name), uid };
  if (isDryRun(query, options)) return { code: 200, body: { ...success, details } };
  const policy = options["propagationPolicy"] ?? query.get("propagationPolicy");
  if (policy === "Orphan") await orphanDependents(store, namespace, uid);
  // Emptied first, in the background.
  if (kind.kind === "Namespace") {
    return { code: 200, body: await markDeleted(store, kind, found, preconditions) };
  }
  if (await deleteObject(store, kind, found, preconditions)) {
    return { code: 200, body: { ...success, details } };
  }
  const left = (await store.cacheOf(kind)).get(namespace, name);
  return { code: 200, body: left === undefined ? object : shownObject(kind, left) };
}

function isDryRun(query: URLSearchParams, options: JsonObject): boolean {
  return query.has("dryRun") || listAt(options, "dryRun").length > 0;
}

async function removeAll(
  store: ObjectStore,
  target: Target,
  query: URLSearchParams,
  options: JsonObject,
): Promise<Answer> {
  const { kind } = target;
  if (!kind.verbs.includes("deletecollection") || isOfAllNamespaces(target)) throw notAllowed();
  const selects = selection(target, query);
  const found = [...(await store.cacheOf(kind)).values()].filter(selects);
  if (!isDryRun(query, options)) {
    for (const object of found) await deleteObject(store, kind, object);
  }
  return { code: 200, body: success };
}
