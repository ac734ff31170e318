/** Checks the entries of one restore, and reports the driver's warnings about them. */

import type { ResourceRef, RestoreOptions } from "../../contract/index.ts";
import { formatReference } from "../../reference/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Driver } from "../driver.ts";
import type { Lifecycle } from "../lifecycle.ts";
import { checkEntry } from "./driver-calls.ts";
import { warningsOf } from "./warnings.ts";

export class RestoreChecker {
  /** All entries of the snapshot. */
  readonly entries: readonly Entry[];
  readonly #driver: Driver;
  readonly #lifecycle: Lifecycle;
  readonly #options: RestoreOptions;
  readonly #passed = new Set<Entry>();
  readonly #reported = new Set<string>();

  constructor(
    entries: readonly Entry[],
    driver: Driver,
    lifecycle: Lifecycle,
    options: RestoreOptions,
  ) {
    this.entries = entries;
    this.#driver = driver;
    this.#lifecycle = lifecycle;
    this.#options = options;
  }

  /** Runs `Driver.check`, unless the entry has passed it. */
  async check(entry: Entry): Promise<void> {
    if (this.#passed.has(entry)) return;
    const { facts } = this.#options;
    this.warn(
      entry.ref,
      await checkEntry(this.#driver, this.#lifecycle, entry, this.entries, facts),
    );
    this.#passed.add(entry);
  }

  /** Reports each line once, although a resource may be put twice. */
  warn(ref: ResourceRef, warnings: readonly string[]): void {
    for (const warning of warningsOf(warnings).warnings ?? []) {
      const line = `${formatReference(ref)}: ${warning}`;
      if (!this.#reported.has(line)) this.#options.onWarning?.(line);
      this.#reported.add(line);
    }
  }
}
