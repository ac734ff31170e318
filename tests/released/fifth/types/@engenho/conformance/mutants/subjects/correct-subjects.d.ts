/** The correct subjects that mutants are built from. They must pass every requirement. */
import type { Subject } from "../../index.ts";
/**
 * Correct subjects with different capabilities and hooks. Together they cover nearly every
 * requirement.
 */
export declare const soundSubjects: readonly Subject[];
//# sourceMappingURL=correct-subjects.d.ts.map