/** The plain HTTP pages that tools expect of etcd, and the face's health checks and metrics. */

import { isHealthPath, metricsText, type Monitor } from "@engenho/sdk/internal";
import { etcdVersion } from "../protocol/service.ts";
import { type Answering, faceMetrics } from "./face-metrics.ts";
import { jsonPage, type Page, type PageRequest } from "./page.ts";

/** Whether {@link statusPage} answers this path. Those pages reveal no resource. */
export function isStatusPath(path: string): boolean {
  return isHealthPath(path) || ["/health", "/metrics", "/version"].includes(path);
}

/**
 * Returns undefined for an unknown path.
 *
 * @param isClientPort There, a standby answers only if it cannot forward, and so is not ready.
 */
export async function statusPage(
  { path, query }: PageRequest,
  monitor: Monitor,
  face: Answering,
  isClientPort: boolean,
): Promise<Page | undefined> {
  if (path === "/version")
    return jsonPage(200, { etcdserver: etcdVersion, etcdcluster: etcdVersion });
  const problem = problemOf(face, isClientPort);
  const explained = `${problem}: the server's log has the reason`;
  if (path === "/health") {
    if (problem !== undefined) return unhealthy(explained);
    if (face.active?.engine.quota.hasAlarm === true && !query.has("exclude", "NOSPACE"))
      return unhealthy("ALARM NOSPACE");
    return (await monitor.answer("/readyz"))?.code === 200
      ? jsonPage(200, { health: "true", reason: "" })
      : unhealthy("the store is unavailable");
  }
  if (problem !== undefined && (path === "/readyz" || path === "/healthz"))
    return { code: 503, contentType: "text/plain; charset=utf-8", body: `[-]${explained}\n` };
  const page = await monitor.answer(path);
  if (page === undefined || path !== "/metrics") return page;
  return { ...page, body: page.body + metricsText(faceMetrics(face)) };
}

function problemOf(
  { isServing, active, standby }: Answering,
  isClientPort: boolean,
): string | undefined {
  if (standby !== undefined && !isClientPort)
    return standby.isReady ? undefined : "this standby could not take over";
  if (!isServing) return "this face is not active";
  return active?.heartbeat.isWritable === false ? "the store does not accept writes" : undefined;
}

function unhealthy(reason: string): Page {
  return jsonPage(503, { health: "false", reason });
}
