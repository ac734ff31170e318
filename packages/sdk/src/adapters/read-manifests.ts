/** Splits a file into its manifests. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { isBytes } from "../contract/is-bytes.ts";
import { checkReference } from "../reference/index.ts";
import { JsonReader } from "./json-reader.ts";
import { writeJson } from "./json-writer.ts";
import { listKind, manifestReference } from "./manifest-reference.ts";
import { unmarkedText } from "./manifest-text.ts";
import type { ManifestValue } from "./manifest-value.ts";
import { bodyText } from "./yaml/body-text.ts";
import { DocumentReader } from "./yaml/document-reader.ts";
import { NodeBuilder } from "./yaml/node-builder.ts";
import { writeYaml } from "./yaml/write-yaml.ts";

/** One manifest of a file. */
export interface FileManifest {
  /**
   * The manifest in the file's format, ready for `apply`. A document keeps its text and comments
   * (as UTF-8, without the leading `---`). A list item is serialized again.
   */
  readonly body: Uint8Array;
  /**
   * The line where the body starts, counted from 1. For a list item, the line where the list
   * starts.
   */
  readonly line: number;
}

/**
 * Returns every manifest in a file, in order: each YAML document or JSON value, and each item of a
 * `List` or a typed list such as `PodList`. Empty documents are skipped, as in kubectl.
 *
 * @throws BackendError `invalid_manifest` or `invalid_reference`, with the document's number and
 *   line.
 *
 * @example
 * for (const { body } of readManifests(await readFile("shop.yaml"), "yaml"))
 *   await store.apply("yaml", body);
 */
export function readManifests(bytes: Uint8Array, format: "yaml" | "json"): FileManifest[] {
  if (!isBytes(bytes)) throw new TypeError("bytes must be a Uint8Array");
  if (format !== "yaml" && format !== "json")
    throw new TypeError('format must be "yaml" or "json"');
  const isYaml = format === "yaml";
  const reader = isYaml
    ? new DocumentReader(new NodeBuilder(normalizeSeparators(bodyText(bytes))))
    : new JsonReader(unmarkedText(bytes));
  const write = isYaml ? writeYaml : writeJson;
  const manifests: FileManifest[] = [];
  let line = 1;
  for (let number = 1; ; number++) {
    const start = reader.at;
    const value = withLocation(`document ${number}`, () => reader.next());
    if (value === undefined) return manifests;
    const document = reader.text.slice(start, reader.at);
    const text = document.replace(/^---[ \t]*\n/, "");
    if (text !== document) line++;
    if (value !== null) {
      const location = `document ${number}, line ${line}`;
      for (const body of bodies(value, location, write, text)) manifests.push({ body, line });
    }
    line += text.split("\n").length - 1;
  }
}

/**
 * Accepts two things that kubectl allows and YAML does not: `---#` as a separator, and a byte order
 * mark after a separator.
 */
function normalizeSeparators(text: string): string {
  // Avoid `^`: it also matches after U+2028, which can occur inside a string.
  return text
    .replaceAll(/(?<![^\n])---(?=#)/g, "--- ")
    .replaceAll(/(?<=(?<![^\n])---[ \t]*(?:#[^\n]*)?\n)\ufeff/g, "");
}

const encoder = new TextEncoder();

/**
 * Yields the body of a resource, or of each item of a list. Items have no source text, so they are
 * serialized.
 */
function* bodies(
  value: ManifestValue,
  location: string,
  write: (value: ManifestValue) => Uint8Array,
  text?: string,
): Generator<Uint8Array> {
  const items = withLocation(location, () => itemsOf(value));
  if (items === undefined) {
    yield withLocation(location, () => {
      checkRendered(checkReference(manifestReference(value)));
      return text === undefined ? write(value) : encoder.encode(text);
    });
    return;
  }
  for (const [index, item] of items.entries())
    yield* bodies(item, `${location}, item ${index + 1}`, write);
}

/**
 * Catches unrendered Helm templates. A quoted template is valid YAML, but never a valid Kubernetes
 * name.
 */
function checkRendered(ref: ResourceRef): void {
  for (const key of ["name", "namespace"] as const) {
    if (ref[key]?.includes("{{") !== true) continue;
    const field = `metadata.${key}`;
    const problem = `${field} contains {{ … }}: render the template first`;
    throw new BackendError("invalid_manifest", problem, { field });
  }
}

/** Returns the items of a list, or undefined if the value is not a list. */
function itemsOf(value: ManifestValue): readonly ManifestValue[] | undefined {
  if (!(value instanceof Map)) return undefined;
  const list = value as ReadonlyMap<string, ManifestValue>;
  const kind = listKind(list);
  if (kind === undefined) return undefined;
  const items = list.get("items") ?? [];
  if (!Array.isArray(items))
    throw new BackendError("invalid_manifest", "items must be a list", { field: "items" });
  if (kind === "List") return items;
  // Items of a typed list such as PodList may omit apiVersion and kind.
  const apiVersion = list.get("apiVersion") ?? null;
  const itemKind = kind.slice(0, -"List".length);
  return items.map((item: ManifestValue) =>
    item instanceof Map ? new Map([["apiVersion", apiVersion], ["kind", itemKind], ...item]) : item,
  );
}

/** Runs an action and prefixes any BackendError with the location. */
function withLocation<T>(location: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    const { code, reason, field } = error;
    throw new BackendError(code, `${location}: ${reason}`, { field, cause: error });
  }
}
