/** Opens a store in a Nomad cluster. */

import { BackendError, type Capabilities, createBackend, type StoreBackend } from "@engenho/sdk";
import { storedForm, type StoredFormOption } from "@engenho/sdk/internal";
import { ApiClient } from "./api/api-client.ts";
import { poolSize, scratchPoolSize } from "./api/connection-pool.ts";
import { JobLocks } from "./jobs/job-locks.ts";
import { jobNames } from "./jobs/job-names.ts";
import { blankTokens } from "./jobs/job-tokens.ts";
import { nomadJson } from "./jobs/nomad-json.ts";
import { NomadDriver } from "./nomad-driver.ts";
import { checkOptions, type NomadBackendOptions } from "./nomad-options.ts";
import { type Environment, jobVariablesOf } from "./nomad-variables.ts";

/** The backend's name in errors and diagnostics. */
const backendName = "nomad-http";

/** How long a response may be silent, unless `timeoutMs` is set. */
export const defaultTimeoutMs = 10_000;

/** Nomad's default `job_max_source_size`. Servers drop larger sources. */
const maxBodyBytes = 1_000_000;

const withoutTokens: StoredFormOption = { [storedForm]: blankTokens };

/**
 * Opens a store whose resources are ordinary jobs, which Nomad runs.
 *
 * @throws BackendError With the verb `open`: `unavailable` if no server responds,
 *   `permission_denied` if the token may not list jobs. TypeError for an invalid option.
 *
 * @example
 * const store = await createNomadBackend({ address: "http://127.0.0.1:4646", store: "shop" });
 */
export function createNomadBackend(options: NomadBackendOptions): Promise<StoreBackend> {
  return openNomadBackend(options, {});
}

/** Settings that are not public options. */
interface InternalSettings {
  /** Prepended to every namespace, so that many test stores can share one cluster. */
  readonly prefix?: string;
  readonly scratchName?: string;
  /**
   * Tests can declare `linearizable`. Users get `read-your-writes`, because a server may return
   * stale data for a moment after an election.
   */
  readonly reads?: Capabilities["reads"];
  /** The variables with which an address is opened. */
  readonly environment?: Environment;
}

/** Like {@link createNomadBackend}, for the plugin and for tests. */
export async function openNomadBackend(
  options: NomadBackendOptions,
  { prefix = "", scratchName, reads = "read-your-writes", environment = {} }: InternalSettings,
): Promise<StoreBackend> {
  checkOptions(options);
  const { namespace, timeoutMs = defaultTimeoutMs } = options;
  const defaultNamespace = namespace ?? "default";
  const client = new ApiClient(options, timeoutMs, prefix === "" ? poolSize : scratchPoolSize);
  const driver = new NomadDriver({
    client,
    locks: options.lock === false ? undefined : new JobLocks(client, timeoutMs),
    store: options.store ?? "engenho",
    prefix,
    scratchName,
    only: namespace,
    isNarrowed: namespace !== undefined && namespace === environment["NOMAD_NAMESPACE"],
    variables: jobVariablesOf(environment),
    defaultNamespace,
    adopt: options.adopt ?? false,
    createNamespaces: options.createNamespaces ?? false,
    preserveCounts: options.preserveCounts ?? false,
    vaultToken: options.vaultToken,
    consulToken: options.consulToken,
    timeoutMs,
  });
  try {
    return await createBackend(driver, {
      name: backendName,
      adapters: [nomadJson],
      ...withoutTokens,
      feedTimeoutMs: timeoutMs,
      // A test store allows for slow responses, but must notice a silent stream as soon as others.
      ...(prefix !== "" && { idleSyncMs: defaultTimeoutMs }),
      capabilities: {
        durability: "process",
        reads,
        formats: ["hcl", "json", "native"],
        maxBodyBytes,
        kinds: [{ kind: "Job", scope: "namespaced", defaultNamespace, names: jobNames }],
      },
    });
  } catch (error) {
    client.close();
    if (error instanceof TypeError) throw error;
    throw BackendError.from(error, { backend: backendName, verb: "open" });
  }
}
