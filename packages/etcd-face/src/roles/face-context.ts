/** What the two roles of a face share. */

import type { StoreBackend } from "@engenho/sdk";
import type { Monitor } from "@engenho/sdk/internal";
import type { Listener } from "../server/listener.ts";
import type { Roles } from "../server/face-metrics.ts";
import type { EngineOptions } from "../storage/engine-options.ts";
import type { StateRecord } from "../storage/state-record.ts";

export interface FaceContext extends EngineOptions {
  readonly store: StoreBackend;
  readonly state: StateRecord;
  readonly listener: Listener;
  readonly monitor: Monitor;
  readonly roles: Roles;
  readonly url: string;
  /** Sets the first step of `close`, while clients are connected. A failed face skips it. */
  readonly onDrain: (step: () => Promise<void>) => void;
  /** Aborted after that step. */
  readonly closing: AbortSignal;
  /** Adds a step to the face's `close`. The steps run in reverse order, once no client is left. */
  readonly onClose: (step: () => unknown) => void;
}

/**
 * How long the active face may be silent before a standby tries to take over. Safety does not
 * depend on it: the store's conditional write decides which face is active.
 */
export const detectionMs = 4_000;
