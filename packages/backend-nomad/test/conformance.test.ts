/**
 * The suite, over an emulation of Nomad's API: whole under the likely readings of its documentation, and its random lives, which go
 * through all profiles, under others. With SOAK=true these are all others, else a pairwise sample.
 */

import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { everyReading, type NomadReadings, pairwiseReadings } from "@engenho/testbed";
import subject, { emulated } from "../conformance.ts";

const isSoak = process.env["SOAK"] === "true";
const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000 };

conformance(subject, isSoak ? settings : { ...settings, full: false, thoroughSeconds: 0.5 });

/** Two narrow ones for profiles without a life: that of snapshots is about sizes, which no reading touches. */
const narrow: ReadonlySet<string> = new Set(["CORE-043", "SNAP-005"]);
const lives = requirements.filter(({ id, isBroad }) =>
  isBroad ? id !== "SNAP-024" : narrow.has(id),
);

for (const readings of (isSoak ? everyReading : pairwiseReadings()).slice(1))
  conformance(await emulated(nameOf(readings), readings), {
    ...settings,
    full: false,
    thoroughSeconds: 0.1,
    requirements: lives,
  });

function nameOf(readings: NomadReadings): string {
  const switches = Object.entries(readings).map(([name, to]) => `${name}=${to}`);
  return `nomad, emulated with ${switches.join(" ")}`;
}
