/** What the suite and a second process on a store say to each other. */

import type { TcpEndpoint } from "@engenho/sdk";
import type { Command } from "../ways-to-open.ts";

export interface OpenStep {
  readonly do: "open";
  readonly directory: string;
  /** Opens the store as this command does. Default: with the subject's `reopen`. */
  readonly command?: Command;
  /** Replaces the server's address, as with a relay. */
  readonly endpoint?: TcpEndpoint | undefined;
  /** Moves the process's date forward during the open, so that a lock looks old to it. */
  readonly clockAheadMs?: number;
  readonly pause?: Pause;
}

/** Stops the whole process in the middle of a step. */
export interface Pause {
  /** The number of a file call. An open stops after it, and a close before it. */
  readonly atCall: number;
  /** The process goes on when this file exists. */
  readonly untilFile: string;
}

export type OpenerStep =
  | OpenStep
  | { readonly do: "apply" | "get"; readonly name: string }
  | { readonly do: "close"; readonly pause?: Pause };

export interface StepFailure {
  readonly isLocked: boolean;
  readonly error: string;
}

export type OpenerReply =
  | { readonly type: "paused"; readonly call: string }
  | { readonly type: "settled"; readonly failure?: StepFailure };
