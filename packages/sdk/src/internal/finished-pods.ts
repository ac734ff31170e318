/** How the Kubernetes API tells a store that runs Pods that a new Pod has already finished. */

/**
 * The `status.reason` of such a Pod's stored manifest, next to its `phase`. It holds while
 * `status.observedGeneration` is the manifest's generation. Any other status is ignored.
 */
export const finishedBeforeExport = "FinishedBeforeExport";
