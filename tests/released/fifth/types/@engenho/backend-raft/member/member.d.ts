/** Starts this node's etcd process, restarts it when it exits, and stops it. */
import type { LogFile } from "./log-file.ts";
/** The status of this node's etcd process. */
export interface RaftMemberStatus {
    /** This node's id. */
    readonly nodeId: string;
    /** The URL on which it listens for clients. */
    readonly clientUrl: string;
    /** The path of etcd's log file. */
    readonly logFile: string;
    /** `restarting` means that etcd exited unexpectedly and will be started again after a backoff. */
    readonly state: "running" | "restarting" | "stopped";
    /** The process id, or null if etcd is not running. */
    readonly pid: number | null;
    /** The number of unexpected exits since the store was opened. */
    readonly restarts: number;
    /** The exit status and logged error of the last unexpected exit, or null if there was none. */
    readonly lastEnd: string | null;
}
/** A member that is kept running until it is stopped. */
export declare class Member {
    #private;
    constructor(node: Pick<RaftMemberStatus, "nodeId" | "clientUrl">, command: readonly string[], log: LogFile);
    start(): void;
    /** Stops etcd and resolves when it has exited. Idempotent. */
    stop(): Promise<void>;
    get status(): RaftMemberStatus;
    /** The number of consecutive exits without a stable run in between. */
    get consecutiveExits(): number;
    /** Whether etcd exited with an error that a restart cannot fix. */
    get hasFatalError(): boolean;
    /** Describes recent exits in one line. Undefined while etcd runs normally. */
    get exitSummary(): string | undefined;
    /** The most relevant error logged by the current or last process. */
    loggedError(): Promise<string | undefined>;
}
//# sourceMappingURL=member.d.ts.map