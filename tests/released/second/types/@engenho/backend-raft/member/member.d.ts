/** This node's etcd: started, started again when it ends, and stopped. */
import type { LogFile } from "./log-file.ts";
/** How a node's etcd is. */
export interface RaftMemberStatus {
    /** This node's id. */
    readonly nodeId: string;
    /** Where it listens for clients. */
    readonly clientUrl: string;
    /** What etcd says goes here. */
    readonly logFile: string;
    /** `restarting`: it has ended by itself and begins again, after ever longer pauses. */
    readonly state: "running" | "restarting" | "stopped";
    /** Its process; null if there is none. */
    readonly pid: number | null;
    /** How often it has ended by itself since the store was opened. */
    readonly restarts: number;
    /** How it ended last, and what it complained of; null if it has not. */
    readonly lastEnd: string | null;
}
/** A member that is kept running until it is stopped. */
export declare class Member {
    #private;
    constructor(node: Pick<RaftMemberStatus, "nodeId" | "clientUrl">, command: readonly string[], log: LogFile);
    start(): void;
    /** Resolves when its process has ended. Idempotent. */
    stop(): Promise<void>;
    get status(): RaftMemberStatus;
    /** How often it has ended, each time before it had run for long. */
    get endsInARow(): number;
    /** Whether it has ended in a way that another start does not mend. */
    get isHopeless(): boolean;
    /** Why it may not be there, in one line; undefined while it runs as it should. */
    get trouble(): string | undefined;
    /** What the process that runs, or the last one, has said of what is wrong. */
    complaint(): Promise<string | undefined>;
}
//# sourceMappingURL=member.d.ts.map