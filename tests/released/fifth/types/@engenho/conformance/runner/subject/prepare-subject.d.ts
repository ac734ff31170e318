/** Opens a subject once to read its backend's name and capabilities. */
import type { Capabilities } from "@engenho/sdk";
import type { CheckSettings } from "../check-settings.ts";
import type { Subject } from "./subject.ts";
/** A subject that is known to open, with what its backend declares. */
export interface PreparedSubject {
    readonly subject: Subject;
    /** The backend's name. */
    readonly backend: string;
    readonly capabilities: Capabilities;
    /** Set if the subject's `cutPower` was removed because it is the same function as `crash`. */
    readonly cutPowerIsCrash?: true;
}
/**
 * Opens and closes one store. Throws a CannotRunError if that fails or the capabilities are
 * invalid. Errors from closing are ignored here, because the requirements report them.
 */
export declare function prepareSubject(subject: Subject, { seed, timeoutMs, measureSlowness }: CheckSettings): Promise<PreparedSubject>;
/** Removes a `cutPower` hook that only simulates a crash. */
export declare function usableHooks(subject: Subject): Pick<PreparedSubject, "subject" | "cutPowerIsCrash">;
//# sourceMappingURL=prepare-subject.d.ts.map