/** Opens a store in a Nomad cluster. */

import { BackendError, type Capabilities, createBackend, type StoreBackend } from "@engenho/sdk";
import { ApiClient } from "./api/api-client.ts";
import { nomadJson } from "./jobs/nomad-json.ts";
import { NomadDriver } from "./nomad-driver.ts";
import { checkOptions, type NomadBackendOptions } from "./nomad-options.ts";

/** What messages call this backend. */
const backendName = "nomad-http";

/** Servers drop larger sources, unless `job_max_source_size` says otherwise. */
const maxBodyBytes = 1_000_000;

/**
 * No blanks, and neither what only Nomad makes (children of periodic and parameterized jobs) nor a slash in front, with which a
 * job cannot be managed. A URL cannot have `.` or `..` as a segment.
 */
const names = String.raw`(?!/|\.\.?$)(?!.*/(?:periodic|dispatch)-)[^\s\0]+`;

/**
 * Opens the store with this name. Its resources are ordinary jobs, which Nomad runs.
 *
 * @throws BackendError with verb `open`: `unavailable` where no server answers, `permission_denied` for who may not list jobs.
 * TypeError for options that can't be.
 *
 * @example
 * const store = await createNomadBackend({ address: "http://127.0.0.1:4646", store: "shop" });
 */
export function createNomadBackend(options: NomadBackendOptions): Promise<StoreBackend> {
  return openWithPrefix(options, "");
}

/**
 * The same for tests: with a text before each namespace, for many stores in one cluster, and with reads that ask the server.
 *
 * @param reads For a moment after an election a server may answer with what was before, so that other handles are promised no more.
 */
export async function openWithPrefix(
  options: NomadBackendOptions,
  prefix: string,
  reads: Capabilities["reads"] = "read-your-writes",
): Promise<StoreBackend> {
  checkOptions(options);
  const { store = "engenho", adopt = false, createNamespaces = false, namespace } = options;
  const { timeoutMs = 10_000 } = options;
  const client = new ApiClient(options, timeoutMs);
  const place = { store, prefix, only: namespace, defaultNamespace: namespace ?? "default" };
  const driver = new NomadDriver({ ...place, client, adopt, createNamespaces, timeoutMs });
  try {
    return await createBackend(driver, {
      name: backendName,
      adapters: [nomadJson],
      feedTimeoutMs: timeoutMs,
      capabilities: {
        durability: "process",
        reads,
        formats: ["hcl", "json", "native"],
        maxBodyBytes,
        kinds: [
          { kind: "Job", scope: "namespaced", defaultNamespace: place.defaultNamespace, names },
        ],
      },
    });
  } catch (error) {
    if (error instanceof TypeError) throw error;
    throw BackendError.from(error, { backend: backendName, verb: "open" });
  }
}
