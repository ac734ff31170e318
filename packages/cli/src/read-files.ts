/** Reads the manifests that `-f` names. */

import { globSync, statSync } from "node:fs";
import { join } from "node:path";
import {
  BackendError,
  manifestReference,
  nomadHcl,
  readJson,
  readManifests,
  readYaml,
  type ResourceFormat,
  type ResourceRef,
  writeJson,
} from "@engenho/sdk";
import { at, readText } from "./read-input.ts";

/** A manifest, and where it stands. */
export interface ReadManifest {
  /** `shop.yaml:12` */
  readonly place: string;
  readonly ref: ResourceRef;
  readonly format: ResourceFormat;
  readonly body: Uint8Array;
  /** What the Kubernetes API is sent; a Nomad job has none. */
  readonly json?: string;
  readonly apiVersion: string;
  readonly kind: string;
}

/** All manifests, in the order of the files; those of a directory by name. @throws BackendError Which says where. */
export async function readFiles(names: readonly string[]): Promise<readonly ReadManifest[]> {
  const files: (readonly ReadManifest[])[] = [];
  for (const file of names.flatMap(filesOf)) {
    const text = await readText(file);
    files.push(await at(file, () => readOne(file, text)));
  }
  const manifests = files.flat();
  if (names.length === 0 || manifests.length > 0) return manifests;
  throw new BackendError("not_found", `there are no manifests in ${names.join(", ")}`);
}

/** As with kubectl: `delete -f production.yaml -n staging` must not delete in production. */
export function checkNamespace(
  manifests: readonly ReadManifest[],
  namespace: string | undefined,
): void {
  if (namespace === undefined) return;
  const other = manifests.find(({ ref }) => (ref.namespace ?? namespace) !== namespace);
  if (other === undefined) return;
  const reason = `${other.place}: the namespace is ${other.ref.namespace}, not ${namespace}: change it, or leave out --namespace`;
  throw new BackendError("invalid_manifest", reason);
}

function filesOf(name: string): readonly string[] {
  if (statSync(name, { throwIfNoEntry: false })?.isDirectory() !== true) return [name];
  return globSync("*.{yaml,yml,json,nomad,nomad.hcl}", { cwd: name })
    .toSorted()
    .map((file) => join(name, file));
}

function readOne(file: string, text: string): readonly ReadManifest[] {
  const bytes = new TextEncoder().encode(text);
  if (/\.(?:hcl|nomad)$/i.test(file)) {
    const ref = nomadHcl.reference(bytes);
    return [{ place: file, ref, format: "hcl", body: bytes, apiVersion: "nomad/v1", kind: "Job" }];
  }
  const format = file.endsWith(".json") || /^\s*\{\s*"/.test(text) ? "json" : "yaml";
  return readManifests(bytes, format).map(({ body, line }) => {
    const value = format === "json" ? readJson(body) : readYaml(body);
    const json = Buffer.from(writeJson(value)).toString();
    const { apiVersion, kind } = JSON.parse(json) as Pick<ReadManifest, "apiVersion" | "kind">;
    return {
      place: `${file}:${line}`,
      ref: manifestReference(value),
      format,
      body,
      json,
      apiVersion,
      kind,
    };
  });
}
