/** Keeps a client on one cluster, although its endpoints may name members of several. */

import { status } from "@grpc/grpc-js";
import { serviceError } from "./unary-call.ts";

/** Requests the id of an endpoint's cluster. `deadline` is a time on the client's clock. */
type RequestId = (endpoint: string, deadline: number) => Promise<bigint>;

/** The first endpoint that is used decides. Another is admitted if it is in the same cluster. */
export class ClusterIds {
  readonly #request: RequestId;
  /** The id that each endpoint last reported. */
  readonly #ids = new Map<string, bigint>();
  readonly #requests = new Map<string, Promise<void>>();
  readonly #admitted = new Set<string>();

  constructor(request: RequestId) {
    this.#request = request;
  }

  /** Two endpoints that have reported different clusters, if there are any. */
  get mismatch(): readonly [string, string] | undefined {
    const [first, ...others] = this.#ids;
    const other = others.find(([, id]) => id !== first?.[1]);
    return first && other && [first[0], other[0]];
  }

  isAdmitted(endpoint: string): boolean {
    return this.#admitted.has(endpoint);
  }

  /** @throws ServiceError if the endpoint does not answer, or is in another cluster. */
  async admit(endpoint: string, deadline: number): Promise<void> {
    if (!this.#ids.has(endpoint)) await this.#update(endpoint, deadline);
    // A restore from a snapshot can give the whole cluster a new id.
    if (!this.#fits(endpoint)) await this.survey([endpoint, ...this.#admitted], deadline);
    if (!this.#fits(endpoint))
      throw serviceError(status.FAILED_PRECONDITION, `Another cluster at ${endpoint}`);
    this.#admitted.add(endpoint);
  }

  /** Asks these endpoints at once. Those that do not answer keep their last id. */
  async survey(endpoints: readonly string[], deadline: number): Promise<void> {
    await Promise.allSettled(endpoints.map((endpoint) => this.#update(endpoint, deadline)));
  }

  #fits(endpoint: string): boolean {
    const id = this.#ids.get(endpoint);
    const admitted = [...this.#admitted];
    return admitted.length === 0 || admitted.some((other) => this.#ids.get(other) === id);
  }

  /** Concurrent callers share one request. */
  #update(endpoint: string, deadline: number): Promise<void> {
    return this.#requests.getOrInsertComputed(endpoint, () =>
      this.#request(endpoint, deadline)
        .then((id) => void this.#ids.set(endpoint, id))
        .finally(() => this.#requests.delete(endpoint)),
    );
  }
}
