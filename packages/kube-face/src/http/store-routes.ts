/**
 * Routes outside the Kubernetes API. They let `engenho` back up and check a store while it is being
 * served.
 */

import type { StoreBackend } from "@engenho/sdk";
import { convertDiagnostics, snapshotWithFacts, withFactsNoted } from "@engenho/sdk/internal";
import type { JsonObject } from "../values/json.ts";
import { badRequest, notAllowed, unknownPath } from "./api-error.ts";
import { type ApiRequest, type ApiResponse, jsonResponse } from "./exchange.ts";

export const storeRoutes = "/engenho/v1/";

export async function handleStoreRoute(
  backend: StoreBackend,
  { method, path, query }: ApiRequest,
): Promise<ApiResponse> {
  if (method !== "GET") throw notAllowed();
  switch (path.slice(storeRoutes.length)) {
    case "snapshot": {
      const body = withFactsNoted(await snapshotWithFacts(backend));
      return { code: 200, body, contentType: "application/octet-stream" };
    }
    case "diagnostics": {
      const report: unknown = {
        name: backend.name,
        capabilities: backend.capabilities,
        diagnostics: convertDiagnostics(backend.diagnostics()).json,
        hasLive: backend.live !== undefined,
      };
      return jsonResponse(200, report as JsonObject);
    }
    case "live":
      return jsonResponse(200, await readiness(backend, query));
    default:
      throw unknownPath();
  }
}

async function readiness(backend: StoreBackend, query: URLSearchParams): Promise<JsonObject> {
  if (backend.live === undefined) throw notAllowed("this store does not report live state");
  const kind = query.get("kind");
  const name = query.get("name");
  const namespace = query.get("namespace");
  if (kind === null || name === null) throw badRequest("the kind and name parameters are required");
  const ref = namespace === null ? { kind, name } : { kind, name, namespace };
  const { ready, reason } = await backend.live(ref);
  return { ready, reason };
}
