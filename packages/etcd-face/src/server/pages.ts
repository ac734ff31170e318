/** The plain HTTP pages that tools expect of etcd, and the face's health checks and metrics. */

import type { Monitor } from "@engenho/sdk/internal";
import { etcdVersion } from "../protocol/service.ts";
import type { Page } from "./listener.ts";

/** The face that answers a page. Through a standby, that is the active one. */
interface Answering {
  readonly url: string;
  readonly isServing: boolean;
}

const notServing = "this face is not active: the server's log has the reason";

/** Returns undefined for an unknown path. */
export async function statusPage(
  path: string,
  monitor: Monitor,
  face: Answering,
): Promise<Page | undefined> {
  if (path === "/version")
    return jsonPage(200, { etcdserver: etcdVersion, etcdcluster: etcdVersion });
  if (path === "/health") {
    if (!face.isServing) return jsonPage(503, { health: "false", reason: notServing });
    return (await monitor.answer("/readyz"))?.code === 200
      ? jsonPage(200, { health: "true", reason: "" })
      : jsonPage(503, { health: "false", reason: "the store is unavailable" });
  }
  if (!face.isServing && (path === "/readyz" || path === "/healthz"))
    return { code: 503, contentType: "text/plain; charset=utf-8", body: `[-]${notServing}\n` };
  const page = await monitor.answer(path);
  return page && path === "/metrics" ? { ...page, body: page.body + activeMetric(face) } : page;
}

function jsonPage(code: number, value: object): Page {
  return { code, contentType: "application/json", body: JSON.stringify(value) };
}

function activeMetric({ url, isServing }: Answering): string {
  const name = "engenho_etcd_face_active";
  return `# HELP ${name} 1 if the face that these metrics describe answers calls.
# TYPE ${name} gauge
${name}{url=${JSON.stringify(url)}} ${Number(isServing)}
`;
}
