/** What is asked of systemd's manager. */
import type { Bus } from "./bus.ts";
/** Properties of a unit, as D-Bus gives them: these and many more. */
export interface Properties {
    readonly ActiveState: string;
    readonly Result?: string;
    readonly ExecMainStatus?: number;
    /** In microseconds. */
    readonly ActiveEnterTimestamp?: bigint;
}
/** A running systemd, of the machine or of a user. */
export declare class Manager {
    #private;
    constructor(bus: Bus);
    /** Where it looks for unit files, the first before the others. */
    unitPath(): Promise<readonly string[]>;
    /** Has units loaded from their files, and says of each why it cannot be: nothing if it can. */
    loadErrors(names: readonly string[], isFirst?: boolean): Promise<readonly string[]>;
    /** The properties of a unit that is loaded: all that it has in common with others, and those of its type. */
    properties(name: string, type: string): Promise<Properties | undefined>;
    /** Has it read all units anew. What was written before the call is seen. */
    readonly reload: () => Promise<void>;
    /** One property that all units have, of one that is loaded. */
    property<Value>(name: string, property: string): Promise<Value | undefined>;
    /** Resolves when it has taken the job, whose end is the state of the unit, or to the reason why it refuses to. */
    start(name: string, verb: "Start" | "Restart"): Promise<string | undefined>;
    /** Resolves when the unit has stopped, whatever time that takes, or will not be stopped by hand. */
    stop(name: string, signal: AbortSignal): Promise<void>;
    /** Forgets that it failed, which would keep it in lists. */
    readonly resetFailed: (name: string) => Promise<unknown>;
    /** Removes every link to it. */
    readonly disable: (name: string) => Promise<unknown>;
    /** Removes what administrators have added to it. */
    readonly revert: (name: string) => Promise<unknown>;
    /** The path of a unit whose file it has read: it goes by that until it is told to reload. */
    find(name: string): Promise<string | undefined>;
}
//# sourceMappingURL=manager.d.ts.map