/** The suite as tests of vitest: one test for each requirement. */
import { type CheckOptions } from "../harness/check-settings.ts";
import type { Subject } from "../harness/subject.ts";
import type { Requirement } from "../requirements/requirement.ts";
/** What a test file may choose; everything has a default. */
export interface ConformanceOptions extends CheckOptions {
    /** Default: all of them. */
    readonly requirements?: readonly Requirement[] | undefined;
}
/**
 * Declares a `describe` with the subject's name and a test for each requirement that applies to it,
 * named `CORE-001 MUST …` and grouped by profile. Known failures and skipped requirements are shown as
 * skipped, with the reason, and so are SHOULDs and provisional requirements that fail, and what was not judged since the
 * machine was slow; one that passes although it is listed fails.
 *
 * @example
 * import { conformance } from "@engenho/conformance/vitest";
 * import subject from "../conformance.ts";
 *
 * conformance(subject);
 */
export declare function conformance(subject: Subject, options?: ConformanceOptions): void;
//# sourceMappingURL=index.d.ts.map