/**
 * A loopback server that validates objects and has revisions, preconditions and a change stream.
 */

import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { problemOf, type StoredObject } from "./schema.ts";

/** A change to the object at a path such as `/Queue/default/mail`; `-` stands for no namespace. */
interface Change {
  readonly path: string;
  /** Absent if the object was deleted. */
  readonly object?: StoredObject;
}

/** The changes that one request made atomically. */
export interface Step {
  /** The step's number, which is also the version of the objects that it wrote. */
  readonly revision: number;
  readonly changes: readonly Change[];
}

/** The current contents of a store. */
export interface Listed {
  readonly revision: number;
  readonly objects: readonly (Required<Change> & { readonly revision: number })[];
}

/** One store: its objects, its history and its listeners. */
class Store {
  readonly present: Map<string, Listed["objects"][number]> = new Map();
  readonly steps: Step[] = [];
  readonly followers: Set<ServerResponse> = new Set();

  write(changes: readonly Change[]): void {
    const revision = this.steps.length + 1;
    this.steps.push({ revision, changes });
    for (const { path, object } of changes) {
      if (object === undefined) this.present.delete(path);
      else this.present.set(path, { path, object, revision });
    }
    for (const follower of this.followers) follower.write(lineOf({ revision, changes }));
  }
}

/** The status and body of a response. */
type Answer = readonly [status: number, body: unknown];

/** The server. It creates a store on first use. */
export class SchemaServer implements AsyncDisposable {
  /**
   * Idle connections stay open: after a stall of the shared event loop, the client would reuse one
   * as it is being closed.
   */
  readonly #server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    this.#answer(request, response).catch((error: unknown) => response.destroy(error as Error));
  });
  readonly #stores = new Map<string, Store>();

  /** Listens on a free port. */
  static async start(): Promise<SchemaServer> {
    const server = new SchemaServer();
    server.#server.listen(0, "127.0.0.1");
    await once(server.#server, "listening");
    return server;
  }

  /** The URL of a store. */
  url(store: string): string {
    const { port } = this.#server.address() as AddressInfo;
    return `http://127.0.0.1:${port}/${store}`;
  }

  /** Copies a store. */
  copy(from: string, to: string): void {
    for (const { changes } of this.#store(from).steps) this.#store(to).write(changes);
  }

  /** Removes the annotation that holds the envelope. */
  loseEnvelope(store: string, path: string): void {
    const { present } = this.#store(store);
    const kept = present.get(path);
    if (kept === undefined) throw new Error(`there is no ${path}`);
    const { envelope: _, ...annotations } = kept.object.metadata.annotations ?? {};
    const metadata = { ...kept.object.metadata, annotations };
    present.set(path, { ...kept, object: { ...kept.object, metadata } });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #store(name: string): Store {
    const store = this.#stores.get(name) ?? new Store();
    this.#stores.set(name, store);
    return store;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
    const [, name = "", ...rest] = pathname.split("/");
    const store = this.#store(name);
    const path = ["", ...rest].join("/");
    if (path === "/changes") return follow(store, Number(searchParams.get("after")), response);
    const [status, body] = await answerOf(store, path, request);
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
  }
}

async function answerOf(store: Store, path: string, request: IncomingMessage): Promise<Answer> {
  const revision = store.steps.length;
  if (path === "/revision") return [200, revision];
  if (request.method === "GET") return [200, { revision, objects: [...store.present.values()] }];
  if (request.method === "DELETE") return write(store, { path }, request.headers["if-match"]);
  const sent = await json(request);
  if (path === "") return replaceAll(store, sent as readonly StoredObject[]);
  const object = sent as StoredObject;
  const problem =
    problemOf(object) ?? (path === pathOf(object) ? undefined : "it belongs elsewhere");
  if (problem !== undefined) return [422, problem];
  return write(store, { path, object }, request.headers["if-match"]);
}

/** The precondition is the expected annotation `revision`, or `absent`. */
function write(store: Store, change: Change, expected: string | undefined): Answer {
  const present = store.present.get(change.path);
  if (
    expected !== undefined &&
    expected !== (present?.object.metadata.annotations?.["revision"] ?? "absent")
  )
    return [412, "the object is another one"];
  if (change.object !== undefined || present !== undefined) store.write([change]);
  return [200, { revision: store.steps.length, replaced: present !== undefined }];
}

function replaceAll(store: Store, objects: readonly StoredObject[]): Answer {
  const problem = objects.map(problemOf).find((each) => each !== undefined);
  if (problem !== undefined) return [422, problem];
  const wanted = new Map(objects.map((object) => [pathOf(object), object]));
  const gone = [...store.present.keys()].filter((path) => !wanted.has(path));
  store.write([
    ...gone.map((path) => ({ path })),
    ...[...wanted].map(([path, object]) => ({ path, object })),
  ]);
  return [200, { revision: store.steps.length }];
}

function pathOf({ kind, metadata }: StoredObject): string {
  return `/${kind}/${metadata.namespace ?? "-"}/${metadata.name}`;
}

/** Streams the changes after a revision, past and future. */
function follow(store: Store, after: number, response: ServerResponse): void {
  response.writeHead(200, { "content-type": "application/jsonl" });
  response.flushHeaders();
  for (const step of store.steps.slice(after)) response.write(lineOf(step));
  store.followers.add(response);
  response.on("close", () => store.followers.delete(response));
}

function lineOf(step: Step): string {
  return `${JSON.stringify(step)}\n`;
}
