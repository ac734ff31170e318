/** Validates references, and extracts one from a JSON manifest. */

import { BackendError, type ResourceRef } from "@engenho/sdk";
import { decode } from "cborg/json";
import { checkParts } from "./wire.ts";

/**
 * @throws BackendError `invalid_reference` naming the field; TypeError if a field is not a string.
 */
export function checkReference({ kind, name, namespace }: ResourceRef): ResourceRef {
  checkField("kind", kind);
  checkField("name", name);
  if (namespace === undefined) return { kind, name };
  checkField("namespace", namespace);
  return { kind, name, namespace };
}

export function checkField(field: keyof ResourceRef, text: string): void {
  if (typeof text !== "string") throw new TypeError(`the ${field} must be a string`);
  const problem = fieldProblem(text);
  if (problem === undefined) return;
  throw new BackendError("invalid_reference", `the ${field} ${problem}`, { field });
}

function fieldProblem(text: string): string | undefined {
  if (text === "") return "is empty";
  // A code point is at most two UTF-16 units, so a huge string is rejected without spreading it.
  if (text.length > 2 * 253 || [...text].length > 253) return "is longer than 253 characters";
  if (!text.isWellFormed()) return "is not well-formed Unicode";
  if (text.includes("\0")) return "contains NUL";
  if (text.split(/[/\\]/).includes("..")) return 'is a path traversal: it has a ".." segment';
  return undefined;
}

/**
 * Returns the reference that a manifest declares. A third-party API group is appended to the kind.
 *
 * @throws BackendError `invalid_manifest`, or `invalid_reference` for an invalid kind, name or
 *   namespace.
 */
export function manifestReference(body: Uint8Array): ResourceRef {
  const manifest = readJson(body);
  const kind = textAt(manifest, "kind");
  const apiVersion = textAt(manifest, "apiVersion");
  const [, group = ""] = /^(?:([^/]+)\/)?[^/]+$/.exec(apiVersion) ?? refuse("apiVersion");
  if (apiVersion === "v1" && kind === "List") refuse("kind");
  checkField("kind", kind);
  const fullKind = isThirdParty(group) ? `${kind}.${group}` : kind;
  const suffix = fullKind.slice(fullKind.indexOf(".") + 1);
  // A group written into the kind could collide with a real resource of that group.
  if (isThirdParty(suffix) && suffix !== group) refuse("kind");

  const metadata = manifest.get("metadata");
  if (!(metadata instanceof Map)) return refuse("metadata");
  const name = textAt(metadata, "name", "metadata.name");
  const namespace: unknown = metadata.get("namespace") ?? "";
  if (typeof namespace !== "string") return refuse("metadata.namespace");
  return checkReference({ kind: fullKind, name, ...(namespace === "" ? {} : { namespace }) });
}

const isThirdParty = (group: string) => group.includes(".") && !group.endsWith(".k8s.io");

function textAt(object: ReadonlyMap<string, unknown>, key: string, field = key): string {
  const text = object.get(key);
  return typeof text === "string" && text !== "" ? text : refuse(field);
}

function readJson(body: Uint8Array): ReadonlyMap<string, unknown> {
  try {
    // Use both parsers: JSON.parse checks the grammar strictly, and cborg rejects duplicate keys.
    JSON.parse(new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(body));
    const manifest: unknown = decode(body, { useMaps: true, rejectDuplicateMapKeys: true });
    checkParts(manifest, 128);
    return manifest instanceof Map ? manifest : refuse();
  } catch {
    // Drop the parser's message: it quotes the body, which may contain secrets.
    return refuse();
  }
}

function refuse(field?: string): never {
  const reason = field === undefined ? "is not an object in strict JSON" : `has no valid ${field}`;
  throw new BackendError("invalid_manifest", `the body ${reason}`, { field });
}
