/** Checks the field names and types of an object that a client sends, and normalizes it. */

import { apiVersionOf, isBuiltIn, type Kind } from "../kinds/kind.ts";
import type { WriteRequest } from "../resources/write-request.ts";
import {
  checkFields,
  type FieldProblem,
  knownFields,
  unknownField,
  withoutKnownProblems,
} from "../schema/check-fields.ts";
import { pruneCustom } from "../schema/custom-schema.ts";
import { jsonFieldsOf, typeName } from "../schema/schema.ts";
import { invalidValue } from "../validation/problems.ts";
import { isList, isObject, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { objectAt, textAt } from "../values/read.ts";
import { withEncodedStrings } from "../values/secret-data.ts";
import { ApiError, badRequest, invalid, maxProblems } from "./api-error.ts";
import { keptFields, withFields, withoutFields } from "./kept-fields.ts";

export interface PreparedBody {
  readonly object: JsonObject;
  readonly warnings: readonly string[];
}

/**
 * Drops unknown fields and nulls, and moves a Secret's `stringData` into `data`.
 *
 * @param validation The `fieldValidation` parameter: whether an unknown field is an error, a
 *   warning or ignored.
 * @param verb Decides the status of an error. An applied configuration may never have unknown
 *   fields.
 * @param stored The object that the body replaces. Its unknown fields and invalid values are kept.
 * @throws ApiError
 */
export function prepareBody(
  kind: Kind,
  body: JsonObject,
  validation: string | null,
  verb: WriteRequest["verb"] = "update",
  stored?: JsonObject,
): PreparedBody {
  const prune = kind.custom === undefined ? builtIn : custom;
  const whole = prune(kind, body);
  const kept = whole.problems.length === 0 ? [] : keptFields(kind, body, stored);
  const { known, problems: all } =
    kept.length === 0 ? whole : prune(kind, withoutFields(body, kept));
  const problems = withoutKnownProblems(all, kind, stored);
  const subject = `${kind.kind} in version "${kind.version}" cannot be handled as a ${kind.kind}`;
  const fatal = problems.find(({ unknownPath }) => unknownPath === undefined);
  const refusal = (detail: string): ApiError =>
    verb === "patch"
      ? invalid(kind, textAt(body, "metadata", "name") ?? "", [invalidValue("patch", "", detail)])
      : badRequest(`${subject}: ${detail}`);
  if (fatal !== undefined) throw refusal(fatal.message);
  const unknown = problems.slice(0, maxProblems).map(({ message }) => message);
  if (validation === "Strict" && unknown.length > 0) {
    throw refusal(`strict decoding error: ${unknown.join(", ")}`);
  }
  const undeclared = problems[0]?.unknownPath;
  if (verb === "apply" && undeclared !== undefined) throw undeclaredField(kind, body, undeclared);
  return {
    object: withFields(isBuiltIn(kind, "Secret") ? withEncodedStrings(known) : known, kept),
    warnings: validation === "Ignore" ? [] : unknown,
  };
}

interface Pruned {
  readonly known: JsonObject;
  readonly problems: readonly FieldProblem[];
}

function builtIn(kind: Kind, body: JsonObject): Pruned {
  const type = typeName(kind);
  const problems = [...checkFields(body, type)];
  const known = withoutNulls(knownFields(body, type), type) as JsonObject;
  return { known, problems };
}

function custom(kind: Kind, body: JsonObject): Pruned {
  const { known, unknown } = pruneCustom(kind, body);
  return withCheckedMetadata({ known, problems: unknown.map(unknownField) });
}

function withCheckedMetadata({ known, problems }: Pruned): Pruned {
  const metadata = objectAt(known, "metadata");
  return {
    known: { ...known, metadata: withoutNulls(knownFields(metadata, "meta.ObjectMeta")) },
    problems: [...checkFields(metadata, "meta.ObjectMeta", "metadata"), ...problems],
  };
}

/** kube-apiserver reports this as an internal error, and clients match its text. */
function undeclaredField(kind: Kind, body: JsonObject, path: string): ApiError {
  const name = `${textAt(body, "metadata", "namespace") ?? ""}/${textAt(body, "metadata", "name") ?? ""}`;
  const type = `${kind.group === "" ? "/" : ""}${apiVersionOf(kind)}, Kind=${kind.kind}`;
  const message = `failed to create typed patch object (${name}; ${type}): .${path}: field not declared in schema`;
  return new ApiError(500, "", message);
}

/** Free-form data keeps its nulls, except a schema's default, which a cluster prunes before use. */
function withoutNulls(value: Json, type = ""): Json {
  if (type === "raw") return value;
  if (isList(value)) return value.map((item) => withoutNulls(item, type));
  if (!isObject(value)) return value;
  return mapValues(value, (child, name) => {
    if (child === null) return undefined;
    const field = name === "default" ? undefined : jsonFieldsOf(type)?.get(name);
    if (field?.holds !== "map" || !isObject(child)) return withoutNulls(child, field?.type);
    return mapValues(child, (item) => (item === null ? undefined : withoutNulls(item, field.type)));
  });
}
