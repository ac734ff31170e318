/** Handles POST, PUT and PATCH. */

import { randomInt } from "node:crypto";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import { bodyKindOf } from "../kinds/subresources.ts";
import { serverSideApply } from "../ownership/server-side-apply.ts";
import { jsonPatch } from "../patches/json-patch.ts";
import { mergePatch } from "../patches/merge-patch.ts";
import { strategicMergePatch } from "../patches/strategic-merge-patch.ts";
import { writeManaged } from "../resources/managed-objects.ts";
import { scaleAsConfiguration, scaleOf, withScale } from "../resources/scale.ts";
import { writeObject } from "../resources/write-object.ts";
import { checkIdentity, commandManager, type WriteRequest } from "../resources/write-request.ts";
import { typeName } from "../schema/schema.ts";
import { checkNotNegative, required } from "../validation/problems.ts";
import { type Json, type JsonObject, pick, withMetadata } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import { workloadWarnings } from "../workloads/workload-warnings.ts";
import { ApiError, badRequest, invalid, notAllowed } from "./api-error.ts";
import {
  type ApiContext,
  type ApiRequest,
  type ApiResponse,
  isTrue,
  jsonResponse,
} from "./exchange.ts";
import { prepareBody } from "./prepare-body.ts";
import { renderingOf, renderObject } from "./render.ts";
import {
  applyPatchType,
  asObject,
  contentType,
  jsonPatchType,
  mergePatchType,
  readBody,
  strategicPatchType,
  unsupportedMediaType,
} from "./request-body.ts";
import { spansNamespaces, type Target } from "./target.ts";
import { checkWriteOptions } from "./write-options.ts";

type Change = WriteRequest["change"];

export async function handleWrite(
  { store, cleaner, controllers }: ApiContext,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { kind, namespace, subresource } = target;
  const verb = verbOf(request);
  const isCollection = target.name === undefined;
  if ((verb === "create") !== isCollection || spansNamespaces(target)) throw notAllowed();
  const management = store.managementOf(kind, namespace);
  checkSubresourceIsWritable(target, management);
  checkWriteOptions(request, verb === "apply");

  const body = await readBody(request, typeName(bodyKindOf(kind, subresource)));
  const name = target.name ?? nameOf(kind, asObject(body));
  const sent = verb === "create" ? withMetadata(asObject(body), { name }) : body;
  const warnings = new Set<string>();
  const isManaged = management === "objects";
  const write: WriteRequest = {
    kind,
    namespace,
    name,
    verb,
    subresource,
    manager: managerOf(request),
    isForced: isTrue(request.query, "force"),
    isDryRun: request.query.has("dryRun"),
    repairs: subresource === undefined && (verb === "apply" || isClientSideApply(verb, body)),
    sentUid: textAt(body, "metadata", "uid"),
    change: isManaged
      ? uncheckedChange(target, request, sent, warnings)
      : checkedChange(target, request, sent, warnings),
  };
  const result = await (isManaged ? writeManaged(store, write) : writeObject(store, write));

  const isFinalized = subresource === "finalize" && listAt(body, "spec", "finalizers").length === 0;
  if (isFinalized && write.isDryRun !== true) await cleaner.finalizeNamespace(write);
  if (result.isNew && !isManaged && configuresWebhook(kind, result.object)) {
    warnings.add("this server stores webhook configurations, but never calls the webhooks");
  }
  const hasNewUid =
    write.sentUid !== undefined && write.sentUid !== textAt(result.object, "metadata", "uid");
  if (
    hasNewUid &&
    write.manager === commandManager &&
    management === undefined &&
    !store.keepsUids
  ) {
    warnings.add(
      "the object has a new uid, so owner references to the old one are invalid; apply keeps uids if it is given the store's own address",
    );
  }
  const object = subresource === "scale" ? scaleOf(kind, result.object) : result.object;
  return jsonResponse(result.isNew ? 201 : 200, renderObject(renderingOf(kind, request), object), [
    ...warnings,
    ...result.warnings,
    ...(await workloadWarnings(store, controllers, write, result.object)),
  ]);
}

function verbOf(request: ApiRequest): WriteRequest["verb"] {
  if (request.method === "POST") return "create";
  if (request.method === "PUT") return "update";
  return contentType(request) === applyPatchType ? "apply" : "patch";
}

/**
 * `kubectl apply` creates an object that it has not found. Any other create must not replace one
 * that exists.
 */
function isClientSideApply(verb: WriteRequest["verb"], body: Json): boolean {
  const annotation = "kubectl.kubernetes.io/last-applied-configuration";
  return verb === "create" && at(body, "metadata", "annotations", annotation) !== undefined;
}

function checkSubresourceIsWritable({ kind, subresource }: Target, management?: string): void {
  if (subresource === undefined || subresource === "scale" || management === undefined) return;
  if (management === "status" && subresource !== "status") return;
  throw notAllowed(
    `${kind.plural}/${subresource} is managed by the system behind this store; send the request to that system directly`,
  );
}

/** Without a `fieldManager` parameter, the manager is the first word of the user agent. */
function managerOf(request: ApiRequest): string {
  const named = request.query.get("fieldManager") ?? "";
  if (named !== "") return named;
  if (verbOf(request) === "apply") {
    const message =
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch';
    throw new ApiError(422, "Invalid", message);
  }
  return request.header("user-agent")?.split("/", 1)[0]?.slice(0, 128) || "unknown";
}

