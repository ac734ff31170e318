/** The server's schema: a few built-in kinds whose `spec` fields are all strings. */

/** An object as it is sent and stored. */
export interface StoredObject {
  readonly apiVersion: "v1";
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec: Readonly<Record<string, string>>;
}

/** The required field of each kind. `note` is always optional. */
export const requiredFields: Readonly<Record<string, string>> = {
  Queue: "owner",
  Topic: "title",
  Region: "label",
};

/** Must match the whole name. */
export const names = "[a-z0-9-]{1,63}";

type Fields = Readonly<Record<string, unknown>>;

/** Why an object is invalid, or undefined if it is valid. */
export function problemOf(object: unknown): string | undefined {
  if (!isFields(object)) return "the object is none";
  const { kind, metadata, spec } = object;
  if (object["apiVersion"] !== "v1") return "apiVersion must be v1";
  const required = typeof kind === "string" ? requiredFields[kind] : undefined;
  if (required === undefined) return "kind is not built in";
  if (!isFields(metadata) || !isFields(spec)) return "metadata and spec must be objects";
  const { name, namespace = "none", annotations = {} } = metadata;
  for (const text of [name, namespace])
    if (typeof text !== "string" || !new RegExp(`^${names}$`).test(text))
      return "a name has 1 to 63 lower-case letters, digits and hyphens";
  return (
    strangerIn(object, ["apiVersion", "kind", "metadata", "spec"]) ??
    strangerIn(metadata, ["name", "namespace", "annotations"]) ??
    strangerIn(spec, [required, "note"]) ??
    (spec[required] === undefined ? `spec.${required} is missing` : undefined) ??
    noTextIn("spec", spec) ??
    (isFields(annotations) ? noTextIn("annotations", annotations) : "annotations must be an object")
  );
}

function strangerIn(fields: Fields, known: readonly string[]): string | undefined {
  const stranger = Object.keys(fields).find((key) => !known.includes(key));
  return stranger === undefined ? undefined : `the field ${stranger} is unknown`;
}

function noTextIn(where: string, fields: Fields): string | undefined {
  const field = Object.keys(fields).find((key) => typeof fields[key] !== "string");
  return field === undefined ? undefined : `${where}.${field} must be a text`;
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
