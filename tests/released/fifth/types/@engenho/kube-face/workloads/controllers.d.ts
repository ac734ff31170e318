/**
 * Knows whether kube-controller-manager is connected. Without it, a Deployment or a Job starts no
 * Pods.
 */
import type { Writable } from "node:stream";
/**
 * The kinds whose Pods kube-controller-manager creates on a host without Nodes, as the store's
 * references spell them.
 */
export declare const workloadKinds: readonly string[];
export declare class Controllers {
    #private;
    constructor(onMissing: ((kind: string) => void) | undefined);
    get isConnected(): boolean;
    /** Counts a watch until its stream closes, if it is from kube-controller-manager. */
    noteWatch(userAgent: string | undefined, output: Writable): void;
    /** Calls the listener, at most once between two connections. */
    reportMissing(kind: string): void;
}
//# sourceMappingURL=controllers.d.ts.map