/** Reads ConfigMaps and Secrets. */

import type { StoredEntry } from "@engenho/sdk";
import { manifestOf } from "../manifest.ts";
import type { ObjectReference } from "./spec/environment.ts";
import { Fields } from "./spec/fields.ts";

/** The data of a ConfigMap or Secret, by key. */
export type Configuration = ReadonlyMap<string, Uint8Array>;

/** Finds a ConfigMap or Secret in a Pod's namespace. */
export type FindConfiguration = (object: ObjectReference) => Configuration | undefined;

/** A key becomes a file name when it is mounted. */
const validKey = /^(?!\.\.?$)[-._A-Za-z0-9]{1,253}$/;

/** @throws BackendError `invalid_manifest` */
export function readConfiguration(entry: StoredEntry): Configuration {
  const fields = new Fields(manifestOf(entry));
  const isSecret = entry.ref.kind === "Secret";
  const content = new Map<string, Uint8Array>();
  const add = (field: string, isEncoded: boolean): void => {
    for (const [key, value] of fields.entries(field)) {
      if (!validKey.test(key))
        fields.refuse(
          `${field}.${key}`,
          'is not a valid key: use letters, digits, "-", "_" and "."',
        );
      if (isEncoded && !/^[A-Za-z0-9+/]*={0,2}$/.test(value.replaceAll(/\s/g, "")))
        fields.refuse(`${field}.${key}`, "must be base64");
      content.set(key, Buffer.from(value, isEncoded ? "base64" : "utf8"));
    }
  };
  add("data", isSecret);
  add(isSecret ? "stringData" : "binaryData", !isSecret);
  fields.ignore("apiVersion", "kind", "metadata", "immutable", "type");
  fields.end();
  return content;
}
