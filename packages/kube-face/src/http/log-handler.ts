/** Handles `pods/log` for a store whose backend runs Pods. */

import type { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { BackendError, type LogSelection, type LogStream } from "@engenho/sdk";
import { isBuiltIn } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import { listAt, textAt } from "../values/read.ts";
import { badRequest, driverReason, notAllowed, notFound } from "./api-error.ts";
import { type ApiContext, type ApiRequest, type ApiResponse, isTrue } from "./exchange.ts";
import { needsCluster } from "./subresource-handler.ts";
import type { Target } from "./target.ts";

export function isLog({ kind, subresource }: Target): boolean {
  return subresource === "log" && isBuiltIn(kind, "Pod");
}

export async function handleLog(
  { store }: ApiContext,
  target: Target,
  { method, query }: ApiRequest,
): Promise<ApiResponse> {
  const { kind, namespace, name = "" } = target;
  if (store.backend.logs === undefined) throw needsCluster(target);
  if (method !== "GET") throw notAllowed();
  const limitBytes = integerOf(query, "limitBytes", 1) ?? Number.POSITIVE_INFINITY;
  const pod = (await store.cacheOf(kind)).get({ namespace, name });
  if (pod === undefined) throw notFound(kind, name);
  const selection: LogSelection = {
    container: containerOf(pod.stored, name, query.get("container") ?? ""),
    follow: isTrue(query, "follow"),
    previous: isTrue(query, "previous"),
    timestamps: isTrue(query, "timestamps"),
    tail: integerOf(query, "tailLines", 0),
    since: sinceOf(query),
  };
  const logs = await store.backend.logs(pod.ref, selection).catch((error: unknown) => {
    if (BackendError.is(error, "invalid_reference")) throw badRequest(driverReason(error));
    if (BackendError.is(error, "not_found")) throw notFound(kind, name);
    throw BackendError.is(error, "unsupported") ? needsCluster(target) : error;
  });
  return { code: 200, contentType: "text/plain", body: (output) => send(logs, limitBytes, output) };
}

/** The rules and messages are those of kube-apiserver. kubectl picks a default container itself. */
function containerOf(pod: JsonObject, name: string, requested: string): string {
  const namesOf = (field: string): readonly string[] =>
    listAt(pod, "spec", field).flatMap((container) => textAt(container, "name") ?? []);
  const containers = namesOf("containers");
  const initContainers = namesOf("initContainers");
  if (requested !== "") {
    if ([...containers, ...initContainers, ...namesOf("ephemeralContainers")].includes(requested))
      return requested;
    throw badRequest(`container ${requested} is not valid for pod ${name}`);
  }
  const [only, ...others] = containers;
  if (only !== undefined && others.length === 0) return only;
  const choices = [...initContainers, ...containers].join(" ");
  throw badRequest(
    `a container name must be specified for pod ${name}, choose one of: [${choices}]`,
  );
}

function integerOf(query: URLSearchParams, name: string, minimum: number): number | undefined {
  const text = query.get(name) ?? "";
  if (text === "") return undefined;
  if (/^\d+$/.test(text) && Number(text) >= minimum)
    return Math.min(Number(text), Number.MAX_SAFE_INTEGER);
  throw badRequest(`${name} must be an integer of at least ${minimum}`);
}

function sinceOf(query: URLSearchParams): Date | undefined {
  const seconds = integerOf(query, "sinceSeconds", 1);
  const time = query.get("sinceTime") ?? "";
  if (time === "")
    return seconds === undefined ? undefined : new Date(Math.max(0, Date.now() - seconds * 1_000));
  if (seconds !== undefined)
    throw badRequest("at most one of sinceTime and sinceSeconds may be specified");
  const since = new Date(time);
  if (/^\d{4}-\d\d-\d\dT/.test(time) && !Number.isNaN(since.getTime())) return since;
  throw badRequest("sinceTime must be an RFC 3339 time, such as 2026-01-31T12:00:00Z");
}

function send(logs: LogStream, limitBytes: number, output: Writable): void {
  const close = (): void => void logs.close().catch(() => {});
  // The client left while the logs were being opened, so no close event will come.
  if (output.destroyed) return close();
  // A quiet container would otherwise be followed long after the client has left.
  output.once("close", close);
  // After a failure the pipeline destroys the output, which tells the client that the log is
  // incomplete.
  pipeline(firstBytes(logs, limitBytes), output).catch(() => {});
}

async function* firstBytes(logs: LogStream, limit: number): AsyncGenerator<Uint8Array> {
  let remaining = limit;
  for await (const chunk of logs) {
    yield chunk.subarray(0, remaining);
    remaining -= chunk.length;
    if (remaining <= 0) return;
  }
}
