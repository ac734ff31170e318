/**
 * Converts custom resources between the versions of their definition, as far as that needs no
 * webhook.
 */

import { pruneBySchema, schemaOf } from "../schema/custom-schema.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import { storageVersionOf } from "./established.ts";
import { apiVersionOf, type Kind } from "./kind.ts";

/**
 * This server calls no webhook, so it keeps such an object in the version that it was written in.
 */
function needsWebhook({ definition }: Kind): boolean {
  return at(definition?.spec, "conversion", "strategy") === "Webhook";
}

function schemaIn(version: Json | undefined): Json | undefined {
  return at(version, "schema", "openAPIV3Schema");
}

/** Returns the same object if the schema has all its fields. */
function pruned(object: JsonObject, schema: Json | undefined): JsonObject {
  const { known, unknown } = pruneBySchema(object, schema, "");
  return unknown.length === 0 ? object : known;
}

/** Relabels an object as the storage version, and drops the fields that this version lacks. */
export function toStorageVersion(kind: Kind, object: JsonObject): JsonObject {
  const storage = storageVersionOf(kind.definition?.spec);
  const version = textAt(storage, "name") ?? kind.version;
  if (version === kind.version || needsWebhook(kind)) return object;
  const apiVersion = apiVersionOf({ group: kind.group, version });
  return { ...pruned(object, schemaIn(storage)), apiVersion };
}

/**
 * Drops the fields of a stored object that its own version, or the requested one, does not have
 * now.
 */
export function withServedFields(kind: Kind, stored: JsonObject): JsonObject {
  if (stored["apiVersion"] === apiVersionOf(kind)) return pruned(stored, schemaOf(kind));
  if (needsWebhook(kind)) return stored;
  const own = listAt(kind.definition?.spec, "versions").find(
    (version) => `${kind.group}/${textAt(version, "name")}` === stored["apiVersion"],
  );
  return pruned(pruned(stored, schemaIn(own)), schemaOf(kind));
}

/** Whether a write in this version would erase fields that only a webhook could convert. */
export function isUnconvertible(kind: Kind, stored: JsonObject): boolean {
  const isOtherVersion = stored["apiVersion"] !== apiVersionOf(kind);
  return isOtherVersion && needsWebhook(kind) && pruned(stored, schemaOf(kind)) !== stored;
}
