/** Keeps the process small while it serves etcd's protocol. */

import { setFlagsFromString } from "node:v8";

/**
 * Under a stream of writes V8 grows its young generation to more than 100 MB, because each new
 * value survives. That saves no work: such values are copied out of it in any case. Its maximum
 * cannot be set after the start, but its growth can. Helper threads only add CPU time to so small a
 * collection.
 */
export function limitYoungGeneration(): void {
  setFlagsFromString("--semi-space-growth-factor=1");
  setFlagsFromString("--no-parallel-scavenge");
}
