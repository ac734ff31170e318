/** What the body of a write makes of the object that is there: a new one, or a patched one. */

import type { IncomingMessage } from "node:http";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { jsonPatch } from "../patches/json-patch.ts";
import { mergePatch } from "../patches/merge-patch.ts";
import { serverSideApply } from "../patches/server-side-apply.ts";
import { strategicMergePatch } from "../patches/strategic-merge-patch.ts";
import { scaleOf, withScale } from "../resources/scale.ts";
import { typeName } from "../schema/schema.ts";
import { isObject, type Json, type JsonObject } from "../values/json.ts";
import { timestamp } from "../values/timestamp.ts";
import { ApiError, badRequest } from "./api-error.ts";
import { contentType } from "./request-body.ts";

export type Change = (shown: JsonObject | undefined) => JsonObject;

export const applyPatch = "application/apply-patch+yaml";

/** @param part `scale` is changed in a form of its own. */
export function changeOf(
  request: IncomingMessage,
  kind: Kind,
  part: string | undefined,
  body: Json,
  query: URLSearchParams,
): Change {
  const change =
    request.method === "PATCH"
      ? patching(contentType(request), kind, body, query)
      : () => objectOf(body);
  if (part !== "scale") return change;
  return (shown = {}) => withScale(kind, shown, change(scaleOf(kind, shown)));
}

export function objectOf(body: Json | undefined): JsonObject {
  if (isObject(body)) return body;
  throw badRequest("the body of the request must be an object");
}

function patching(type: string, kind: Kind, body: Json, query: URLSearchParams): Change {
  if (type === applyPatch) return (shown) => applied(shown, objectOf(body), kind, query);
  return (shown = {}) => {
    try {
      if (type === "application/json-patch+json") return objectOf(jsonPatch(shown, body));
      if (type === "application/merge-patch+json") return objectOf(mergePatch(shown, body));
      if (kind.custom !== undefined) throw unsupportedPatch();
      return objectOf(strategicMergePatch(shown, body, typeName(kind)));
    } catch (error) {
      if (error instanceof ApiError) throw error;
      const message = "the server rejected our request due to an error in our request";
      throw new ApiError(422, "Invalid", message);
    }
  };
}

function unsupportedPatch(): ApiError {
  const accepted =
    "application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml";
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted}`;
  return new ApiError(415, "UnsupportedMediaType", message);
}

function applied(
  shown: JsonObject | undefined,
  configuration: JsonObject,
  kind: Kind,
  query: URLSearchParams,
): JsonObject {
  const manager = query.get("fieldManager");
  if (manager === null) {
    throw badRequest(
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    );
  }
  const result = serverSideApply(shown, configuration, typeName(kind), {
    manager,
    force: query.get("force") === "true",
    apiVersion: apiVersionOf(kind),
    time: timestamp(),
  });
  if ("object" in result) return result.object;
  const { conflicts } = result;
  const all = conflicts.map((one) => `conflict with "${one.manager}": ${one.field}`).join(", ");
  const [conflict] = conflicts;
  const text =
    conflicts.length === 1
      ? `1 conflict: conflict with "${conflict?.manager}": ${conflict?.field}`
      : `${conflicts.length} conflicts: ${all}`;
  throw new ApiError(409, "Conflict", `Apply failed with ${text}`, {
    causes: conflicts.map((one) => ({
      reason: "FieldManagerConflict",
      message: `conflict with "${one.manager}"`,
      field: one.field,
    })),
  });
}
