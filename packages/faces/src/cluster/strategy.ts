/** A cluster's declared consensus and timing settings, and their validation. */

import { faceError } from "../face-error.ts";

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
export const prescribedHomelab: Strategy = {
  name: "homelab-3node",
  consensus: {
    kind: {
      algorithm: "open-raft",
      quorum_size: 3,
      election_timeout_ms: 150,
      snapshot_interval_entries: 1_000,
    },
  },
  membership: { phi_threshold: 8, gossip_cadence_ms: 100, failure_detector_timeout_ms: 300 },
  content: { sync_cadence_ms: 200, gc_retention_ms: 60_000 },
  attestation: { seal_interval_ms: 1_000, require_operator_signature: false },
  placement: { kind: "zone-aware", min_zones: 1 },
  reconciliation: { millis: 500 },
};

/**
 * @throws BackendError for the first check that fails, or TypeError for a value that is not a whole
 *   number.
 */
export function checkStrategy({ consensus, membership, reconciliation }: Strategy): void {
  const cadence = wholeNumber("reconciliation.millis", reconciliation.millis);
  const detector = wholeNumber(
    "failure_detector_timeout_ms",
    membership.failure_detector_timeout_ms,
  );
  const voters = wholeNumber("quorum_size", consensus.kind.quorum_size);
  if (cadence === 0)
    throw faceError("zero_reconciliation_cadence", "reconciliation.millis must be more than 0");
  if (detector >= cadence) {
    const reason = `failure_detector_timeout_ms (${detector}) must be less than reconciliation.millis (${cadence})`;
    throw faceError("detector_outpaces_reconciliation", reason);
  }
  if (voters < 3)
    throw faceError(
      "quorum_too_small",
      `quorum_size is ${voters}: use at least 3, so that the cluster survives the loss of a node`,
    );
  if (voters % 2 === 0)
    throw faceError("even_quorum", `quorum_size is ${voters}: use ${voters - 1} or ${voters + 1}`);
}

/** Rejects NaN and undefined, which would get through every range check. */
export function wholeNumber(field: string, value: number): number {
  if (Number.isInteger(value) && value >= 0) return value;
  throw new TypeError(`${field} must be a whole number`);
}
