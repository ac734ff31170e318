/** Narrows the list of requirements to those that were asked for. */
import type { Profile, Requirement } from "../requirements/requirement.ts";
/** Every profile, in the order of reports. */
export declare const profiles: readonly Profile[];
/** What to select by; a field left out selects everything. */
export interface Selection {
    /** Requirements of these profiles. */
    readonly profiles?: readonly Profile[] | undefined;
    /** Text found in the id or the title whatever its case, or a regular expression between slashes: `/^CORE-01/`. */
    readonly filter?: string | undefined;
}
/** The requirements that a selection names, in their order. Throws a CannotRunError for a bad filter. */
export declare function selectRequirements(requirements: readonly Requirement[], selection: Selection): readonly Requirement[];
//# sourceMappingURL=select-requirements.d.ts.map