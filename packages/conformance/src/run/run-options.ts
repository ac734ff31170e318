/** The options of a run. */

import type { CheckOptions } from "../stores/check-settings.ts";
import type { RunEvent } from "./run-subject.ts";
import type { Selection } from "./select-requirements.ts";

/** The options of {@link runSuite}. All have defaults. */
export interface RunOptions extends Selection, CheckOptions {
  /** The number of requirements checked at once. Default: a quarter of `maxHandles`, 8 to 32. */
  readonly concurrency?: number | undefined;
  /** Receives progress events. */
  readonly observe?: ((event: RunEvent) => void) | undefined;
  /** Stop at the first failure that makes a subject not conformant. */
  readonly bail?: boolean | undefined;
  /** Repeat failures alone at the end, and set `passedAlone` if they then pass. Default: true. */
  readonly repeatFailures?: boolean | undefined;
  /** Accepted bugs of every subject, in addition to its own `knownFailures`. */
  readonly knownFailures?: Readonly<Record<string, string>> | undefined;
  /** The ids of requirements that are accepted whether they fail or pass. */
  readonly knownFlaky?: readonly string[] | undefined;
  /** Stops the run. The report then has the results so far, and marks the rest as not run. */
  readonly signal?: AbortSignal | undefined;
}
