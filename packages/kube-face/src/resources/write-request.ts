/** A request to create or change one object, and the checks of what it says about that object. */

import type { ObjectKey } from "../cache/cached-object.ts";
import { ApiError, badRequest, conflict, invalid } from "../http/api-error.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { invalidValue } from "../validation/problems.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { objectAt, textAt } from "../values/read.ts";

/** The field manager of `engenho apply`, and of the store in its cluster. */
export const commandManager = "engenho";

export interface WriteRequest extends ObjectKey {
  readonly kind: Kind;
  /**
   * `update` replaces the whole object. `internal` is a write by the server itself, which no field
   * manager owns.
   */
  readonly verb: "create" | "update" | "patch" | "apply" | "internal";
  /** The client's field manager. */
  readonly manager?: string;
  /** Whether an apply takes over the fields of other managers. */
  readonly isForced?: boolean;
  readonly subresource?: string | undefined;
  /** Validates and responds, but stores nothing. */
  readonly isDryRun?: boolean;
  /** Whether the client sends a whole manifest, which may replace a damaged entry. */
  readonly repairs?: boolean;
  /** The uid in the client's manifest. */
  readonly sentUid?: string | undefined;
  /** Whether a new object has kept {@link sentUid}, and so is an old one that comes back. */
  readonly isRestored?: boolean;
  /** Metadata that only the server may set, such as `deletionTimestamp`. */
  readonly serverMetadata?: JsonObject;
  /**
   * Computes the desired object from the one that clients currently see. It is called again after a
   * conflict.
   */
  readonly change: (shown: JsonObject | undefined) => JsonObject;
}

export interface WriteResult {
  readonly isNew: boolean;
  readonly object: JsonObject;
  readonly warnings: readonly string[];
}

/** The built-in kinds for which kube-apiserver lets a PUT create the object. */
const createdByUpdate = new Set([
  "ClusterRole",
  "ClusterRoleBinding",
  "Endpoints",
  "Event",
  "Lease",
  "LimitRange",
  "Role",
  "RoleBinding",
  "Service",
]);

/** The built-in kinds for which a PUT must have a resourceVersion. It must for all custom kinds. */
const updatedConditionally = new Set([
  "CustomResourceDefinition",
  "Lease",
  "MutatingWebhookConfiguration",
  "PodDisruptionBudget",
  "ValidatingWebhookConfiguration",
]);

export function canCreate({ kind, verb, subresource }: WriteRequest): boolean {
  if (subresource !== undefined) return false;
  if (verb === "update") return kind.custom === undefined && createdByUpdate.has(kind.kind);
  return verb === "create" || verb === "apply";
}

/** Whether the request writes the status instead of the spec. */
export function writesStatus({ subresource }: WriteRequest): boolean {
  return subresource === "status" || subresource === "approval";
}

/** @throws ApiError If the body names another object than the URL does. */
export function checkIdentity(
  { kind, namespace, name }: ObjectKey & { readonly kind: Kind },
  desired: JsonObject,
): void {
  const metadata = objectAt(desired, "metadata");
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
  const isOtherType =
    (desired["kind"] ?? kind.kind) !== kind.kind ||
    (desired["apiVersion"] ?? apiVersionOf(kind)) !== apiVersionOf(kind);
  if (isOtherType) {
    const sent = `${plainText(desired["apiVersion"])}, Kind=${plainText(desired["kind"])}`;
    throw badRequest(
      `the object (${sent}) does not match the resource on the URL (${kind.plural})`,
    );
  }
}

/**
 * A uid is a precondition, which an object that is gone cannot meet. Only a create ignores it, and
 * `engenho apply`, which brings exports back.
 *
 * @throws ApiError
 */
export function checkNoUid({ kind, name, verb, manager, sentUid }: WriteRequest): void {
  if (sentUid === undefined || verb === "create") return;
  if (verb === "update") throw uidConflict(kind, name, sentUid, "");
  if (manager === commandManager) return;
  const reason = `uid mismatch: the provided object specified uid ${sentUid}, and no existing object was found`;
  throw conflict(kind, name, reason);
}

/** @throws ApiError If the request body has a uid, and it is not that of the object. */
export function checkUid(kind: Kind, body: JsonObject, shown: JsonObject): void {
  const uid = textAt(body, "metadata", "uid");
  const currentUid = textAt(shown, "metadata", "uid") ?? "";
  if (uid === undefined || uid === currentUid) return;
  throw uidConflict(kind, textAt(shown, "metadata", "name") ?? "", uid, currentUid);
}

function uidConflict(kind: Kind, name: string, uid: string, currentUid: string): ApiError {
  const reason = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${currentUid}`;
  return conflict(kind, name, reason);
}

/** @throws ApiError If the body's resourceVersion or uid does not fit the current object. */
export function checkVersion(
  { kind, name, verb, subresource, isDryRun }: WriteRequest,
  desired: JsonObject,
  shown: JsonObject | undefined,
): void {
  const version = textAt(desired, "metadata", "resourceVersion");
  if (shown === undefined) {
    // kube-apiserver checks this in its storage layer, which a dry run does not reach.
    if (verb !== "create" || isDryRun === true || version === undefined || version === "0") return;
    throw new ApiError(500, "", "resourceVersion should not be set on objects to be created");
  }
  if (version === undefined) {
    const isRequired = kind.custom !== undefined || updatedConditionally.has(kind.kind);
    if (verb === "update" && subresource !== "scale" && isRequired) {
      const detail = "must be specified for an update";
      throw invalid(kind, name, [invalidValue("metadata.resourceVersion", 0, detail)]);
    }
  } else if (version !== textAt(shown, "metadata", "resourceVersion")) {
    throw conflict(kind, name);
  }
  checkUid(kind, desired, shown);
}
