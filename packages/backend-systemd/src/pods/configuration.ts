/** ConfigMaps and Secrets: what they hold, and who asks for it. */

import type { StoredEntry } from "@engenho/sdk";
import { manifestOf, refuse } from "../manifest.ts";
import { Fields } from "./fields.ts";

/** The content of one, by key. */
export type Configuration = ReadonlyMap<string, Uint8Array>;

/** Keys are names of files. */
const keys = /^(?!\.\.?$)[-._A-Za-z0-9]{1,253}$/;

/** @throws BackendError `invalid_manifest` */
export function readConfiguration(entry: StoredEntry): Configuration {
  const fields = new Fields(manifestOf(entry), "");
  const isSecret = entry.ref.kind === "Secret";
  const content = new Map<string, Uint8Array>();
  const add = (field: string, isEncoded: boolean): void => {
    for (const [key, value] of fields.entries(field)) {
      if (!keys.test(key)) refuse(`${field}.${key}`, "is no name that a file may have");
      if (isEncoded && !/^[A-Za-z0-9+/\s]*={0,2}\s*$/.test(value))
        refuse(`${field}.${key}`, "must be base64");
      content.set(key, Buffer.from(value, isEncoded ? "base64" : "utf8"));
    }
  };
  add("data", isSecret);
  add(isSecret ? "stringData" : "binaryData", !isSecret);
  fields.ignore("apiVersion", "kind", "metadata", "immutable", "type");
  fields.end();
  return content;
}

/** Finds a ConfigMap or Secret in the pod's namespace. */
type Find = (kind: string, name: string) => Configuration | undefined;

/** What is looked up for one Pod. */
export class Lookups {
  /** What it cannot run without, and is not there: for people. */
  readonly missing: string[] = [];
  readonly #find: Find;

  constructor(find: Find) {
    this.#find = find;
  }

  /** All of one. Empty if it is missing. */
  all(kind: string, name: string, isOptional: boolean): Configuration {
    const found = this.#find(kind, name);
    if (found === undefined && !isOptional) this.missing.push(`${kind} ${name}`);
    return found ?? new Map();
  }

  value(kind: string, name: string, key: string, isOptional: boolean): string | undefined {
    const value = this.all(kind, name, isOptional).get(key);
    if (value === undefined && !isOptional) this.missing.push(`${key} in ${kind} ${name}`);
    // While the pod waits it counts as empty: how it is used is judged now.
    return value === undefined && isOptional ? undefined : Buffer.from(value ?? []).toString();
  }
}
