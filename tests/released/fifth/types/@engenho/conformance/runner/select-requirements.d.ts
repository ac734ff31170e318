/** Selects the requirements to run. */
import type { Profile, Requirement } from "../requirements/requirement.ts";
/** Every profile, in the order of reports. */
export declare const profiles: readonly Profile[];
/** Which requirements to run. An omitted field selects everything. */
export interface Selection {
    /** Only requirements of these profiles. */
    readonly profiles?: readonly Profile[] | undefined;
    /**
     * Text to find in the id or title, ignoring case, or a regular expression such as `/^CORE-01/`.
     */
    readonly filter?: string | undefined;
    /** Leaves out requirements that match any of these patterns, which work like `filter`. */
    readonly skip?: readonly string[] | undefined;
    /** Only requirements with exactly these ids. */
    readonly ids?: readonly string[] | undefined;
}
/**
 * Returns the selected requirements in suite order. Throws a CannotRunError for an invalid pattern.
 */
export declare function selectRequirements(requirements: readonly Requirement[], selection: Selection): readonly Requirement[];
//# sourceMappingURL=select-requirements.d.ts.map