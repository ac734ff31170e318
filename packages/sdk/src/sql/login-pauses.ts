/** Spaces out the logins of one connection while they fail. */

import { pause } from "../backend/async/sleep.ts";
import { systemClock } from "../backend/index.ts";
import { SqlError } from "./errors.ts";
import type { SqlLogin } from "./sql-system.ts";

const firstPauseMs = 25;
const longestPauseMs = 1_000;

/** At this rate, the two connections of a handle need hours for MySQL's 100 failed handshakes. */
const longestPenaltyMs = 300_000;

export class LoginPauses {
  #pauseMs = firstPauseMs;
  #nextAt = 0;
  /** The last failure, if the server counts it against the client's host, and its TLS files. */
  #penalized: { readonly error: SqlError; readonly files: string } | undefined;

  /**
   * Waits until the next login is due. After a penalized failure, that takes too long for a
   * caller, so it throws the same error again. Other certificates may be tried at once.
   */
  async wait(tls: SqlLogin["tls"], signal: AbortSignal): Promise<void> {
    const waitMs = this.#nextAt - performance.now();
    if (waitMs <= 0) return;
    if (this.#penalized === undefined) await pause(systemClock, waitMs, signal);
    else if (this.#penalized.files === filesOf(tls)) throw this.#penalized.error;
  }

  failed(error: unknown, tls: SqlLogin["tls"]): void {
    const isPenalized = error instanceof SqlError && error.isPenalized;
    this.#penalized = isPenalized ? { error, files: filesOf(tls) } : undefined;
    const pauseMs = Math.min(this.#pauseMs, isPenalized ? longestPenaltyMs : longestPauseMs);
    this.#nextAt = performance.now() + pauseMs;
    // Each penalized attempt is costly, so there are fewer of them.
    this.#pauseMs = (isPenalized ? 4 : 2) * pauseMs;
  }

  succeeded(): void {
    this.#pauseMs = firstPauseMs;
    this.#nextAt = 0;
    this.#penalized = undefined;
  }
}

function filesOf(tls: SqlLogin["tls"]): string {
  return JSON.stringify(tls ?? null);
}
