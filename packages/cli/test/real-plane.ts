/**
 * Runs `engenho serve` for etcd as a real process, and talks to the kube-apiserver on top of it.
 */

import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import type { ServerProcess, Workspace } from "@engenho/testbed";
import { expect } from "vitest";
import { bin } from "./support.ts";

/** For what kube-apiserver and its controllers do by themselves, on a busy machine. */
export const patiently = { timeout: 180_000, interval: 250 };

let starts = 0;

/** Resolves when the face has printed the flags for kube-apiserver. */
export async function startFace(
  workspace: Workspace,
  args: readonly string[],
): Promise<{
  readonly process: ServerProcess;
  readonly flags: readonly string[];
  readonly url: string;
}> {
  const name = `face-${++starts}`;
  const started = await workspace.start(name, process.execPath, [bin, "serve", ...args]);
  const pattern = /^--etcd-servers=(\S+).*$/m;
  await expect.poll(() => workspace.endOfLog(name), patiently).toMatch(pattern);
  const [line = "", url = ""] = pattern.exec(workspace.endOfLog(name)) ?? [];
  return { process: started, flags: line.split(" "), url };
}

/** The fields that these tests read. */
export interface ApiObject {
  readonly message?: string;
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly continue?: string;
  };
  readonly items: readonly ApiObject[];
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly data?: Readonly<Record<string, string>>;
}

export class Api {
  readonly #server: { readonly endpoint: string; readonly ca: string };
  readonly #token: string;

  constructor(server: { readonly endpoint: string; readonly ca: string }, token: string) {
    this.#server = server;
    this.#token = token;
  }

  async send(
    method: string,
    path: string,
    body?: unknown,
  ): Promise<{ readonly code: number | undefined; readonly body: ApiObject }> {
    const response = await this.#open(method, path, body);
    const content = await text(response);
    return {
      code: response.statusCode,
      body: JSON.parse(content.startsWith("{") ? content : "{}"),
    };
  }

  async get(path: string): Promise<ApiObject> {
    return this.#expect(200, "GET", path);
  }

  async create(path: string, object: unknown): Promise<ApiObject> {
    return this.#expect(201, "POST", path, object);
  }

  async names(path: string): Promise<readonly string[]> {
    return (await this.get(path)).items.map(({ metadata }) => metadata.name);
  }

  /** Returns the first events after a resourceVersion, as `TYPE name`. */
  async watch(path: string, since: string, count: number): Promise<readonly string[]> {
    const response = await this.#open("GET", `${path}?watch=true&resourceVersion=${since}`);
    let lines = "";
    for await (const chunk of response.setEncoding("utf8")) {
      lines += chunk;
      if (lines.split("\n").length > count) break;
    }
    const events = lines.split("\n").slice(0, count);
    return events.map((line) => {
      const { type, object } = JSON.parse(line) as { type: string; object: ApiObject };
      return `${type} ${object.metadata.name}`;
    });
  }

  async #expect(code: number, method: string, path: string, body?: unknown): Promise<ApiObject> {
    const response = await this.send(method, path, body);
    if (response.code === code) return response.body;
    throw new Error(`${method} ${path}: ${response.code} ${response.body.message}`);
  }

  #open(method: string, path: string, body?: unknown): Promise<IncomingMessage> {
    const { endpoint, ca } = this.#server;
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": type };
    return new Promise((resolve, reject) => {
      request(`${endpoint}${path}`, { method, ca, headers }, resolve)
        .on("error", reject)
        .end(body === undefined ? undefined : JSON.stringify(body));
    });
  }
}
