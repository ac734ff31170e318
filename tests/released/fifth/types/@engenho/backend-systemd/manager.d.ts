/** The calls to systemd's manager that the backend uses. */
import type { Bus } from "./bus.ts";
/** The unit properties that the backend reads. D-Bus returns many more. */
export interface Properties {
    readonly ActiveState: string;
    readonly Result?: string;
    readonly ExecMainStatus?: number;
    /** In microseconds since the epoch. */
    readonly ActiveEnterTimestamp?: bigint;
}
/** The general properties of a unit that decide how it is started. */
export interface UnitState {
    readonly LoadState: string;
    readonly ActiveState: string;
    /** The ID and path of its queued job. The ID is 0 if it has none. */
    readonly Job: readonly [id: number, path: string];
    /** When it was last started, in microseconds since the epoch. */
    readonly InactiveExitTimestamp: bigint;
    readonly Conditions: readonly unknown[];
    readonly ConditionResult: boolean;
    readonly AssertResult: boolean;
    /** 0 if its assertions have not been checked since it was loaded. */
    readonly AssertTimestamp: bigint;
    readonly Requisite: readonly string[];
    readonly Triggers: readonly string[];
    readonly TriggeredBy: readonly string[];
    readonly Requires: readonly string[];
    readonly BindsTo: readonly string[];
    readonly RequiredBy: readonly string[];
    readonly BoundBy: readonly string[];
    readonly ConsistsOf: readonly string[];
}
/** Whether the unit is running, starting or stopping, or is about to. */
export declare function isRunning({ ActiveState, Job }: UnitState): boolean;
/** A running systemd: the system's or a user's. */
export declare class Manager {
    #private;
    constructor(bus: Bus);
    /**
     * Reloads all unit files, including every file written before this call. Concurrent calls share
     * one reload.
     */
    readonly reload: () => Promise<void>;
    /** The directories in which systemd searches for unit files, in order of precedence. */
    unitPath(): Promise<readonly string[]>;
    /**
     * Loads units from their files. Returns each unit's load error, or an empty string if it has
     * none.
     */
    loadErrors(names: readonly string[]): Promise<readonly string[]>;
    /**
     * Returns a unit's general properties and those of its type, or undefined if it is not loaded.
     */
    properties(name: string, type: string): Promise<Properties | undefined>;
    /** Returns one general property of a unit, or undefined if the unit is not loaded. */
    property<Value>(name: string, property: string): Promise<Value | undefined>;
    /**
     * Returns a unit's state. Like `systemctl show`, this loads the unit for a moment if it is not
     * loaded.
     */
    load(name: string): Promise<UnitState>;
    /**
     * Returns one property of a unit's type, such as `Accept` of `Socket`. The unit need not be
     * loaded.
     */
    setting<Value>(name: string, type: string, property: string): Promise<Value>;
    /** Whether the unit is a service that becomes inactive when it has done its work. */
    endsByItself(name: string): Promise<boolean>;
    /** The names of the loaded instances of a template such as `web@.service`. */
    instancesOf(template: string): Promise<readonly string[]>;
    /**
     * Queues a job that starts the unit, and does not wait for it. Returns systemd's reason if it
     * refuses the job.
     */
    start(name: string, verb: "Start" | "Restart"): Promise<string | undefined>;
    /**
     * Waits until the unit has stopped or the signal is aborted. Returns at once if systemd refuses
     * to stop it.
     */
    stop(name: string, signal: AbortSignal): Promise<void>;
    /** Sends SIGKILL to all of the unit's processes, if it has any. */
    kill(name: string): Promise<void>;
    /** Clears the unit's failed state, which would keep it in `systemctl list-units`. */
    resetFailed(name: string): Promise<void>;
    /** Removes every link to the unit. */
    disable(name: string): Promise<void>;
    /** Removes the unit's drop-in files. */
    revert(name: string): Promise<void>;
    /**
     * Returns the unit's D-Bus path, or undefined if it is not loaded. A loaded unit keeps its
     * settings until a reload.
     */
    find(name: string): Promise<string | undefined>;
}
//# sourceMappingURL=manager.d.ts.map