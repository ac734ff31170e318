/** The error codes that faces, clusters and federations add to the SDK's. */

import { BackendError, type BackendErrorDetails } from "@engenho/sdk";

/** The `code` of a `BackendError` from this package. Codes are stable within a major version. */
type FaceErrorCode =
  | "missing_part"
  | "zero_reconciliation_cadence"
  | "detector_outpaces_reconciliation"
  | "quorum_too_small"
  | "even_quorum"
  | "topology_too_small_for_quorum"
  | "face_backend_mismatch"
  | "already_started"
  | "not_started"
  | "empty_federation"
  | "bad_member_index"
  | "no_route";

export function faceError(
  code: FaceErrorCode,
  reason: string,
  details?: BackendErrorDetails,
): BackendError {
  return new BackendError(code, reason, details);
}
