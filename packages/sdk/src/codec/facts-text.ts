/** A snapshot's facts as JSON, which is how files and stores keep them. */

import { BackendError, type SnapshotFacts } from "../contract/index.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Stands in for damaged facts. A restore with these deletes nothing. */
export const nothingSeen: SnapshotFacts = { scope: [] };

/** Undefined if there are no facts. */
export function encodeFacts({ scope, finished, volumes }: SnapshotFacts): string | undefined {
  const text = JSON.stringify({ scope, finished, volumes });
  return text === "{}" ? undefined : text;
}

/** @throws BackendError `corrupt` */
export function decodeFacts(text: string): SnapshotFacts {
  let facts: unknown;
  try {
    facts = JSON.parse(text);
  } catch (cause) {
    throw new BackendError("corrupt", "the snapshot's facts are not JSON", { cause });
  }
  if (areFacts(facts)) return facts;
  throw new BackendError("corrupt", "the snapshot's facts have a field of the wrong type");
}

/** Other fields are allowed, because a later release may add some. */
export function areFacts(value: unknown): value is SnapshotFacts {
  return (
    isObject(value) &&
    isOptionalList(value["scope"], isRule) &&
    isOptionalList(value["finished"], isReference) &&
    isOptionalList(value["volumes"], isBoundVolume)
  );
}

function isRule(value: unknown): boolean {
  const fields = ["kinds", "namespaces", "exceptNamespaces"];
  return isObject(value) && fields.every((field) => isOptionalList(value[field], isText));
}

function isReference(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { kind, name, namespace = "" } = value;
  return isText(kind) && isText(name) && isText(namespace);
}

function isBoundVolume(value: unknown): boolean {
  return isObject(value) && isReference(value["claim"]) && isText(value["volume"]);
}

function isOptionalList(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return value === undefined || (Array.isArray(value) && value.every(isItem));
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isText(value: unknown): boolean {
  return typeof value === "string";
}
