/**
 * The suite, over an emulation of Nomad's API: whole under the likely readings of its documentation, and a part of each
 * profile under a pairwise sample of the others. SOAK=true takes all others, and adds the random lives.
 */

import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { everyReading, type NomadReadings, pairwiseReadings } from "@engenho/testbed";
import subject, { emulated } from "../conformance.ts";

const isSoak = process.env["SOAK"] === "true";
const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000 };

conformance(subject, isSoak ? settings : { ...settings, full: false, thoroughSeconds: 0.5 });

/** One or two of each profile. */
const narrow = /^(CORE-043|CORE-082|WATCH-001|SNAP-005|CONC-002|DUR-019|EXT-002|EXT-004)$/;
// The life of snapshots is about sizes, which no reading touches.
const some = requirements.filter(({ id, isBroad }) =>
  isBroad ? isSoak && id !== "SNAP-024" : narrow.test(id),
);

for (const readings of (isSoak ? everyReading : pairwiseReadings()).slice(1))
  conformance(await emulated(nameOf(readings), readings), {
    ...settings,
    full: false,
    thoroughSeconds: 0.1,
    requirements: some,
  });

function nameOf(readings: NomadReadings): string {
  const switches = Object.entries(readings).map(([name, to]) => `${name}=${to}`);
  return `nomad, emulated with ${switches.join(" ")}`;
}
