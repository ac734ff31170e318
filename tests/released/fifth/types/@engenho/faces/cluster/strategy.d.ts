/** A cluster's declared consensus and timing settings, and their validation. */
/**
 * Plain data with the field names of the Rust implementation. It is only validated and reported.
 * The backend does the actual replication.
 */
export interface Strategy {
    /** Appears in ids and health. */
    readonly name: string;
    /** The consensus settings. */
    readonly consensus: {
        /** The algorithm's settings. */
        readonly kind: {
            /** The number of voters, not their majority: odd, and at least 3. */
            readonly quorum_size: number;
            readonly [unchecked: string]: unknown;
        };
    };
    /** The failure detection settings. */
    readonly membership: {
        /** Must be less than `reconciliation.millis`. */
        readonly failure_detector_timeout_ms: number;
        readonly [unchecked: string]: unknown;
    };
    /** How often the cluster reconciles. */
    readonly reconciliation: {
        /** The interval in milliseconds. Must be greater than 0. */
        readonly millis: number;
    };
    /** `content`, `attestation` and `placement` are kept but not validated. */
    readonly [unchecked: string]: unknown;
}
/** The default strategy of the Rust implementation: three voters that reconcile twice a second. */
export declare const prescribedHomelab: Strategy;
/**
 * @throws BackendError for the first check that fails, or TypeError for a value that is not a whole
 *   number.
 */
export declare function checkStrategy({ consensus, membership, reconciliation }: Strategy): void;
/** Rejects NaN and undefined, which would get through every range check. */
export declare function wholeNumber(field: string, value: number): number;
//# sourceMappingURL=strategy.d.ts.map