/** Reads ConfigMaps and Secrets, and looks them up for a Pod. */

import type { StoredEntry } from "@engenho/sdk";
import { manifestOf, refuse } from "../manifest.ts";
import { Fields } from "./fields.ts";

/** The data of a ConfigMap or Secret, by key. */
export type Configuration = ReadonlyMap<string, Uint8Array>;

/** A key becomes a file name when it is mounted. */
const validKey = /^(?!\.\.?$)[-._A-Za-z0-9]{1,253}$/;

/** @throws BackendError `invalid_manifest` */
export function readConfiguration(entry: StoredEntry): Configuration {
  const fields = new Fields(manifestOf(entry), "");
  const isSecret = entry.ref.kind === "Secret";
  const content = new Map<string, Uint8Array>();
  const add = (field: string, isEncoded: boolean): void => {
    for (const [key, value] of fields.entries(field)) {
      if (!validKey.test(key))
        refuse(`${field}.${key}`, 'is not a valid key: use letters, digits, "-", "_" and "."');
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

/** Finds a ConfigMap or Secret in the Pod's namespace. */
type Find = (kind: string, name: string) => Configuration | undefined;

/** Looks up ConfigMaps and Secrets for one Pod. */
export class Lookups {
  /** Descriptions of the required objects and keys that do not exist. */
  readonly missing: string[] = [];
  readonly #find: Find;

  constructor(find: Find) {
    this.#find = find;
  }

  /** Returns all data of a ConfigMap or Secret, or nothing if it is missing. */
  all(kind: string, name: string, isOptional: boolean): Configuration {
    const found = this.#find(kind, name);
    if (found === undefined && !isOptional) this.missing.push(`${kind} ${name}`);
    return found ?? new Map();
  }

  value(kind: string, name: string, key: string, isOptional: boolean): string | undefined {
    const value = this.all(kind, name, isOptional).get(key);
    if (value === undefined && !isOptional) this.missing.push(`${key} in ${kind} ${name}`);
    // A missing required value counts as empty, so that the rest of the waiting Pod is still validated.
    return value === undefined && isOptional ? undefined : Buffer.from(value ?? []).toString();
  }
}
