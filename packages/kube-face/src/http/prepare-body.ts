/** Checks the fields of an object that a client sends, and takes out what only stands there for lack of a value. */

import type { Kind } from "../kinds/kind.ts";
import { checkFields, knownFields, unknownField } from "../schema/check-fields.ts";
import { pruneCustom } from "../schema/custom-schema.ts";
import { typeName } from "../schema/schema.ts";
import { isList, isObject, type Json, type JsonObject, plainText } from "../values/json.ts";
import { objectAt } from "../values/read.ts";
import { badRequest } from "./api-error.ts";

/**
 * The warnings that the client gets, unless it wants unknown fields to be errors.
 *
 * @throws ApiError
 */
export function checkBody(
  kind: Kind,
  body: JsonObject,
  validation: string | null,
): readonly string[] {
  const problems =
    kind.custom === undefined
      ? [...checkFields(body, typeName(kind))]
      : [
          ...checkFields(body["metadata"] ?? null, "meta.ObjectMeta", "metadata"),
          ...pruneCustom(kind, body).unknown.map(unknownField),
        ];
  const isStrict = validation === "Strict";
  const fatal = problems.find(({ isUnknown }) => !isUnknown);
  const unknown = problems.filter(({ isUnknown }) => isUnknown).map(({ message }) => message);
  const where = `${kind.kind} in version "${kind.version}" cannot be handled as a ${kind.kind}`;
  if (fatal !== undefined) throw badRequest(`${where}: ${fatal.message}`);
  if (isStrict && unknown.length > 0) {
    throw badRequest(`${where}: strict decoding error: ${unknown.join(", ")}`);
  }
  return validation === "Ignore" ? [] : unknown;
}

/** Without unknown fields and those that are null, and with a Secret's texts as data. */
export function normalized(kind: Kind, body: JsonObject): JsonObject {
  const known =
    kind.custom === undefined ? knownFields(body, typeName(kind)) : pruneCustom(kind, body).known;
  const object = withoutNulls(known) as JsonObject;
  const { stringData, ...rest } = object;
  if (kind.kind !== "Secret" || !isObject(stringData)) return object;
  const encoded = Object.entries(stringData).map(([key, value]) => [
    key,
    Buffer.from(plainText(value)).toString("base64"),
  ]);
  return { ...rest, data: { ...objectAt(rest, "data"), ...Object.fromEntries(encoded) } };
}

function withoutNulls(value: Json): Json {
  if (isList(value)) return value.map(withoutNulls);
  if (!isObject(value)) return value;
  const kept = Object.entries(value).flatMap(([name, child]): [string, Json][] =>
    child === null || child === undefined ? [] : [[name, withoutNulls(child)]],
  );
  return Object.fromEntries(kept);
}
