/** The first look at a subject: what its backend is called and what it claims. */
import type { Capabilities } from "@engenho/sdk";
import type { CheckSettings } from "./check-settings.ts";
import type { Subject } from "./subject.ts";
/** A subject that opens, and what its backend says of itself. */
export interface PreparedSubject {
    readonly subject: Subject;
    /** The backend's name. */
    readonly backend: string;
    readonly capabilities: Capabilities;
}
/**
 * Opens the subject once and closes it again. Throws a CannotRunError if it does not open, or what
 * it opens makes no claims. How it closes is left to the requirements.
 */
export declare function prepareSubject(subject: Subject, { seed, timeoutMs, measureSlowness }: CheckSettings): Promise<PreparedSubject>;
//# sourceMappingURL=prepare-subject.d.ts.map