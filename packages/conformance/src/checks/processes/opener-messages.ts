/** What the suite and a second process on a store say to each other. */

import type { TcpEndpoint } from "@engenho/sdk";

export interface OpenStep {
  readonly do: "open";
  readonly directory: string;
  /** Replaces the server's address, as with a relay. */
  readonly endpoint?: TcpEndpoint | undefined;
  /** Moves the process's date forward during the open, so that a lock looks old to it. */
  readonly clockAheadMs?: number;
  readonly pause?: Pause;
}

/** Stops the whole process in the middle of its open. */
export interface Pause {
  /** The number of file calls that the open makes first. */
  readonly afterCalls: number;
  /** The process goes on when this file exists. */
  readonly untilFile: string;
}

export type OpenerStep =
  | OpenStep
  | { readonly do: "apply" | "get"; readonly name: string }
  | { readonly do: "close" };

export interface StepFailure {
  readonly isLocked: boolean;
  readonly error: string;
}

export type OpenerReply =
  | { readonly type: "paused"; readonly lastCall: string }
  | { readonly type: "settled"; readonly failure?: StepFailure };
