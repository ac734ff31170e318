/**
 * The pages with which `engenho` backs up and checks a store while it is being served. The
 * simulated API has the same ones.
 */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { convertDiagnostics, snapshotWithFacts, withFactsNoted } from "@engenho/sdk/internal";
import { errorPage, jsonPage, type Page, type PageRequest } from "./page.ts";

const snapshotPath = "/engenho/v1/snapshot";
const diagnosticsPath = "/engenho/v1/diagnostics";

const loopbackHost = /^(?:localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$/i;

export interface StorePageRequest extends PageRequest {
  /** With TLS, the listener has checked the client's certificate. */
  readonly hasTls: boolean;
}

/** Returns undefined for other paths. The promise never rejects. */
export function storePage(
  store: StoreBackend,
  request: StorePageRequest,
): Promise<Page> | undefined {
  if (request.path !== snapshotPath && request.path !== diagnosticsPath) return undefined;
  return answer(store, request).catch((error: unknown) => errorPage(500, BackendError.from(error)));
}

async function answer(
  store: StoreBackend,
  { path, host, hasTls }: StorePageRequest,
): Promise<Page> {
  // A browser cannot speak gRPC, but a web page could read these paths by DNS rebinding.
  if (!hasTls && !loopbackHost.test(host)) {
    const reason = "without TLS, other host names are refused: use localhost or 127.0.0.1";
    return errorPage(403, new BackendError("permission_denied", reason));
  }
  if (path === snapshotPath) {
    const body = withFactsNoted(await snapshotWithFacts(store));
    return { code: 200, contentType: "application/octet-stream", body };
  }
  return jsonPage(200, {
    name: store.name,
    protocol: "etcd",
    capabilities: store.capabilities,
    diagnostics: convertDiagnostics(store.diagnostics()).json,
    hasLive: false,
  });
}
