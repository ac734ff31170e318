/** The sound subjects that mutants are made of: what must pass wherever a mutant fails. */
import type { Subject } from "@engenho/conformance";
/** Between them, every requirement applies to one but for those about claims that all of these make or deny. */
export declare const soundSubjects: readonly Subject[];
