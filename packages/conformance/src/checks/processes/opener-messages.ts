/** What the suite and a second process on an exclusive store say to each other. */

export type OpenerStep =
  | {
      readonly do: "open";
      readonly directory: string;
      /** Moves the process's date forward during the open, so that a lock looks old to it. */
      readonly clockAheadMs?: number;
    }
  | { readonly do: "apply" | "get"; readonly name: string }
  | { readonly do: "close" };

export interface OpenerReply {
  /** Set if the step has rejected. */
  readonly failure?: { readonly isLocked: boolean; readonly error: string };
}
