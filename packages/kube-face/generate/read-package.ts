/**
 * Reads the structs of a Go package of Kubernetes' API: numbers, names, types, and how their lists
 * merge.
 */

import { globSync, readFileSync } from "node:fs";

export interface GoType {
  /**
   * `number:name:type`, followed by the merge rules. `*` before the type marks a pointer, and `?`
   * an `omitempty` field.
   */
  readonly fields: readonly string[];
  /** Whether server-side apply treats the struct as a single value. */
  readonly isAtomic: boolean;
}

const schema = "apiextensions.v1.JSONSchemaProps";

/** Types with their own JSON encoding. `|` separates the two forms that a value can have. */
const special: Readonly<Record<string, string>> = {
  "resource.Quantity": "quantity",
  "intstr.IntOrString": "intOrString",
  "runtime.RawExtension": "raw",
  "apiextensions.v1.JSON": "raw",
  [`${schema}OrArray`]: `${schema}|[${schema}]`,
  [`${schema}OrBool`]: `${schema}|bool`,
  [`${schema}OrStringArray`]: `${schema}|[string]`,
  "meta.Time": "time",
  "meta.MicroTime": "microTime",
  "meta.FieldsV1": "fieldsV1",
  "types.UID": "string",
  "types.NodeName": "string",
  "[]byte": "bytes",
  float64: "double",
};
const scalars = new Set(["string", "bool", "int32", "int64"]);

/** Whether the type has no fields to describe. */
export function isLeaf(type: string): boolean {
  return scalars.has(type) || Object.values(special).includes(type);
}

/** The structs of the package, by names such as `core.v1.Pod`. */
export function readPackage(directory: string, name: string): ReadonlyMap<string, GoType> {
  const files = globSync("*.go", { cwd: directory }).filter(
    (file) => !/_test\.go$|^generated|^zz_/.test(file),
  );
  const source = files
    .toSorted()
    .map((file) => readFileSync(`${directory}/${file}`, "utf8"))
    .join("\n");
  const resolve = resolver(source, name);
  for (const [, type = ""] of source.matchAll(/^type (\w+) (?:\[\]|map\[\w+\])?[\w.]+$/gm)) {
    aliases.set(`${name}.${type}`, resolve(type));
  }
  const found = new Map<string, GoType>();
  const structs = /((?:^\/\/.*\n)*)^type (\w+) struct(?:\{\}| \{\n([\s\S]*?)^\})/gm;
  for (const [, comment = "", type = "", body = ""] of source.matchAll(structs)) {
    const isAtomic = comment.includes("+structType=atomic");
    found.set(`${name}.${type}`, { fields: readFields(body, resolve), isAtomic });
  }
  return found;
}

/** The named types of every package that was read, such as `type ServiceType string`. */
const aliases = new Map<string, string>();

/** Resolves the named types from other packages in a field's description. */
export function followAliases(field: string): string {
  return field.replaceAll(/[\w.]+/g, (type) => aliases.get(type) ?? type);
}

/** Returns a function that resolves the package's named types and import aliases. */
function resolver(source: string, name: string): (type: string) => string {
  const own = new Map(
    [...source.matchAll(/^type (\w+) ((?:\[\]|map\[\w+\])?[\w.]+)$/gm)].map(
      ([, a = "", b = ""]) => [a, b],
    ),
  );
  const imports = new Map(
    [
      ...source.matchAll(/^\s+(\w+) "k8s\.io\/(?:api|apimachinery\/pkg\/apis)\/(\w+)\/(\w+)"$/gm),
    ].map(([, alias = "", group = "", version = ""]) => [
      alias,
      group === "meta" ? "meta" : `${group}.${version}`,
    ]),
  );
  return function resolve(type: string): string {
    if (type.startsWith("*")) return resolve(type.slice(1));
    if (special[type] !== undefined) return special[type];
    if (type.startsWith("[]")) return `[${resolve(type.slice(2))}]`;
    const map = /^map\[[\w.]+\](.+)$/.exec(type);
    if (map?.[1] !== undefined) return `{${resolve(map[1])}}`;
    if (scalars.has(type)) return type;
    const alias = own.get(type);
    if (alias !== undefined) return resolve(alias);
    const [packageName = "", member] = type.split(".");
    const full =
      member === undefined
        ? `${name}.${type}`
        : `${imports.get(packageName) ?? packageName}.${member}`;
    return special[full] ?? full;
  };
}

function readFields(body: string, resolve: (type: string) => string): readonly string[] {
  const fields: string[] = [];
  let comments: string[] = [];
  for (const line of body.split("\n")) {
    if (line.trimStart().startsWith("//")) {
      comments.push(line.trim().replace(/^\/\/\s*/, ""));
      continue;
    }
    const [, goType = "", tags = ""] = /^\s+(?:\w+\s+)?([*\w.[\]]+)\s+`(.*)`/.exec(line) ?? [];
    const number = /protobuf:"\w+,(\d+)/.exec(tags)?.[1];
    if (number !== undefined) {
      const field = /json:"([^",]*)/.exec(tags)?.[1] ?? "";
      const type = resolve(goType);
      const isOmitted = /json:"[^"]*omitempty/.test(tags);
      const pointer = goType.startsWith("*") ? "*" : isOmitted ? "?" : "";
      const merging = mergingOf(comments, tags);
      fields.push(`${number}:${field}:${pointer}${type}${merging}`);
    }
    if (line.trim() !== "") comments = [];
  }
  return fields;
}

/** The merge rules of a field, as `:mergeKey:ownedBy`. */
function mergingOf(comments: readonly string[], tags: string): string {
  const marks = (name: string): readonly string[] =>
    comments
      .filter((line) => line.startsWith(`+${name}=`))
      .map((line) => line.slice(name.length + 2));
  const merges = /patchStrategy:"[^"]*merge/.test(tags);
  const patch = merges ? (/patchMergeKey:"(\w+)"/.exec(tags)?.[1] ?? "set") : "";
  const keys = marks("listMapKey").join(",");
  const isWhole = [...marks("mapType"), ...marks("structType")].includes("atomic");
  const apply = keys || (marks("listType")[0] === "set" ? "set" : isWhole ? "atomic" : "");
  return apply ? `:${patch}:${apply}` : patch ? `:${patch}` : "";
}
