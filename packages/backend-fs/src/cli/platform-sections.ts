/** Formats probe results for the terminal. */

import { admissionOf, obstacles, type PromisedDurability } from "../evidence/admission.ts";
import type { PlatformEvidence, StorePathEvidence } from "../evidence/platform-evidence.ts";
import type { Fact, Mark, Section } from "./layout-lines.ts";

/**
 * The status of each probe value that is a warning or a failure; all other values pass. A key of
 * the form `<fact> <value>` takes precedence over the bare value.
 */
const marks: Readonly<Record<string, Mark>> = {
  memory: "note",
  network: "note",
  unknown: "note",
  refused: "note",
  wrong: "note",
  "follows-links": "bad",
  coarse: "bad",
  // Only a warning: the layout escapes the names that the disk would merge.
  folded: "note",
};

const labels: readonly (readonly [fact: keyof StorePathEvidence, label: string])[] = [
  ["filesystem", "filesystem"],
  ["storage", "kept on"],
  ["fileSync", "fsync of a file"],
  ["directorySync", "fsync of a directory"],
  ["renameOver", "rename over a file"],
  ["noFollow", "O_NOFOLLOW"],
  ["hardLinks", "hard links"],
  ["positionalReads", "positional reads"],
  ["fileTimes", "timestamp precision"],
  ["nameBytes", "max name bytes"],
  ["letterCase", "letter case"],
  ["unicode", "Unicode forms"],
];

const durabilities: readonly PromisedDurability[] = ["power-loss", "process"];

/** Builds the host, directory and durability sections of the output. */
export function platformSections(evidence: PlatformEvidence): readonly Section[] {
  const { host, storePath } = evidence;
  return [
    {
      title: "host",
      facts: [
        { label: "platform", value: host.platform, mark: "fact" },
        { label: "monotonic clock", value: host.monotonicClock, mark: "fact" },
      ],
    },
    {
      title: "directory",
      facts: labels.map(([fact, label]) => {
        const value = String(storePath[fact]);
        const mark = marks[`${fact} ${value}`] ?? marks[value] ?? "good";
        return { label, value, mark: fact === "filesystem" ? "fact" : mark };
      }),
    },
    {
      title: "durability",
      facts: durabilities.map((durability) => verdictOn(storePath, durability)),
    },
  ];
}

function verdictOn(path: StorePathEvidence, durability: PromisedDurability): Fact {
  const found = obstacles(path, durability);
  if (found.length > 0)
    return { label: durability, value: `no: it ${found.join(", and ")}`, mark: "bad" };
  const { persistence } = admissionOf(path, durability);
  if (persistence !== "unverified") return { label: durability, value: "yes", mark: "good" };
  return {
    label: durability,
    value: "yes, if the underlying storage honours fsync",
    mark: "note",
  };
}
