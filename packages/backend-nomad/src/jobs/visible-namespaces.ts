/** Decides whether a read would silently lack jobs. Nomad leaves out what a token may not list. */

import { randomUUID } from "node:crypto";
import { BackendError, type ReadScope } from "@engenho/sdk";
import { hintsOf } from "@engenho/sdk/internal";
import type { ApiClient } from "../api/api-client.ts";
import { apiError, parseResponse } from "../api/api-error.ts";
import type { JobList } from "./job-list.ts";
import { type Job, referenceOf, type StoreScope } from "./job.ts";

/** What the checks need. */
export interface VisibilityOptions extends StoreScope {
  readonly client: ApiClient;
  /** Whether `only` comes from `NOMAD_NAMESPACE`, which hides a part of the store of an address. */
  readonly isNarrowed: boolean;
}

/** Only a rule for `*` covers a namespace that does not exist. */
const anyNamespace = randomUUID();

/** The rights of one handle's token. */
export class VisibleNamespaces {
  readonly #options: VisibilityOptions;
  /** The namespaces that the token is known to list. */
  #listable = new Set<string | undefined>();
  /** The index of the last load. */
  #loadedAt = 0;

  constructor(options: VisibilityOptions) {
    this.#options = options;
  }

  /** Call it at each load. It asks about the usual namespaces, so most reads need no request. */
  async refresh({ jobs, index }: JobList, signal: AbortSignal | undefined): Promise<void> {
    const { only, defaultNamespace } = this.#options;
    if (only !== undefined) return;
    const listable = new Set(jobs.map((job) => referenceOf(job, this.#options).namespace));
    const note = async (namespace: string): Promise<void> => {
      if ((await this.#firstJobs(namespace, signal)) !== "denied") listable.add(namespace);
    };
    await Promise.all([anyNamespace, defaultNamespace].map(note));
    this.#listable = listable;
    this.#loadedAt = index;
  }

  /**
   * Returns true if the token has gained a right since the last load, which therefore lacks jobs. A
   * snapshot or restore covers only what is visible.
   *
   * @throws BackendError `permission_denied`
   */
  async check(scope: ReadScope, signal: AbortSignal | undefined): Promise<boolean> {
    // A scratch store has only the jobs that its own token has written.
    if (scope.kind !== "Job" || this.#options.prefix !== "") return false;
    const { neededNamespaces = [anyNamespace] } = hintsOf(scope);
    const namespaces = scope.namespace === undefined ? neededNamespaces : [scope.namespace];
    const { only, isNarrowed } = this.#options;
    if (only !== undefined) {
      if (isNarrowed && namespaces.some((one) => one !== only)) throw narrowedError(only);
      return false;
    }
    for (const namespace of namespaces.filter((one) => !this.#listable.has(one))) {
      const jobs = await this.#firstJobs(namespace, signal);
      if (jobs === "denied") throw deniedError(namespace);
      const wasHidden = ({ ParentID, CreateIndex }: Job): boolean =>
        !ParentID && CreateIndex <= this.#loadedAt;
      if (namespace === anyNamespace || jobs.some(wasHidden)) return true;
      this.#listable.add(namespace);
    }
    return false;
  }

  async #firstJobs(
    namespace: string,
    signal: AbortSignal | undefined,
  ): Promise<readonly Job[] | "denied"> {
    const { client, prefix } = this.#options;
    const query = { namespace: prefix + namespace, per_page: "10" };
    const response = await client.send({ path: "jobs", query, signal });
    if (response.status === 403) return "denied";
    if (response.status !== 200) throw apiError(response, "none");
    return (parseResponse(response.text, "none") ?? []) as readonly Job[];
  }
}

function narrowedError(only: string): BackendError {
  const reason = `NOMAD_NAMESPACE hides the jobs outside ${only}; name that namespace (-n ${only} in a command), or unset the variable`;
  return new BackendError("permission_denied", reason, { outcome: "none" });
}

function deniedError(namespace: string): BackendError {
  const reason =
    namespace === anyNamespace
      ? "the token may not list jobs in all namespaces; name one (-n NAME in a command), or set the option namespace"
      : `the token may not list jobs in the namespace ${namespace}; name another, or grant list-jobs there`;
  return new BackendError("permission_denied", reason, { outcome: "none" });
}
