/** Finds out whether a subject's server has gone, which is not the fault of its backend. */

import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { TcpEndpoint } from "@engenho/sdk";
import type { Requirement } from "../requirements/requirement.ts";
import { settleWithin } from "../stores/timing/deadline.ts";
import { safeName, safeText } from "../subject/safe-text.ts";
import type { Subject } from "../subject/subject.ts";
import { type Attempt, stoppedAttempt } from "../verdict/attempt.ts";

const connectTimeoutMs = 3_000;
const pollMs = 250;

/** Only a refusal proves that nothing listens. A server that is silent may just be busy. */
export async function refusesConnections({ host, port }: TcpEndpoint): Promise<boolean> {
  try {
    const socket = connect({ host, port });
    await settleWithin(once(socket, "connect"), connectTimeoutMs).finally(() => socket.destroy());
    return false;
  } catch (error) {
    // A name such as localhost has an error for each of its addresses.
    const errors: unknown[] = error instanceof AggregateError ? error.errors : [error];
    return errors.some((each) => (each as NodeJS.ErrnoException).code === "ECONNREFUSED");
  }
}

/** Sees every attempt of a subject, and looks for its server after each one that had a problem. */
export class ServerMonitor {
  readonly #subject: Subject;
  readonly #server: TcpEndpoint | undefined;
  readonly #timeoutMs: number;
  readonly #gone = new AbortController();
  #lastFault: Attempt["lastFault"];

  constructor(subject: Subject, server: TcpEndpoint | undefined, timeoutMs: number) {
    this.#subject = subject;
    this.#server = server;
    this.#timeoutMs = timeoutMs;
  }

  /** Aborts once the server has gone. */
  get gone(): AbortSignal {
    return this.#gone.signal;
  }

  /** Why the run stopped. Read it once all checks have ended: any may have the last fault. */
  get error(): string | undefined {
    if (!this.gone.aborted || this.#server === undefined) return undefined;
    const { host, port } = this.#server;
    const fault =
      this.#lastFault === undefined
        ? "the suite had injected no fault"
        : `the last injected fault was ${this.#lastFault.description}`;
    return safeText(
      `the server of ${safeName(this.#subject.name)} has gone: ${host}:${port} refuses connections; ${fault}; read the server's log, start it again and repeat the run`,
    );
  }

  /** Returns the attempt, or a stopped one if its problems say nothing about the backend. */
  async review(attempt: Attempt, requirement: Requirement, signal: AbortSignal): Promise<Attempt> {
    const { lastFault, problems, keptStores = [] } = attempt;
    if (lastFault !== undefined && lastFault.time > (this.#lastFault?.time ?? 0n))
      this.#lastFault = {
        ...lastFault,
        description: `in ${requirement.id} (${lastFault.description})`,
      };
    if (problems.length === 0 || this.#server === undefined) return attempt;

    let leftMs = this.#mayBeInOutage(requirement) ? this.#timeoutMs : 0;
    while (await refusesConnections(this.#server)) {
      if (leftMs <= 0) this.#gone.abort();
      if (this.gone.aborted || signal.aborted) return { ...stoppedAttempt, keptStores };
      await sleep(pollMs);
      leftMs -= pollMs;
    }
    return attempt;
  }

  /** A relay never stops the server, but a hook may. Only a check that runs alone restarts it. */
  #mayBeInOutage({ runsAlone }: Requirement): boolean {
    const { disconnect, restart } = this.#subject;
    return disconnect !== undefined || (runsAlone === true && restart !== undefined);
  }
}
