/** Times one run of a benchmark. */

/**
 * Returns the seconds that it took. It first collects the young garbage of earlier work. A full
 * collection would also discard optimised code, which makes YAML parsing three times slower.
 */
export async function timeRun(run: () => unknown): Promise<number> {
  globalThis.gc?.({ type: "minor" });
  const start = performance.now();
  await run();
  return (performance.now() - start) / 1000;
}
