/** How a cluster is declared to converge, and the checks of those numbers. */
/**
 * Plain data with the field names of the Rust implementation. It is checked and reported; consensus itself is the backend's.
 */
export interface Strategy {
    /** Appears in ids and health. */
    readonly name: string;
    /** How voters agree. */
    readonly consensus: {
        /** The algorithm's settings. */
        readonly kind: {
            /** The number of voters, not their majority: odd, and at least 3. */
            readonly quorum_size: number;
            readonly [unchecked: string]: unknown;
        };
    };
    /** How lost nodes are noticed. */
    readonly membership: {
        /** Less than `reconciliation.millis`. */
        readonly failure_detector_timeout_ms: number;
        readonly [unchecked: string]: unknown;
    };
    /** How often the cluster reconciles. */
    readonly reconciliation: {
        /** More than 0. */
        readonly millis: number;
    };
    /** `content`, `attestation` and `placement` are carried along unchanged. */
    readonly [unchecked: string]: unknown;
}
/** The default strategy of the Rust implementation: three voters that reconcile twice a second. */
export declare const prescribedHomelab: Strategy;
/** @throws BackendError for the first rule that is broken; TypeError for a number that is not a whole one. */
export declare function checkStrategy({ consensus, membership, reconciliation }: Strategy): void;
/** NaN and undefined would pass every comparison. */
export declare function wholeNumber(field: string, value: number): number;
//# sourceMappingURL=strategy.d.ts.map