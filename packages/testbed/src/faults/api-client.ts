/**
 * A client that makes random requests to Kubernetes API servers, and records them for the
 * linearizability checker.
 */

import type { Operation, OperationInput, OperationResult } from "@engenho/conformance";
import type { Random } from "./random.ts";

/** A custom kind has a generation, which names a change in the same way on every server. */
export const definition: object = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "registers.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Register", plural: "registers" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: "object", properties: { value: { type: "string" } } } },
      },
    ],
  },
};

export const collection = "/apis/example.com/v1/namespaces/default/registers";

const names = ["a", "b", "c"] as const;

interface Register {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly generation: number;
    readonly resourceVersion: string;
  };
  readonly value: string;
}

/** The status is 0 if the connection failed. */
interface Reply {
  readonly status: number;
  readonly text: string;
}

/** What all clients have seen, on one logical clock. */
export class ApiHistory {
  readonly operations: Operation[] = [];
  /** Answers that a working server never gives to these requests. */
  readonly surprises: { readonly status: number; readonly line: string }[] = [];
  now = 0;
}

/** Never rejects. */
export async function send(method: string, url: string, body?: object): Promise<Reply> {
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  try {
    const content = body && { body: JSON.stringify(body), headers: { "content-type": type } };
    const response = await fetch(url, { method, ...content });
    return { status: response.status, text: await response.text() };
  } catch (error) {
    return { status: 0, text: String(error) };
  }
}

function revisionOf({ metadata }: Register): string {
  return `${metadata.uid}/${metadata.generation}`;
}

function found(register: Register | undefined): OperationResult {
  if (register === undefined) return { type: "not_found" };
  return { type: "found", body: register.value, revision: revisionOf(register) };
}

const get: OperationInput = { verb: "get" };

export class ApiClient {
  readonly #id: number;
  readonly #random: Random;
  readonly #history: ApiHistory;
  /**
   * By the object's URL, because a store without positions has other resourceVersions on each
   * server.
   */
  readonly #seen = new Map<string, Register>();
  #turn = 0;

  constructor(id: number, random: Random, history: ApiHistory) {
    this.#id = id;
    this.#random = random;
    this.#history = history;
  }

  /** Makes one request. */
  async request(server: string): Promise<void> {
    const name = this.#random.pick(names);
    const url = `${server}${collection}/${name}`;
    const value = `c${this.#id}x${this.#turn++}`;
    const seen = this.#seen.get(url);
    const dice = this.#random.below(100);
    if (dice < 10) await this.#list(server);
    else if (dice < 30) await this.#call(name, get, ["GET", url]);
    else if (dice < 45) {
      const input = { verb: "apply", body: value, ifRevision: "absent" } as const;
      await this.#call(name, input, ["POST", server + collection, { metadata: { name }, value }]);
    } else if (dice < 53) await this.#call(name, { verb: "delete" }, ["DELETE", url]);
    else if (dice < 68 && seen !== undefined) {
      const metadata = { name, resourceVersion: seen.metadata.resourceVersion };
      const input = { verb: "apply", body: value, ifRevision: revisionOf(seen) } as const;
      await this.#call(name, input, ["PUT", url, { metadata, value }]);
    } else {
      // A value that repeats makes some patches change nothing, which a stale server gets wrong.
      const body = dice < 75 ? value : this.#random.pick(["on", "off"]);
      await this.#call(name, { verb: "apply", body }, ["PATCH", url, { value: body }]);
    }
  }

  async #list(server: string): Promise<void> {
    const call = ++this.#history.now;
    const reply = await send("GET", server + collection);
    const end = ++this.#history.now;
    if (reply.status !== 200) return this.#surprise("GET", collection, reply);
    const { items } = JSON.parse(reply.text) as { items: readonly Register[] };
    for (const resource of names) {
      const result = found(items.find(({ metadata }) => metadata.name === resource));
      this.#history.operations.push({
        client: this.#id,
        resource,
        input: get,
        result,
        call,
        return: end,
      });
    }
  }

  async #call(
    resource: string,
    input: OperationInput,
    [method, url, body]: readonly [method: string, url: string, body?: object],
  ): Promise<void> {
    const call = ++this.#history.now;
    const reply = await send(method, url, body);
    const returned = ++this.#history.now;
    const record = (what: OperationInput, result: OperationResult, end = returned): void =>
      void this.#history.operations.push({
        client: this.#id,
        resource,
        input: what,
        result,
        call,
        return: end,
      });

    const isConditional = input.verb === "apply" && input.ifRevision !== undefined;
    if (reply.status === 404 && method !== "POST") return record(get, { type: "not_found" });
    if (reply.status === 409 && isConditional) return record(input, { type: "conflict" });
    if (reply.status !== 200 && reply.status !== 201) {
      this.#surprise(method, url, reply);
      return record(input, { type: "unknown" }, Number.POSITIVE_INFINITY);
    }
    if (input.verb === "delete") return record(input, { type: "deleted" });
    const register = JSON.parse(reply.text) as Register;
    this.#seen.set(method === "POST" ? `${url}/${resource}` : url, register);
    if (input.verb === "get") return record(get, found(register));
    const revision = revisionOf(register);
    if (input.body !== "on" && input.body !== "off") {
      return record(input, { type: method === "POST" ? "created" : "replaced", revision });
    }
    // The answer does not say whether the patch changed anything, but its value must have been
    // there.
    record(input, { type: "unknown" });
    record(get, { type: "found", body: input.body, revision });
  }

  #surprise(method: string, url: string, { status, text }: Reply): void {
    this.#history.surprises.push({ status, line: `${method} ${url}: ${status} ${text.trim()}` });
  }
}
