/**
 * The suite's own manifests, used if a subject has no `manifest` hook. A system that validates
 * contents may reject them.
 */

import { encodeEnvelope, type ManifestValue, readYaml } from "@engenho/sdk";
import type { ManifestRequest } from "./subject.ts";

const encoder = new TextEncoder();

/**
 * A core API group manifest with its content in `data`, or a Nomad job with it in `meta`. In
 * `native` it is an envelope around bytes that are not a manifest.
 */
export function suiteManifest({ format, value, extra, ...ref }: ManifestRequest): Uint8Array {
  if (format === "native") {
    const text = [`value ${value}`, ...(extra === undefined ? [] : [`extra ${extra}`])].join("\n");
    return encodeEnvelope({ ref, payload: encoder.encode(text) });
  }
  const data = { value, ...(extra === undefined ? {} : { extra }) };
  if (format === "hcl") return encoder.encode(jobText(ref, data));
  const { apiVersion, kind } = typeOf(ref.kind);
  const metadata = {
    name: ref.name,
    ...(ref.namespace === undefined ? {} : { namespace: ref.namespace }),
  };
  return encoder.encode(
    format === "json"
      ? JSON.stringify({ apiVersion, kind, metadata, data })
      : [
          `apiVersion: ${apiVersion}`,
          `kind: ${JSON.stringify(kind)}`,
          "metadata:",
          ...yamlFields(metadata),
          "data: # what makes it differ",
          ...yamlFields(data),
          "",
        ].join("\n"),
  );
}

/** The value in such a manifest, in any format, even if a translation wrote it with escapes. */
export function suiteValue(body: Uint8Array): string | undefined {
  const found = /value\W+(\w+)/.exec(new TextDecoder().decode(body))?.[1];
  if (found !== undefined) return found;
  try {
    const data = mapping(readYaml(body)).get("data");
    const value = data === undefined ? undefined : mapping(data).get("value");
    return typeof value === "string" ? value : undefined;
  } catch {
    return undefined;
  }
}

function mapping(value: ManifestValue): ReadonlyMap<string, ManifestValue> {
  return value instanceof Map ? value : new Map();
}

function yamlFields(fields: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(fields).map(([key, text]) => `  ${key}: ${JSON.stringify(text)}`);
}

/** A runnable Nomad job, the only kind that HCL can express. */
function jobText(
  { kind, name, namespace }: Pick<ManifestRequest, "kind" | "name" | "namespace">,
  meta: Readonly<Record<string, string>>,
): string {
  if (kind !== "Job") throw new TypeError(`HCL cannot express a ${kind}`);
  const place = namespace === undefined ? [] : [`  namespace = ${hclString(namespace)}`];
  return [
    `job ${hclString(name)} {`,
    ...place,
    '  type = "batch"',
    "  meta { # what makes it differ",
    ...Object.entries(meta).map(([key, text]) => `    ${key} = ${hclString(text)}`),
    "  }",
    '  group "only" {',
    '    task "only" {',
    '      driver = "raw_exec"',
    '      config { command = "/bin/true" }',
    "    }",
    "  }",
    "}",
    "",
  ].join("\n");
}

/**
 * Quotes a string for HCL: like JSON, but without `\b` and `\f`, and with template markers escaped.
 */
function hclString(text: string): string {
  return JSON.stringify(text)
    .replaceAll(/\\(?:([bf])|.)/g, (escape, letter: string | undefined) =>
      letter === undefined ? escape : letter === "b" ? "\\u0008" : "\\u000c",
    )
    .replaceAll(/[$%](?=\{)/g, "$&$&");
}

/**
 * Splits `Widget.example.com` into the kind and its API group. Kubernetes' own groups are never
 * part of a kind.
 */
function typeOf(kind: string): { readonly apiVersion: string; readonly kind: string } {
  const pattern = /^([A-Za-z]+)\.((?:[a-z0-9-]+\.)+[a-z]+)(?<!\.k8s\.io)$/;
  const [, name = kind, group] = pattern.exec(kind) ?? [];
  return { apiVersion: group === undefined ? "v1" : `${group}/v1`, kind: name };
}
