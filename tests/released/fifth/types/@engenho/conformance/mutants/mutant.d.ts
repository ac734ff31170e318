/** The definition of a mutant: a backend with one known bug, which the suite must find. */
import type { Subject } from "../index.ts";
/**
 * A mutant calls this when its bug takes effect. A failure without that call does not count as
 * finding the bug.
 */
export type Reached = () => void;
/** A backend with one bug. */
export interface Mutant {
    /** Its name in reports and on the command line, such as `watch-registers-late`. */
    readonly id: string;
    /** The bug, written to follow "a backend that …". */
    readonly title: string;
    /**
     * The requirements that the bug violates, starting with the one that it was written for. Each
     * must fail an assertion after the bug has taken effect: with seed 1 and, unless it uses random
     * programs, with any other seed.
     */
    readonly breaks: readonly [string, ...string[]];
    /** Other requirements that may fail, by chance or as a side effect. Default: none. */
    readonly mayFail?: readonly string[];
    /** A pattern that the first requirement's failure message must match. Default: any message. */
    readonly says?: RegExp;
    /**
     * Whether the bug makes a call or watch hang, so that a timeout counts as finding it. Default:
     * false.
     */
    readonly hangs?: true;
    /** Whether the bug leaves a handle open, so that a leak counts as finding it. Default: false. */
    readonly leaks?: true;
    /** The address of a public bug report in which a real driver made this mistake. */
    readonly source?: string;
    /** Creates the mutant's subject. */
    readonly make: (reached: Reached) => Subject;
}
//# sourceMappingURL=mutant.d.ts.map