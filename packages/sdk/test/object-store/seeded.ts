/** Makes a simulated run repeatable. */

import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { vi } from "vitest";
import { Random } from "../hostile/random.ts";

export const firstSeed: number = Number(process.env["SEED"] ?? 1);

/** Makes ids and the pauses between attempts follow a seed, until the result is called. */
export function seedRandomness(seed: number): () => void {
  const random = new Random(~seed);
  const spies = [
    vi.spyOn(Math, "random").mockImplementation(() => random.below(1_000) / 1_000),
    vi.spyOn(crypto, "randomBytes").mockImplementation((size) => Buffer.from(random.bytes(size))),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  };
}
