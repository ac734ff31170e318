/** Rewrites the state record, which shows standbys and operators that this face can write. */

import { BackendError } from "@engenho/sdk";
import { withThrowPlace } from "@engenho/sdk/internal";
import { detectionMs, type FaceContext } from "./face-context.ts";

export class Heartbeat {
  readonly #face: FaceContext;
  #hasFailed = false;
  /** When the write in flight began. */
  #startedAt = Infinity;
  #failedWrites = 0;

  constructor(face: FaceContext) {
    this.#face = face;
  }

  /** False if the last heartbeat has failed, or the current one hangs. */
  get isWritable(): boolean {
    return !this.#hasFailed && this.#face.clock.now() - this.#startedAt <= detectionMs;
  }

  async beat(): Promise<void> {
    const { state, clock, warn } = this.#face;
    this.#startedAt = clock.now();
    try {
      await state.beat();
      this.#hasFailed = false;
    } catch (error) {
      // The monitor only reads, so it does not notice a store that refuses writes.
      if (BackendError.is(error) && error.code !== "locked" && error.code !== "conflict") {
        this.#hasFailed = true;
        const risk = state.isShared ? ", so a standby may take over" : "";
        warn(`cannot write a heartbeat${risk}: ${withThrowPlace(error.reason, error)}`);
      }
      throw error;
    } finally {
      this.#startedAt = Infinity;
    }
  }

  /** A local store has no standby, so it needs heartbeats only while writes fail. */
  async beatAfterFailure(failedWrites: number): Promise<void> {
    if (failedWrites === this.#failedWrites && !this.#hasFailed) return;
    this.#failedWrites = failedWrites;
    await this.beat();
  }
}
