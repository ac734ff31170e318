/** Keeps the process small while it serves etcd's protocol. */

import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";

/** V8 doubles the size, so it ends at 4 MiB. At 1 MiB, many writers cost a fifth more CPU time. */
const growBelowBytes = 3 * 2 ** 20;

/**
 * Under a stream of writes V8 grows its young generation to more than 100 MB, because each new
 * value survives. Its maximum cannot be set after the start, but its growth can. V8 also shrinks it
 * to 1 MiB whenever the process is idle, so it has to grow again. An operator can still set its
 * size with Node's flags. Helper threads only add CPU time to so small a collection.
 */
export function limitYoungGeneration(): void {
  let factor = 1;
  setFlagsFromString(`--semi-space-growth-factor=${factor}`);
  setFlagsFromString("--no-parallel-scavenge");
  new PerformanceObserver(() => {
    const wanted = youngGenerationBytes() < growBelowBytes ? 2 : 1;
    if (wanted === factor) return;
    factor = wanted;
    setFlagsFromString(`--semi-space-growth-factor=${factor}`);
  }).observe({ type: "gc" });
}

/** How much the program can allocate between two collections. */
export function youngGenerationBytes(): number {
  const space = getHeapSpaceStatistics().find((each) => each.space_name === "new_space");
  return space === undefined ? Infinity : space.space_used_size + space.space_available_size;
}
