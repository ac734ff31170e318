/** The result of one part of `engenho-fs doctor`. */

import type { Section } from "./layout-lines.ts";

/** Findings as text sections, as JSON data, and as the lists that decide the exit status. */
export interface Findings {
  readonly sections: readonly Section[];
  /** One message for each problem found. */
  readonly problems: readonly string[];
  /** One message for each check that could not be run. */
  readonly unknown: readonly string[];
  readonly data: object;
}
