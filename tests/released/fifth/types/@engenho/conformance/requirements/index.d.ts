/** Every requirement of contract 1. */
import type { Requirement } from "./requirement.ts";
/** All requirements, sorted by profile and id. */
export declare const requirements: readonly Requirement[];
//# sourceMappingURL=index.d.ts.map