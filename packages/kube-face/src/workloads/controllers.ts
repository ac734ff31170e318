/**
 * Knows whether kube-controller-manager is connected. Without it, a Deployment or a Job starts no
 * Pods.
 */

import type { Writable } from "node:stream";

/**
 * The kinds whose Pods kube-controller-manager creates on a host without Nodes, as the store's
 * references spell them.
 */
export const workloadKinds: readonly string[] = [
  "CronJob",
  "Deployment",
  "Job",
  "ReplicaSet",
  "ReplicationController",
  "StatefulSet",
];

export class Controllers {
  readonly #onMissing: ((kind: string) => void) | undefined;
  #watches = 0;
  #isReported = false;

  constructor(onMissing: ((kind: string) => void) | undefined) {
    this.#onMissing = onMissing;
  }

  get isConnected(): boolean {
    return this.#watches > 0;
  }

  /** Counts a watch until its stream closes, if it is from kube-controller-manager. */
  noteWatch(userAgent: string | undefined, output: Writable): void {
    // The user agent starts with the name of the program's file, which may have been renamed, and
    // ends with the component.
    const isController = /^kube-controller-manager|\/shared-informers$/.test(userAgent ?? "");
    if (!isController || output.destroyed) return;
    this.#watches++;
    this.#isReported = false;
    output.once("close", () => this.#watches--);
  }

  /** Calls the listener, at most once between two connections. */
  reportMissing(kind: string): void {
    if (this.#isReported) return;
    this.#isReported = true;
    this.#onMissing?.(kind);
  }
}
