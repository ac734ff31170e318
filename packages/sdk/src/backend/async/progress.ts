/** How a driver tells a slow link from a dead one, for a reply that it cannot ask for in pages. */

const listeners = new WeakMap<AbortSignal, () => void>();

/**
 * Restarts the SDK's time limit of the call that has received this signal, because its data is
 * still arriving. Another attempt would start from the first byte, and time out again.
 */
export function reportProgress(signal: AbortSignal | undefined): void {
  if (signal?.aborted === false) listeners.get(signal)?.();
}

/** Sets the one listener for `reportProgress`. */
export function onProgress(signal: AbortSignal, listener: () => void): void {
  listeners.set(signal, listener);
}
