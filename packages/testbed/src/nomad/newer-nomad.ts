/**
 * An in-process emulation of the few things that Nomad 1.6.3 cannot show and later versions are
 * said to do. Those versions are not open source, so their behavior is taken from the API
 * documentation and from hashicorp/nomad pull requests:
 *
 * - a purge has an event (#19903);
 * - `EnforceIndex` is atomic (#27832);
 * - a version that is registered without a source may have none, and a source's index is called
 *   `JobIndex`.
 *
 * It accepts jobs in JSON only, validates nothing, and has no variables.
 */

import { EventEmitter, once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

/** A running emulation. */
export interface NewerNomad extends AsyncDisposable {
  readonly address: string;
}

/** The event types that later versions use for a purged or garbage-collected job. */
export type PurgeEvent = "JobDeregistered" | "JobBatchDeregistered";

interface Job {
  readonly ID: string;
  readonly Namespace: string;
  readonly Version: number;
  readonly SubmitTime: number;
  readonly CreateIndex: number;
  readonly JobModifyIndex: number;
}

interface Registration {
  readonly Job: Job;
  readonly Submission?: object;
  readonly EnforceIndex?: boolean;
  readonly JobModifyIndex?: number;
}

interface StoredJob {
  readonly job: Job;
  /** By version. */
  readonly sources: Map<number, object>;
}

type Reply = readonly [status: number, body: unknown];

class Cluster {
  /** Emits `line` for each line of the event stream. */
  readonly events = new EventEmitter();
  readonly pastLines: string[] = [];
  index = 10;
  readonly #jobs = new Map<string, StoredJob>();
  readonly #purgeEvent: PurgeEvent;

  constructor(purgeEvent: PurgeEvent) {
    this.#purgeEvent = purgeEvent;
  }

  handle(method: string, url: URL, body: string): Reply {
    const [first, id, below] = url.pathname.split("/").slice(2).map(decodeURIComponent);
    const namespace = url.searchParams.get("namespace") ?? "default";
    if (first === "jobs" && id === undefined) {
      if (method === "POST") return this.#register(JSON.parse(body) as Registration, namespace);
      return [200, Array.from(this.#jobs.values(), ({ job }) => job)];
    }
    const key = `${namespace} ${id}`;
    const stored = first === "job" ? this.#jobs.get(key) : undefined;
    if (stored === undefined) return [404, "not found"];
    if (method === "DELETE") {
      this.#jobs.delete(key);
      this.index++;
      this.#publish(this.#purgeEvent, stored.job);
      return [200, {}];
    }
    if (below === undefined) return [200, stored.job];
    const version = Number(url.searchParams.get("version"));
    const source = below === "submission" ? stored.sources.get(version) : undefined;
    return source === undefined ? [404, "job source not found"] : [200, source];
  }

  #register(request: Registration, namespace: string): Reply {
    const key = `${namespace} ${request.Job.ID}`;
    const { job: current, sources = new Map<number, object>() } = this.#jobs.get(key) ?? {};
    if (request.EnforceIndex === true && request.JobModifyIndex !== (current?.JobModifyIndex ?? 0))
      return [500, `Enforcing job modify index ${request.JobModifyIndex}: conflict`];
    const index = ++this.index;
    const job = {
      ...request.Job,
      Namespace: namespace,
      Version: current === undefined ? 0 : current.Version + 1,
      SubmitTime: Date.now() * 1e6,
      CreateIndex: current?.CreateIndex ?? index,
      JobModifyIndex: index,
    };
    if (request.Submission) sources.set(job.Version, { ...request.Submission, JobIndex: index });
    this.#jobs.set(key, { job, sources });
    this.#publish("JobRegistered", job);
    return [200, { JobModifyIndex: index }];
  }

  #publish(Type: string, job: Job): void {
    const Index = this.index;
    const line = `${JSON.stringify({ Index, Events: [{ Type, Index, Payload: { Job: job } }] })}\n`;
    this.pastLines.push(line);
    this.events.emit("line", line);
  }
}

/** Starts an empty emulated cluster on the loopback address. */
export async function emulateNewerNomad(
  purgeEvent: PurgeEvent = "JobDeregistered",
): Promise<NewerNomad> {
  const cluster = new Cluster(purgeEvent);
  const server = createServer((request, response) => void respond(cluster, request, response));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      const closed = once(server.close(), "close");
      server.closeAllConnections();
      await closed;
    },
  };
}

async function respond(
  cluster: Cluster,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(request.url ?? "/", "http://localhost");
  if (url.pathname === "/v1/event/stream") {
    const write = (line: string): void => void response.write(line);
    for (const line of ["{}\n", ...cluster.pastLines]) write(line);
    cluster.events.on("line", write);
    response.once("close", () => cluster.events.off("line", write));
    return;
  }
  const [status, body] = cluster.handle(request.method ?? "GET", url, await text(request));
  response.writeHead(status, { "x-nomad-index": cluster.index });
  response.end(status === 200 ? JSON.stringify(body) : String(body));
}
