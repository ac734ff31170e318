/** Keeps the process small while it serves etcd's protocol. */

import { setFlagsFromString } from "node:v8";

/**
 * Under a stream of writes V8 grows its young generation to more than 100 MB, because each new
 * value survives. A larger one saves some CPU time under many writers, so an operator can still
 * set its size with Node's flags. Its maximum cannot be set after the start, but its growth can.
 * Helper threads only add CPU time to so small a collection.
 */
export function limitYoungGeneration(): void {
  setFlagsFromString("--semi-space-growth-factor=1");
  setFlagsFromString("--no-parallel-scavenge");
}
