/**
 * Runs `engenho serve` for etcd as a real process, and talks to the kube-apiserver on top of it.
 */

import { execFileSync } from "node:child_process";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { createInterface } from "node:readline";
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

/** Writes `etcd.pem` and `etcd.key`, which serve as the authority, the server and the client. */
export function writeCertificate(directory: string): {
  readonly cert: string;
  readonly key: string;
  readonly apiServerFlags: readonly string[];
} {
  const [cert, key] = [join(directory, "etcd.pem"), join(directory, "etcd.key")];
  const newKey = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
  const subject = ["-subj", "/CN=etcd", "-addext", "subjectAltName=IP:127.0.0.1"];
  const files = ["-keyout", key, "-out", cert];
  execFileSync("openssl", ["req", "-x509", ...newKey, ...subject, ...files], { stdio: "pipe" });
  const apiServerFlags = [
    `--etcd-cafile=${cert}`,
    `--etcd-certfile=${cert}`,
    `--etcd-keyfile=${key}`,
  ];
  return { cert, key, apiServerFlags };
}

/** The fields that these tests read. */
export interface ApiObject {
  readonly message?: string;
  readonly reason?: string;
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

function eventOf(line: string): string {
  const { type, object } = JSON.parse(line) as { type: string; object: ApiObject };
  return `${type} ${type === "ERROR" ? object.reason : object.metadata.name}`;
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
    return lines.split("\n").slice(0, count).map(eventOf);
  }

  /**
   * Starts a watch, and returns the array to which its events are added. kube-apiserver may hang up
   * during a burst of events. It then resumes as client-go does, but never lists again.
   */
  async follow(path: string): Promise<readonly string[]> {
    let since = (await this.get(path)).metadata.resourceVersion;
    const events: string[] = [];
    const read = async (): Promise<void> => {
      while (events.at(-1)?.startsWith("ERROR") !== true) {
        const input = await this.#open("GET", `${path}?watch=true&resourceVersion=${since}`);
        for await (const line of createInterface({ input })) {
          events.push(eventOf(line));
          since = (JSON.parse(line) as { object: ApiObject }).object.metadata.resourceVersion;
        }
      }
    };
    read().catch((error: unknown) => events.push(String(error)));
    return events;
  }

  /** The values of a metric, by their labels. */
  async metric(name: string): Promise<ReadonlyMap<string, number>> {
    const page = await text(await this.#open("GET", "/metrics"));
    const samples = page.matchAll(new RegExp(`^${name}\\{(.*)\\} (\\S+)$`, "gm"));
    return new Map([...samples].map(([, labels = "", value]) => [labels, Number(value)]));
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
