/** Shared helpers: a server over an in-memory store, and requests to it. */

import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { onTestFinished } from "vitest";
import { type JsonObject, parseJson } from "../src/values/json.ts";
import { createKubeFace, type KubeFace, type KubeFaceOptions } from "../src/index.ts";

interface Served {
  readonly store: StoreBackend;
  readonly face: KubeFace;
  /** Sends a request with a JSON body. */
  readonly send: (method: string, path: string, body?: unknown, type?: string) => Promise<Reply>;
}

interface Reply {
  readonly status: number;
  readonly body: JsonObject;
}

export const anyObject = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
export const mergePatch = "application/merge-patch+json";
export const jsonPatch = "application/json-patch+json";
export const strategicPatch = "application/strategic-merge-patch+json";
export const applyPatch = "application/apply-patch+yaml";

export const configMaps = "/api/v1/namespaces/default/configmaps";

/** The server is closed when the test ends. */
export async function serve(options: KubeFaceOptions = {}, given?: StoreBackend): Promise<Served> {
  const store = given ?? (await createInMemoryBackend({ defaultNamespace: "default" }));
  const face = await createKubeFace(store, options);
  onTestFinished(async () => {
    await face.close();
    if (given === undefined) await store.close();
  });
  return {
    store,
    face,
    async send(method, path, body, type = "application/json") {
      const response = await fetch(`${face.url}${path}`, {
        method,
        ...(body === undefined
          ? {}
          : { body: JSON.stringify(body), headers: { "content-type": type } }),
      });
      return { status: response.status, body: parseJson(await response.text()) as JsonObject };
    },
  };
}

export function configMap(name: string, data: Record<string, string> = {}): object {
  return { apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data };
}

/** A definition in the group example.com. The plural of `Recipe` is `recipes`. */
export function definition(kind: string, spec: object = anyObject, version: object = {}): object {
  const openAPIV3Schema = { type: "object", properties: { spec, status: anyObject } };
  const plural = `${kind.toLowerCase()}s`;
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.example.com` },
    spec: {
      group: "example.com",
      scope: "Namespaced",
      names: { kind, plural },
      versions: [
        { name: "v1", served: true, storage: true, schema: { openAPIV3Schema }, ...version },
      ],
    },
  };
}

export const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/** A manifest as bytes, for writing to the store directly. */
export function manifest(object: object): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(object));
}

export interface WatchedEvent {
  readonly type: string;
  readonly object: JsonObject;
}

/** Watches a path until the test ends. Each call of the result returns the next event. */
export async function watch(
  face: KubeFace,
  path: string,
  headers: Record<string, string> = {},
): Promise<() => Promise<WatchedEvent>> {
  const ended = new AbortController();
  onTestFinished(() => ended.abort());
  const { body } = await fetch(`${face.url}${path}`, { headers, signal: ended.signal });
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  return async () => {
    while (!text.includes("\n")) {
      const part = await reader?.read();
      if (part === undefined || part.done) throw new Error("the watch has ended");
      text += part.value;
    }
    const line = text.slice(0, text.indexOf("\n"));
    text = text.slice(line.length + 1);
    return JSON.parse(line);
  };
}
