/** Every requirement of contract 1, in the order of SPEC.md. */
import type { Requirement } from "./requirement.ts";
/** All of them, to run, to select from or to list. */
export declare const requirements: readonly Requirement[];
//# sourceMappingURL=index.d.ts.map