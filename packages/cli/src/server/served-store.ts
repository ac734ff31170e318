/** Reads a whole store through the `/engenho/v1` routes of a running `engenho serve`. */

import type { KubeApi } from "@engenho/kube-face";
import {
  BackendError,
  type Capabilities,
  decodeSnapshot,
  type Diagnostics,
  type SnapshotFacts,
} from "@engenho/sdk";
import { decodeSnapshotFile, scopeOfSkippedKinds } from "@engenho/sdk/internal";
import { diagnosticLines, type Readiness, type StoreReader } from "../stores/store-reader.ts";

interface Description {
  readonly capabilities: Capabilities;
  readonly diagnostics: Diagnostics;
  readonly hasLive: boolean;
  /** The simulated API leaves it out. */
  readonly protocol?: string;
}

interface ServedStore extends StoreReader {
  readonly isEtcdFace: boolean;
}

interface Status {
  readonly message?: string;
  readonly details?: { readonly storeCode?: string };
}

const codesByStatus: Readonly<Record<number, string>> = {
  403: "permission_denied",
  404: "not_found",
};

/** @throws BackendError `unsupported` if the server does not have these routes. */
export async function readServedStore(fetch: KubeApi["fetch"]): Promise<ServedStore> {
  const get = async (route: string): Promise<Buffer> => {
    const response = await fetch(`/engenho/v1/${route}`);
    const body = await response.arrayBuffer().catch((cause: unknown) => {
      throw new BackendError("unavailable", "the connection to the server was lost", { cause });
    });
    if (response.ok) return Buffer.from(body);
    const { message, details } = (parseJson(Buffer.from(body)) ?? {}) as Status;
    const code = details?.storeCode ?? codesByStatus[response.status] ?? "unavailable";
    throw new BackendError(code, message ?? `the server answered with HTTP ${response.status}`);
  };

  const answer = await get("diagnostics").then(parseJson, (error: unknown) => {
    if (!BackendError.is(error, "not_found")) throw error;
  });
  const description = answer as Description | undefined;
  if (description?.diagnostics === undefined) {
    const reason = "the server is not engenho serve, so it cannot be read through its URL";
    throw new BackendError("unsupported", reason);
  }
  const live: StoreReader["live"] = async ({ kind, name, namespace }) => {
    const query = new URLSearchParams({ kind, name, ...(namespace && { namespace }) });
    return JSON.parse((await get(`live?${query.toString()}`)).toString()) as Readiness;
  };
  return {
    isEtcdFace: description.protocol === "etcd",
    serverProblem: () => readinessProblem(fetch),
    capabilities: description.capabilities,
    diagnostics: () => description.diagnostics,
    async snapshot({ onFacts } = {}) {
      const { bytes, facts } = decodeSnapshotFile(await get("snapshot"));
      onFacts?.({ ...scopeInDiagnostics(bytes, description.diagnostics), ...facts });
      return bytes;
    },
    ...(description.hasLive && { live }),
    [Symbol.asyncDispose]: async () => {},
  };
}

/** A server of a release without facts shows only there that it is confined. */
function scopeInDiagnostics(snapshot: Uint8Array, diagnostics: Diagnostics): SnapshotFacts {
  const skippedKinds = diagnosticLines(diagnostics, "skippedKinds");
  if (skippedKinds.length === 0) return {};
  const refs = decodeSnapshot(snapshot).map(({ ref }) => ref);
  return { scope: scopeOfSkippedKinds(skippedKinds, refs) ?? [] };
}

async function readinessProblem(fetch: KubeApi["fetch"]): Promise<string | undefined> {
  const response = await fetch("/readyz");
  const [, failedCheck] = /^\[-\](.*)$/m.exec(await response.text()) ?? [];
  if (response.ok) return undefined;
  return `the server is not ready (${failedCheck ?? `/readyz answered with HTTP ${response.status}`})`;
}

function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    return undefined;
  }
}
