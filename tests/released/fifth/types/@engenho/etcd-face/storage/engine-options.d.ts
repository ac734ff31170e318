/** What the engine depends on. Tests replace the clocks and the sizes. */
import { type Clock } from "@engenho/sdk";
export interface Tuning {
    readonly clock: Clock;
    /** Milliseconds since the Unix epoch. */
    readonly now: () => number;
    /** How many revisions one write of the state record reserves. */
    readonly revisionBlock: number;
    /** The memory for old versions, beyond which the oldest are compacted. */
    readonly maxHistoryBytes: number;
    /** The memory for requests and responses in transit, besides twice the size of the data. */
    readonly maxTransitBytes: number;
}
export declare const defaultTuning: Tuning;
export interface EngineOptions extends Tuning {
    /** kube-apiserver's `--etcd-prefix`. */
    readonly prefix: string;
    /** The size of the data beyond which writes that add to it are refused. */
    readonly maxBytes: number;
    readonly warn: (line: string) => void;
}
//# sourceMappingURL=engine-options.d.ts.map