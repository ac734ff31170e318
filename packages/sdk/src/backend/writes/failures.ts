/** Combines the errors of many resources into one. */

import { BackendError, type Outcome, type ResourceRef } from "../../contract/index.ts";
import { formatReference } from "../../reference/index.ts";

/** The maximum number of resources listed in the message. */
const maxNamed = 10;

/** Collects per-resource errors while work on the other resources continues. */
export class Failures {
  readonly #reasons: string[] = [];
  #count = 0;
  #worst: BackendError | undefined;
  #outcome: Outcome | undefined;
  #isRetryable = true;

  get count(): number {
    return this.#count;
  }

  add(ref: ResourceRef, error: BackendError): void {
    this.#count++;
    if (this.#reasons.length < maxNamed)
      this.#reasons.push(`${formatReference(ref)}: ${error.reason}`);
    if (this.#worst === undefined || weightOf(error) > weightOf(this.#worst)) this.#worst = error;
    this.#isRetryable &&= error.retryable;
    this.#outcome ??= error.outcome;
    if (this.#outcome !== error.outcome) this.#outcome = "unknown";
  }

  /**
   * Returns one error with the code of the most severe. It is retryable only if all are. Its
   * outcome is `unknown` if theirs differ.
   *
   * @param summary The start of the message.
   */
  toError(summary: string): BackendError {
    const rest = this.#count - this.#reasons.length;
    const reasons = rest === 0 ? this.#reasons : [...this.#reasons, `and ${rest} more`];
    const { code = "internal", field } = this.#worst ?? {};
    return new BackendError(code, `${summary}: ${reasons.join("; ")}`, {
      field,
      outcome: this.#outcome,
      retryable: this.#isRetryable,
      cause: this.#worst,
    });
  }
}

/** Severity: a non-retryable error ranks highest, then one that may have had an effect. */
function weightOf({ retryable, outcome }: BackendError): number {
  return (retryable ? 0 : 2) + (outcome === "none" ? 0 : 1);
}
