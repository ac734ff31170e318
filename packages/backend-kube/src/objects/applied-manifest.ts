/** The manifest of a resource as the server is to have it. */

import {
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  detectFormat,
  writeJson,
} from "@engenho/sdk";
import type { ManifestValue, StoredEntry } from "@engenho/sdk";
import type { ServedKind } from "../api/served-kinds.ts";
import type { StoreParts } from "../store-parts.ts";
import { placeOf } from "./kube-object.ts";
import { envelopeKey, packEnvelope, revisionKey, storeLabel } from "./marks.ts";

/** A mapping of a manifest. */
export type Mapping = ReadonlyMap<string, ManifestValue>;

const registry = createAdapterRegistry();

/** Of the metadata of an object, those that the server alone sets: manifests have them that were read from a cluster. */
export const serverMetadata: RegExp =
  /^(creationTimestamp|deletionGracePeriodSeconds|deletionTimestamp|generation|managedFields|resourceVersion|selfLink|uid)$/;

/**
 * What an apply asks the server to have: the manifest without what the server sets itself, a Secret's `stringData` as
 * `data`, which is what becomes of it, so that a later apply removes what it leaves out.
 *
 * @throws BackendError `invalid_manifest` or `unsupported_format` for what is no manifest of this reference.
 */
export function appliedManifest({ ref, envelope }: Pick<StoredEntry, "ref" | "envelope">): Mapping {
  const { payload, format = detectFormat(payload, ref, registry) } = decodeEnvelope(envelope);
  const adapter = format === "yaml" || format === "json" ? registry.select(format) : undefined;
  const value = adapter?.parse?.(payload);
  if (!(value instanceof Map)) {
    const problem = `a kube-apiserver takes manifests in YAML and JSON, not in ${format ?? "other bytes"}`;
    throw new BackendError("unsupported_format", problem);
  }
  const manifest = new Map(value as Mapping);
  manifest.delete("status");
  const metadata = new Map(mapping(manifest.get("metadata")));
  for (const field of metadata.keys()) if (serverMetadata.test(field)) metadata.delete(field);
  manifest.set("metadata", metadata);
  const text = mapping(manifest.get("stringData"));
  if (ref.kind === "Secret" && text.size > 0) {
    const encoded = [...text].map(([key, each]) => {
      return [key, typeof each === "string" ? Buffer.from(each).toString("base64") : each] as const;
    });
    manifest.set("data", new Map([...mapping(manifest.get("data")), ...encoded]));
    manifest.delete("stringData");
  }
  return manifest;
}

/** The version of its group that a manifest is written in. @throws BackendError for one that is not served. */
export function versionOf(manifest: Mapping, { kind, versions }: ServedKind): string {
  const apiVersion = manifest.get("apiVersion") as string;
  const version = apiVersion.split("/").at(-1) ?? "";
  if (versions.includes(version)) return version;
  const reason = `the kube-apiserver has ${kind} in ${versions.join(", ")}, not in ${version}`;
  throw new BackendError("invalid_manifest", reason, { field: "apiVersion" });
}

/**
 * The body of a request that applies a manifest, with the store's marks.
 *
 * @param precondition `uid` and `resourceVersion` of what it may replace.
 */
export function applyBody(
  manifest: Mapping,
  entry: StoredEntry,
  { store, prefix }: StoreParts,
  precondition: Readonly<Record<string, string>>,
): string {
  const metadata = mapping(manifest.get("metadata"));
  const place = Object.entries({ ...placeOf(entry.ref, prefix), ...precondition });
  const annotations = new Map(mapping(metadata.get("annotations")))
    .set(envelopeKey, packEnvelope(entry.envelope))
    .set(revisionKey, entry.revision);
  const marked = new Map([...metadata, ...place])
    .set("labels", new Map(mapping(metadata.get("labels"))).set(storeLabel, store))
    .set("annotations", annotations);
  const json = Buffer.from(writeJson(new Map([...manifest, ["metadata", marked]]))).toString();
  // Indentation counts towards the limit of a request. Texts have their line breaks escaped.
  return json.replaceAll(/\n */g, "").replaceAll(misreadAsYaml, escaped);
}

/** The server reads the body as YAML, where these are line breaks or no characters of a text. */
const misreadAsYaml = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

function mapping(value: ManifestValue | undefined): Mapping {
  return value instanceof Map ? (value as Mapping) : new Map();
}