/** Consonants and digits only, so that a generated name cannot spell a word. */
const suffixCharacters = "bcdfghjklmnpqrstvwxz2456789";
const suffixLength = 5;
const maxLabelLength = 63;

function nameOf(kind: Kind, body: JsonObject): string {
  const name = textAt(body, "metadata", "name");
  if (name !== undefined) return name;
  // The generated name would hide a name or metadata of the wrong type.
  prepareBody(kind, pick(body, "metadata"), "Ignore");
  const prefix = textAt(body, "metadata", "generateName");
  if (prefix === undefined) {
    throw invalid(kind, "", [required("metadata.name", "name or generateName is required")]);
  }
  const suffix = Array.from(
    { length: suffixLength },
    () => suffixCharacters[randomInt(suffixCharacters.length)],
  );
  return prefix.slice(0, maxLabelLength - suffixLength) + suffix.join("");
}

function configuresWebhook(kind: Kind, object: JsonObject): boolean {
  if (isBuiltIn(kind, "CustomResourceDefinition")) {
    return at(object, "spec", "conversion", "strategy") === "Webhook";
  }
  return (
    isBuiltIn(kind, "ValidatingWebhookConfiguration") ||
    isBuiltIn(kind, "MutatingWebhookConfiguration")
  );
}

/**
 * The change that the body describes. An apply gives its own manifest. Only a Scale is checked,
 * because nothing of it but a number reaches the object.
 */
function uncheckedChange(
  target: Target,
  request: ApiRequest,
  body: Json,
  warnings: Set<string>,
): Change {
  const { kind, subresource } = target;
  const change: Change =
    verbOf(request) === "patch"
      ? (shown = {}) => asObject(patched(kind, contentType(request), shown, body))
      : () => asObject(body);
  if (subresource !== "scale") return change;
  // A strategic merge patch cannot change the type, and clients send whole workloads as one.
  const keepsType = contentType(request) === strategicPatchType;
  return (shown = {}) => {
    const before = scaleOf(kind, shown);
    const scale = { ...change(before), ...(keepsType && pick(before, "apiVersion", "kind")) };
    return withScale(kind, shown, checkedScale(target, request, scale, warnings));
  };
}

/** @throws ApiError */
function checkedScale(
  { kind: parent, namespace, name = "" }: Target,
  request: ApiRequest,
  scale: JsonObject,
  warnings: Set<string>,
): JsonObject {
  const kind = bodyKindOf(parent, "scale");
  const prepared = prepareBody(kind, scale, request.query.get("fieldValidation"), verbOf(request));
  for (const warning of prepared.warnings) warnings.add(warning);
  checkIdentity(
    { kind: { ...kind, plural: `${parent.plural}/scale` }, namespace, name },
    prepared.object,
  );
  const problems = checkNotNegative(prepared.object["spec"], "spec", ["replicas"]);
  if (problems.length > 0) throw invalid(kind, name, problems);
  return prepared.object;
}

/** The change that the body describes, with its fields checked against the kind's schema. */
function checkedChange(
  target: Target,
  request: ApiRequest,
  body: Json,
  warnings: Set<string>,
): Change {
  const { kind, subresource } = target;
  const { query } = request;
  const prepare = (object: JsonObject, shown?: JsonObject): JsonObject => {
    const validation = query.get("fieldValidation");
    const prepared = prepareBody(kind, object, validation, verbOf(request), shown);
    for (const warning of prepared.warnings) warnings.add(warning);
    return prepared.object;
  };
  if (verbOf(request) !== "apply") {
    const change = uncheckedChange(target, request, body, warnings);
    return (shown) => prepare(change(shown), shown);
  }
  const manager = managerOf(request);
  // The files of a directory store have managedFields, and `engenho apply` has always accepted
  // them.
  if (at(body, "metadata", "managedFields") !== undefined && manager !== commandManager) {
    throw badRequest("metadata.managedFields must be nil");
  }
  const sent = withMetadata(asObject(body), { managedFields: undefined });
  // client-go's ApplyScale need not name its Scale.
  const named = withMetadata(sent, { name: at(sent, "metadata", "name") ?? target.name });
  const manifest =
    subresource === "scale"
      ? scaleAsConfiguration(kind, checkedScale(target, request, named, warnings))
      : sent;
  const writer = { kind, manager, subresource };
  return (shown) => {
    const configuration = prepare(manifest, shown);
    const applied = serverSideApply(shown, configuration, writer, isTrue(query, "force"));
    if (shown === undefined) return applied;
    // Pruning leaves a null where it empties an object or a list. kube-apiserver keeps that null in
    // a custom resource, and then refuses it unless the field is nullable. A controller should meet
    // that here too, but `engenho apply` need not.
    const { object } = prepareBody(kind, applied, "Ignore", "update", shown);
    const keepsNulls = kind.custom !== undefined && manager !== commandManager;
    return keepsNulls ? { ...applied, metadata: object["metadata"] } : object;
  };
}

function patched(kind: Kind, type: string, object: JsonObject, patch: Json): Json | undefined {
  if (type === jsonPatchType) return jsonPatch(object, patch);
  if (type === mergePatchType) return mergePatch(object, patch);
  // A custom kind declares no merge keys. Its Scale needs none.
  if (kind.custom !== undefined && object["kind"] !== "Scale") {
    throw unsupportedMediaType([jsonPatchType, mergePatchType, applyPatchType]);
  }
  return strategicMergePatch(object, patch, typeName(kind));
}
