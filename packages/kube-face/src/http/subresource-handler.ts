/**
 * Handles the subresources that are actions rather than parts of an object: binding, eviction and
 * token.
 */

import { randomBytes } from "node:crypto";
import { builtInKind } from "../kinds/built-in-kinds.ts";
import { isBuiltIn } from "../kinds/kind.ts";
import { bodyKindOf, subresourcesOf } from "../kinds/subresources.ts";
import { readObject } from "../resources/read-object.ts";
import type { ObjectStore } from "../resources/object-store.ts";
import { shownObject } from "../resources/shown-object.ts";
import { writeObject } from "../resources/write-object.ts";
import { checkUid } from "../resources/write-request.ts";
import { typeName } from "../schema/schema.ts";
import type { JsonObject } from "../values/json.ts";
import { listAt, numberAt, objectAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { ApiError, badRequest, conflict, notAllowed, notFound } from "./api-error.ts";
import { deleteByName, deleteOptionsOf } from "./delete-handler.ts";
import {
  type ApiContext,
  type ApiRequest,
  type ApiResponse,
  jsonResponse,
  successStatus,
} from "./exchange.ts";
import { prepareBody } from "./prepare-body.ts";
import { asObject, readBody } from "./request-body.ts";
import { spansNamespaces, type Target } from "./target.ts";

const actions = new Set(["binding", "eviction", "token"]);
const defaultTokenSeconds = 3_600;
const maxTokenSeconds = 2 ** 32;

/**
 * @throws ApiError If the kind does not have the subresource, or if it needs a running workload.
 */
export function checkSubresource(store: ObjectStore, target: Target): void {
  const { kind, namespace, name = "", subresource } = target;
  if (subresource === undefined) return;
  if (subresourcesOf(kind).some((one) => one.name === subresource)) return;
  if (subresource === "status" || subresource === "scale") throw notFound(kind, name);
  if (store.managementOf(kind, namespace) !== "status") throw needsCluster(target);
  const fix =
    subresource === "portforward" || subresource === "proxy"
      ? "give the container a hostPort"
      : "use kubectl logs, or the container runtime on the host";
  const message = `${kind.plural}/${subresource} is not supported, because this server cannot connect to containers: ${fix}`;
  throw new ApiError(501, "NotImplemented", message);
}

export function needsCluster({ kind, subresource }: Target): ApiError {
  const message = `${kind.plural}/${subresource} needs a real cluster: this server only stores objects`;
  return new ApiError(501, "NotImplemented", message);
}

export function isAction({ kind, subresource = "" }: Target): boolean {
  return actions.has(subresource) || isBuiltIn(kind, "Binding");
}

export async function handleAction(
  context: ApiContext,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { store } = context;
  const { kind, namespace, name = "", subresource = "binding" } = target;
  if (request.method !== "POST" || spansNamespaces(target)) throw notAllowed();
  const bodyKind = bodyKindOf(kind, subresource);
  const sent = asObject(await readBody(request, typeName(bodyKind)));
  const { object: body } = prepareBody(bodyKind, sent, request.query.get("fieldValidation"));
  if (subresource === "eviction") {
    // Evicting a managed Pod would be a plain delete, which ignores the system's disruption
    // budgets.
    refuseIfManaged(store, target, subresource);
    const options = deleteOptionsOf(objectAt(body, "deleteOptions"), request.query);
    await deleteByName(context, kind, { namespace, name }, options);
  } else if (subresource === "binding") {
    const pod = { ...target, kind: builtInKind("Pod") };
    refuseIfManaged(store, pod, subresource);
    await bindPod(store, pod, body, request.query.has("dryRun"));
  } else {
    refuseIfManaged(store, target, subresource);
    const account = await readObject(store, kind, { namespace, name });
    if (account === undefined) throw notFound(kind, name);
    checkUid(kind, body, shownObject(kind, account));
    return jsonResponse(201, issueToken(target, body));
  }
  return jsonResponse(201, { ...successStatus, code: 201 });
}

function refuseIfManaged(store: ObjectStore, { kind, namespace }: Target, action: string): void {
  if (store.managementOf(kind, namespace) !== "objects") return;
  throw notAllowed(
    `${kind.plural}/${action} is managed by the system behind this store; send the request to that system directly`,
  );
}

/** Assigns a Pod to a node, as a scheduler does. */
async function bindPod(
  store: ObjectStore,
  { kind, namespace, name: nameInPath }: Target,
  binding: JsonObject,
  isDryRun: boolean,
): Promise<void> {
  const name = nameInPath ?? textAt(binding, "metadata", "name");
  const nodeName = textAt(binding, "target", "name");
  if (name === undefined || nodeName === undefined) {
    throw badRequest("a binding requires metadata.name and target.name");
  }
  await store.catchUp(kind);
  await writeObject(store, {
    kind,
    namespace,
    name,
    verb: "internal",
    isDryRun,
    change: (pod = {}) => {
      checkUid(kind, binding, pod);
      const assigned = textAt(pod, "spec", "nodeName");
      if (assigned !== undefined) {
        throw conflict(kind, name, `pod ${name} is already assigned to node "${assigned}"`);
      }
      return { ...pod, spec: { ...objectAt(pod, "spec"), nodeName } };
    },
  });
}

/** The token is random text. It lets code that requests tokens run, but no server accepts it. */
function issueToken({ namespace, name }: Target, request: JsonObject): JsonObject {
  const requested = numberAt(request, "spec", "expirationSeconds");
  const expirationSeconds =
    requested > 0 ? Math.min(requested, maxTokenSeconds) : defaultTokenSeconds;
  const audiences = listAt(request, "spec", "audiences");
  return {
    kind: "TokenRequest",
    apiVersion: "authentication.k8s.io/v1",
    metadata: { name, namespace, creationTimestamp: timestamp() },
    spec: {
      ...objectAt(request, "spec"),
      audiences: audiences.length > 0 ? audiences : ["https://kubernetes.default.svc"],
      expirationSeconds,
    },
    status: {
      token: randomBytes(32).toString("base64url"),
      expirationTimestamp: timestamp(Date.now() + expirationSeconds * 1_000),
    },
  };
}
