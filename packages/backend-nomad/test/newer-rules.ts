/**
 * Rules of Nomad after 1.6.3, for the proxy in front of a real 1.6.3. No such server was run: they
 * follow hashicorp/nomad's pull requests and source.
 *
 * - In a subscription, the namespace `*` means the namespaces that exist at that moment, and the
 *   token must be allowed to read jobs in each of them (#25089).
 * - A system or sysbatch job may not have a reschedule policy (#26279).
 */

import { get, type IncomingMessage, type ServerResponse } from "node:http";
import { createInterface } from "node:readline";
import type { Nomad } from "@engenho/testbed";
import type { Batch } from "../src/api/subscription.ts";
import type { Job } from "../src/jobs/job.ts";
import type { Intercept } from "./proxy.ts";

/** The newest releases send status 200 before they check the token, and can then only hang up. */
export type StreamRefusal = "status 403" | "hanging up";

export function newerRules(cluster: Nomad, refusal: StreamRefusal = "status 403"): Intercept {
  return async (call, response, body) => {
    if (call.startsWith("GET /v1/event/stream")) await stream(cluster, refusal, response);
    if (call.startsWith("POST /v1/jobs?") && hasForbiddenPolicy(JSON.parse(body).Job)) {
      const problem = "System or sysbatch jobs should not have a reschedule policy";
      response.writeHead(500).end(`1 error occurred:\n\t* ${problem}`);
    }
  };
}

function hasForbiddenPolicy({ Type, TaskGroups }: Job): boolean {
  const isSystem = Type === "system" || Type === "sysbatch";
  return isSystem && (TaskGroups ?? []).some(({ ReschedulePolicy }) => ReschedulePolicy);
}

async function stream(
  cluster: Nomad,
  refusal: StreamRefusal,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(response.req.url ?? "", cluster.address);
  const headers = { "x-nomad-token": String(response.req.headers["x-nomad-token"] ?? "") };
  const namespace = url.searchParams.get("namespace") ?? "default";
  const existing = await cluster.request<readonly { Name: string }[]>("GET", "namespaces");
  const covered = namespace === "*" ? existing.map(({ Name }) => Name) : [namespace];
  for (const each of cluster.managementToken === undefined ? [] : covered) {
    const reply = await fetch(`${cluster.address}/v1/job/none?namespace=${each}`, { headers });
    await reply.arrayBuffer();
    if (reply.status !== 403) continue;
    if (refusal === "status 403") response.writeHead(403).end("Permission denied");
    else response.writeHead(200).end();
    return;
  }

  if (response.destroyed) return;
  const upstream = get(url, { headers, agent: false }).on("error", () => response.destroy());
  response.writeHead(200).once("close", () => upstream.destroy());
  upstream.once("response", (answer: IncomingMessage) => {
    const lines = createInterface(answer).on("error", () => response.destroy());
    lines.on("close", () => response.end());
    lines.on("line", (line) => {
      const { Events = [] } = JSON.parse(line.startsWith("{") ? line : "{}") as { Events?: Batch };
      const isCovered = Events.every(({ Payload }) =>
        covered.includes(Payload.Job.Namespace ?? ""),
      );
      if (isCovered) response.write(`${line}\n`);
    });
  });
}
