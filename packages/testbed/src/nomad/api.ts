/** Answers the requests of Nomad's HTTP API that a store needs, from an emulated cluster. */

import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { ApiError, type Events, type NomadCluster, type Registration } from "./cluster.ts";
import type { Job } from "./job.ts";
import { JobspecError, parseJobspec } from "./jobspec.ts";

/** How the emulated servers are set up. */
export interface ApiSettings {
  /** With it, requests without this token are refused: as with `acl { enabled = true }`. */
  readonly token: string | undefined;
  /** Between two lines of a silent event stream. */
  readonly heartbeatMs: number;
}

/** What a request is about. */
interface Call {
  readonly cluster: NomadCluster;
  readonly method: string;
  /** Behind `/v1/`, decoded. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  readonly namespace: string;
  readonly body: unknown;
}

/** Answers one request. Errors are plain text (documented). */
export async function answer(
  cluster: NomadCluster,
  path: readonly string[],
  request: IncomingMessage,
  response: ServerResponse,
  { token, heartbeatMs }: ApiSettings,
): Promise<void> {
  const { searchParams: query } = new URL(request.url ?? "/", "http://localhost");
  const namespace = query.get("namespace") ?? "default";
  response.setHeader("X-Nomad-LastContact", "0");
  response.setHeader("X-Nomad-KnownLeader", "true");
  try {
    if (token !== undefined && request.headers["x-nomad-token"] !== token)
      throw new ApiError(403, "Permission denied");
    if (path.join("/") === "event/stream") {
      await stream(cluster, namespace, query, response, heartbeatMs);
      return;
    }
    const body = request.method === "GET" ? undefined : await bodyOf(request);
    const call = { cluster, method: request.method ?? "GET", path, query, namespace, body };
    const found = await handle(call);
    response.setHeader("X-Nomad-Index", String(cluster.jobsIndex));
    response.setHeader("Content-Type", "application/json");
    response.end(JSON.stringify(found));
  } catch (error) {
    const { message } = error as Error;
    response.statusCode =
      error instanceof ApiError ? error.status : error instanceof JobspecError ? 400 : 500;
    response.end(message);
  }
}

async function handle(call: Call): Promise<unknown> {
  const { cluster, method, path, query, namespace, body } = call;
  const [first, second = "", third] = path;
  const isWrite = method === "PUT" || method === "POST";
  if (first === "jobs" && second === "parse" && isWrite) {
    const { JobHCL } = body as { readonly JobHCL: string };
    return parseJobspec(JobHCL, cluster.readings.ui !== "dropped");
  }
  if (first === "jobs" && isWrite) return cluster.register(body as Registration, namespace);
  if (first === "jobs") return list(call);
  if (first === "job" && method === "DELETE")
    return cluster.deregister(namespace, second, query.get("purge") === "true");
  if (first === "job" && third === "submission")
    return cluster.source(namespace, second, Number(query.get("version")));
  if (first === "job" && third === "summary") return summaryOf(cluster.job(namespace, second));
  if (first === "job" && third === undefined) return cluster.job(namespace, second);
  if (first === "system" && second === "gc" && isWrite) return cluster.collect();
  if (first === "namespaces") return [...cluster.namespaces].map((Name) => ({ Name }));
  if (first === "namespace" && isWrite)
    return void cluster.namespaces.add((body as { readonly Name: string }).Name);
  throw new ApiError(404, "Invalid path");
}

/** A blocking query waits until something is newer than `index`, or for `wait` (documented). */
async function list({ cluster, query, namespace }: Call): Promise<unknown> {
  const [index, wait = "5m"] = [Number(query.get("index") ?? 0), query.get("wait") ?? undefined];
  const milliseconds =
    Number.parseFloat(wait) * (/\dms$/.test(wait) ? 1 : wait.endsWith("s") ? 1_000 : 60_000);
  if (index > 0 && cluster.jobsIndex <= index) {
    const signal = AbortSignal.timeout(milliseconds);
    await once(cluster.news, "changed", { signal }).catch(() => {});
  }
  return cluster.jobs(namespace).map((job) => stubOf(job, query.get("meta") === "true"));
}

/** The fields of the client's `JobListStub`: no version. */
function stubOf(job: Job, hasMeta: boolean): unknown {
  const { ID, ParentID = "", Namespace, Type, Stop, Status, SubmitTime, Meta } = job;
  const { CreateIndex, ModifyIndex, JobModifyIndex } = job;
  const indexes = { CreateIndex, ModifyIndex, JobModifyIndex };
  const stub = { ID, ParentID, Namespace, Type, Stop: Stop ?? false, Status, SubmitTime };
  return { ...stub, ...indexes, ...(hasMeta && { Meta }) };
}

/** As the client's `JobSummary` has it; allocations go by the job's status here. */
function summaryOf({ ID, Namespace, Status, TaskGroups }: Job): unknown {
  const Summary = Object.fromEntries(
    (TaskGroups ?? []).map(({ Name, Count }) => {
      const state = { pending: "Queued", running: "Running" }[Status ?? ""] ?? "Complete";
      const none = { Queued: 0, Complete: 0, Failed: 0, Running: 0, Starting: 0, Lost: 0 };
      return [Name, { ...none, [state]: Count }];
    }),
  );
  return { JobID: ID, Namespace, Summary };
}

/** One JSON text a line, and `{}` as a heartbeat (documented). */
async function stream(
  cluster: NomadCluster,
  namespace: string,
  query: URLSearchParams,
  response: ServerResponse,
  heartbeatMs: number,
): Promise<void> {
  const topics = query.getAll("topic").map((topic) => topic.split(":")[0]);
  const write = ({ Index, Events }: Events): void => {
    const wanted = Events.filter(
      (event) =>
        (topics.length === 0 || topics.includes(event.Topic) || topics.includes("*")) &&
        (namespace === "*" || event.Namespace === namespace),
    );
    if (wanted.length > 0) response.write(`${JSON.stringify({ Index, Events: wanted })}\n`);
  };
  response.setHeader("Content-Type", "application/json");
  if (cluster.readings.answersAtOnce) response.write("{}\n");
  for (const events of cluster.backlog(Number(query.get("index") ?? 0))) write(events);
  cluster.news.on("events", write);
  const beating = setInterval(() => response.write("{}\n"), heartbeatMs);
  await once(response, "close");
  clearInterval(beating);
  cluster.news.off("events", write);
}

async function bodyOf(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  const text = Buffer.concat(chunks).toString();
  return text === "" ? undefined : JSON.parse(text);
}
