/** Runs the suite under vitest, as one test per requirement. */
import type { Requirement } from "../requirements/requirement.ts";
import { type CheckOptions } from "../runner/check-settings.ts";
import type { Subject } from "../runner/subject/subject.ts";
/** The options of {@link conformance}. All have defaults. */
export interface ConformanceOptions extends CheckOptions {
    /** The requirements to run. Default: all. */
    readonly requirements?: readonly Requirement[] | undefined;
}
/**
 * Declares a `describe` block for the subject, with one test per requirement that applies, grouped
 * by profile. A test fails only if its result makes the subject not conformant. Other results that
 * are not a pass appear as skipped tests with the reason.
 *
 * @example
 * import { conformance } from "@engenho/conformance/vitest";
 * import subject from "../conformance.ts";
 *
 * conformance(subject);
 */
export declare function conformance(subject: Subject, options?: ConformanceOptions): void;
//# sourceMappingURL=index.d.ts.map