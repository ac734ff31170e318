/** Timestamps in Kubernetes' format. */

/** RFC 3339 in UTC, to the second. */
export function timestamp(epochMs: number = Date.now()): string {
  return `${new Date(epochMs).toISOString().slice(0, 19)}Z`;
}
