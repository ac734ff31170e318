/** Takes a store over for a face that is no standby, unless another face is serving it. */

import { BackendError } from "@engenho/sdk";
import type { State } from "../storage/state-record.ts";
import type { FaceContext } from "./face-context.ts";

const readEveryMs = 250;

/** A face that is stopping can still write this many heartbeats before it lets go. */
const maxLastBeats = 2;

/** Another face can change the record between a read and a write, but not often. */
const maxClaims = 5;

/**
 * Returns a revision that no earlier face has used.
 *
 * @throws BackendError `locked` if another face keeps writing heartbeats.
 */
export async function takeOver(face: FaceContext): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    const seen = await abandonedState(face);
    try {
      return await face.state.claim(seen);
    } catch (error) {
      if (!BackendError.is(error, "conflict") || attempt === maxClaims) throw error;
    }
  }
}

/**
 * Reads the record until it has no owner, or has stopped changing. An owner alone proves nothing:
 * it may have crashed, or the record may have come with a copy of another store.
 */
async function abandonedState(face: FaceContext): Promise<State | undefined> {
  const { state, store, clock, abandonedAfterMs } = face;
  let seen = await state.read();
  if (!state.isShared) return seen;
  let beats = 0;
  // Reads are counted, and no clocks compared, so a pause of this process does not count.
  let quietReads = 0;
  while (seen?.owner !== undefined && quietReads * readEveryMs < abandonedAfterMs) {
    if (beats > maxLastBeats) {
      const reason = `another etcd face is serving ${store.name}: stop that one first, or start this one as a standby with --standby`;
      throw new BackendError("locked", reason, { backend: store.name, verb: "open" });
    }
    await new Promise<void>((resolve) => clock.setTimeout(resolve, readEveryMs));
    const last: State = seen;
    seen = await state.read();
    const hasAdvanced = seen?.revision !== last.revision;
    quietReads = hasAdvanced ? 0 : quietReads + 1;
    if (hasAdvanced) beats++;
  }
  return seen;
}
