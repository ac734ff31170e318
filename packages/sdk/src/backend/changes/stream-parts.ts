/** What a change stream is built from, and what it reports. */

import type { Clock } from "../async/clock.ts";
import type { Driver } from "../driver.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { StoreState } from "../store-state.ts";

/** A driver that has a change stream. */
export type FollowedDriver = Driver & Required<Pick<Driver, "changes">>;

export function isFollowed(driver: Driver): driver is FollowedDriver {
  return driver.changes !== undefined;
}

/** The dependencies of a ChangeStream. */
export interface ChangeStreamParts {
  readonly driver: FollowedDriver;
  readonly state: StoreState;
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
  /** The `feedTimeoutMs` option. */
  readonly timeoutMs: number;
  /** The `idleSyncMs` option. */
  readonly idleSyncMs: number;
}

/** What has gone wrong with a stream. Each field is omitted if it never happened. */
export interface StreamIncidents {
  /** How often the store was reloaded after a gap. */
  readonly reloads?: number;
  /** The reason for the last reload. */
  readonly lastGap?: string;
  /** How many of the reloads followed a loss of writes. */
  readonly rollbacks?: number;
  /** Describes the last such loss. */
  readonly lastRollback?: string;
  /** Describes the last time that the stream left out a write of this handle. */
  readonly unyielded?: string;
}

/** The `feed` field of a store's diagnostics. */
export interface StreamStatus extends StreamIncidents {
  /** Whether the stream is connected. */
  readonly following: boolean;
  /** The position that readers see. */
  readonly position: string;
  /** Set if `changes` has not ended although its signal was aborted. */
  readonly ignoredAbort?: true;
  /** How often the stream was behind the system and delivered nothing. Omitted if never. */
  readonly stalls?: number;
  /** How many reloads in a row have ended in a gap at the same position, while that goes on. */
  readonly repeatedGaps?: number;
}
