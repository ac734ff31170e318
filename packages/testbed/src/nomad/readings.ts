/** Where the documentation of Nomad allows several readings, the emulation has a switch. */

/** The settings of each switch. The first is the likely one, or that of newer servers. */
const switches = {
  /**
   * A job's `ui` block. `unversioned`: a change of it alone makes no new version. `dropped`: older servers refuse it in HCL, and
   * drop it from JSON like every unknown field.
   */
  ui: ["versioned", "unversioned", "dropped"],
  /** The event of a purged or collected job. There was none before 1.7 (hashicorp/nomad issue 19903). */
  purgeEvent: ["JobDeregistered", "JobBatchDeregistered", "none"],
  /** Whether an event stream from an index begins with the event of that index (issue 11296), or with the next. */
  repeatsIndex: [true, false],
  /** Whether `EnforceIndex` with the index 0 passes over a stopped job. The documentation says: "if the job is new". */
  createsOverStopped: [true, false],
  /** Whether evaluations and changes of status emit an event of the job, with its old `JobModifyIndex`. */
  emitsStatus: [false, true],
  /** Whether an event stream sends its headers and a heartbeat at once, or nothing before its first line. */
  answersAtOnce: [true, false],
} as const;

/** One setting of each switch. */
export type NomadReadings = {
  readonly [Name in keyof typeof switches]: (typeof switches)[Name][number];
};

/** Every combination; the first is the likely one. */
export const everyReading = Object.entries(switches).reduce<readonly object[]>(
  (all, [name, settings]) => all.flatMap((each) => settings.map((to) => ({ ...each, [name]: to }))),
  [{}],
) as readonly [NomadReadings, ...NomadReadings[]];

/** A few combinations, the likely one first, in which any two settings of different switches meet. */
export function pairwiseReadings(): readonly NomadReadings[] {
  const missing = new Set(everyReading.flatMap(pairsOf));
  const gain = (each: NomadReadings): number =>
    pairsOf(each).filter((pair) => missing.has(pair)).length;
  const sample: NomadReadings[] = [];
  while (missing.size > 0) {
    const best = everyReading.reduce((one, other) => (gain(other) > gain(one) ? other : one));
    for (const pair of pairsOf(best)) missing.delete(pair);
    sample.push(best);
  }
  return sample;
}

function pairsOf(readings: NomadReadings): readonly string[] {
  const settings = Object.entries(readings).map(String);
  return settings.flatMap((one, at) => settings.slice(at + 1).map((other) => `${one} ${other}`));
}
