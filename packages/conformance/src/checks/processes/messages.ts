/** What the suite and the processes that race on a shared store say to each other. */

/** The resource that every process increments. */
export const counterName = "counter";

export type Step =
  /** With `mayRetry`, the store is new, and a retryable error is no fault. */
  | { readonly do: "open"; readonly directory: string; readonly mayRetry: boolean }
  /** Each attempt tries to increment the counter, and then applies the process's own resource. */
  | { readonly do: "write"; readonly ownName: string; readonly attempts: number }
  | { readonly do: "close" };

export interface StepsResult {
  readonly type: "result";
  /** The values that the process has given to the counter. */
  readonly increments: readonly number[];
  /** The last value of its own resource. */
  readonly ownValue: number;
  readonly failure?: {
    readonly call: string;
    readonly error: string;
    readonly isTimeout: boolean;
  };
}

export type RaceReply = StepsResult | { readonly type: "progress" };
