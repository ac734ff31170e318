/** Generates the objects of a large store. */

import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeEnvelope, encodeSnapshot, type ResourceRef } from "@engenho/sdk";
import { makeDirectory } from "../fs/directories.ts";

/**
 * `mixed` has seven kinds, in manifests from 100 bytes to 16 kB. The others have only small
 * ConfigMaps. A namespace holds 50 objects, except in `one namespace`.
 */
export type Shape = "mixed" | "one kind" | "one namespace";

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}

export const namespaceSize = 50;

/** Every shape has this namespace. */
export const someNamespace = "team-0";

/** The names do not sort by number, as a real store's do not sort by age. */
export function nameOf(number: number | string): string {
  return `${hash("sha1", String(number)).slice(0, 4)}-${number}`;
}

function textOf(seed: string, length: number): string {
  return hash("shake128", seed, { outputLength: length / 2 });
}

function objectOf(type: string, name: string, namespace: string, fields: object): KubeObject {
  const [apiVersion = "", kind = ""] = type.split(" ");
  const metadata = { name, namespace, labels: { app: name } };
  return { apiVersion, kind, metadata, ...fields };
}

export function configMap(name: string, namespace: string, length = 20): KubeObject {
  return objectOf("v1 ConfigMap", name, namespace, { data: { text: textOf(name, length) } });
}

export function service(name: string, namespace: string): KubeObject {
  const spec = { selector: { app: name }, ports: [{ port: 80 }] };
  return objectOf("v1 Service", name, namespace, { spec });
}

export function widget(name: string, namespace: string): KubeObject {
  return objectOf("example.com/v1 Widget", name, namespace, { spec: { text: textOf(name, 400) } });
}

function podSpec(name: string): object {
  const variable = (index: number) => ({ name: `KEY_${index}`, value: textOf(name + index, 32) });
  const env = Array.from({ length: 10 }, (_, index) => variable(index));
  return { containers: [{ name: "web", image: "web:1", env }] };
}

/** Of 20 objects: 7 ConfigMaps, 4 Pods, 3 Secrets, 2 Deployments, 2 Services, and two others. */
function mixedObject(number: number, namespace: string): KubeObject {
  const name = nameOf(number);
  const place = number % 20;
  if (place < 7) return configMap(name, namespace, number % 100 === 1 ? 16_000 : 20 + place * 200);
  if (place < 11) return objectOf("v1 Pod", name, namespace, { spec: podSpec(name) });
  if (place < 14)
    return objectOf("v1 Secret", name, namespace, { data: { key: textOf(name, 64) } });
  if (place < 16) {
    const template = { metadata: { labels: { app: name } }, spec: podSpec(name) };
    const spec = { selector: { matchLabels: { app: name } }, template };
    return objectOf("apps/v1 Deployment", name, namespace, { spec });
  }
  if (place < 18) return service(name, namespace);
  return place === 18
    ? widget(name, namespace)
    : objectOf("v1 ServiceAccount", name, namespace, {});
}

const widgetSchema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };

const widgetDefinition: KubeObject = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Widget", plural: "widgets" },
    versions: [
      { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: widgetSchema } },
    ],
  },
};

/** `count` objects, with their Namespaces and definition. The first is a ConfigMap. */
export function* objectsOf(shape: Shape, count: number): Generator<KubeObject> {
  for (let number = 0; number < count; number++) {
    const team = shape === "one namespace" ? 0 : Math.floor(number / namespaceSize);
    const namespace = `team-${team}`;
    yield shape === "mixed" ? mixedObject(number, namespace) : configMap(nameOf(number), namespace);
    if (number === team * namespaceSize)
      yield { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } };
  }
  if (shape === "mixed") yield widgetDefinition;
}

export function bytesOf(object: object): Uint8Array {
  return Buffer.from(JSON.stringify(object));
}

function referenceOf({ kind, metadata: { name, namespace } }: KubeObject): ResourceRef {
  const stored = kind === "Widget" ? "Widget.example.com" : kind;
  return { kind: stored, name, ...(namespace !== undefined && { namespace }) };
}

const snapshotFiles = new Map<string, string>();

/** The path of a snapshot of these objects. */
export function snapshotFileOf(shape: Shape, count: number): string {
  return snapshotFiles.getOrInsertComputed(`${shape} ${count}`, () => {
    const entries = Array.from(objectsOf(shape, count), (object) => {
      const ref = referenceOf(object);
      return { ref, envelope: encodeEnvelope({ ref, format: "json", payload: bytesOf(object) }) };
    });
    const file = join(makeDirectory(), "store.snapshot");
    writeFileSync(file, encodeSnapshot(entries));
    return file;
  });
}

/** Writes a file for `engenho apply -f`, and returns its path. */
export function manifestFileOf(objects: Iterable<KubeObject>): string {
  const file = join(makeDirectory(), "manifests.yaml");
  writeFileSync(file, Array.from(objects, (object) => JSON.stringify(object)).join("\n---\n"));
  return file;
}
