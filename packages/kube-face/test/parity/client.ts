/** A minimal API client that works the same against this server and a real kube-apiserver. */

import { request as httpRequest } from "node:http";
import { request as httpsRequest } from "node:https";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { IncomingMessage } from "node:http";
import { vi } from "vitest";
import { type JsonObject, parseJson } from "../../src/values/json.ts";
import { applyPatch, definition, definitions, mergePatch } from "../support.ts";

export interface Reply {
  readonly status: number;
  readonly body: JsonObject;
  readonly text: string;
  readonly warnings: readonly string[];
}

export interface Endpoint {
  readonly url: string;
  readonly ca?: string;
  readonly token?: string;
}

let nameCount = 0;

/** Tests share their servers, so each one needs its own names. */
export function uniqueName(prefix: string): string {
  return `${prefix}${++nameCount}x`;
}

export class Client {
  readonly #endpoint: Endpoint;

  constructor(endpoint: Endpoint) {
    this.#endpoint = endpoint;
  }

  async send(method: string, path: string, body?: unknown, type?: string): Promise<Reply> {
    const response = await this.#open(method, path, body, type);
    const content = await text(response);
    return {
      status: response.statusCode ?? 0,
      body: content.startsWith("{") ? (parseJson(content) as JsonObject) : { message: content },
      text: content,
      warnings: response.headersDistinct["warning"] ?? [],
    };
  }

  /** Like `send`, but expects success and returns the body. */
  async ok(method: string, path: string, body?: unknown, type?: string): Promise<JsonObject> {
    const reply = await this.send(method, path, body, type);
    if (reply.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(reply.body)}`);
    return reply.body;
  }

  patch(path: string, patch: object): Promise<Reply> {
    return this.send("PATCH", path, patch, mergePatch);
  }

  /** @param manager May be followed by more parameters, such as `a&force=true`. */
  apply(path: string, manager: string, configuration: object): Promise<Reply> {
    return this.send("PATCH", `${path}?fieldManager=${manager}`, configuration, applyPatch);
  }

  /** The first line of a response, such as the first event of a watch. */
  async firstLine(path: string): Promise<JsonObject> {
    const response = await this.#open("GET", path);
    const first = await createInterface(response)[Symbol.asyncIterator]().next();
    response.destroy();
    return parseJson(String(first.value)) as JsonObject;
  }

  /** Creates a namespace and returns its name. */
  async newNamespace(): Promise<string> {
    const name = uniqueName("space");
    await this.ok("POST", "/api/v1/namespaces", { metadata: { name } });
    return name;
  }

  /**
   * Defines a kind in example.com, waits until it is served, and returns its collection in
   * `default`.
   */
  async define(kind: string, spec?: object, version?: object): Promise<string> {
    await this.ok("POST", definitions, definition(kind, spec, version));
    const path = `/apis/example.com/v1/namespaces/default/${kind.toLowerCase()}s`;
    await vi.waitUntil(async () => (await this.send("GET", path)).status === 200, 60_000);
    return path;
  }

  #open(
    method: string,
    path: string,
    body?: unknown,
    type = "application/json",
  ): Promise<IncomingMessage> {
    const { url, ca, token } = this.#endpoint;
    const bytes = Buffer.from(body === undefined ? "" : JSON.stringify(body));
    const headers = {
      "content-type": type,
      "content-length": bytes.length,
      "user-agent": "tester/1.0",
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    };
    const request = ca === undefined ? httpRequest : httpsRequest;
    return new Promise((resolve, reject) => {
      request(url + path, { method, headers, ca }, resolve)
        .once("error", reject)
        .end(bytes);
    });
  }
}

export function podSpec(container: object = {}): object {
  return { containers: [{ name: "web", image: "web:1", ...container }] };
}

export function deployment(name: string, spec: object = {}, container: object = {}): object {
  const labels = { app: "web" };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podSpec(container) },
      ...spec,
    },
  };
}

export const deployments = "/apis/apps/v1/namespaces/default/deployments";
export const pods = "/api/v1/namespaces/default/pods";
export const services = "/api/v1/namespaces/default/services";
