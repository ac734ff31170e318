/** How requirements relate, where their assertions alone cannot say which one a bug breaks. */

const preconditions = ["CORE-044", "CORE-045", "CORE-082"];

/** What one client's calls return. Concurrent histories are judged by the same rules. */
const singleCalls = [
  ...preconditions,
  "CORE-060",
  "CORE-040",
  "CORE-041",
  "CORE-043",
  "CORE-051",
  "CORE-080",
];

interface Layer {
  /** The most basic comes first. */
  readonly basic: readonly string[];
  /** The requirements whose checks rely on those. */
  readonly relying: readonly string[];
}

const layers: readonly Layer[] = [
  // Single calls.
  { basic: ["CORE-044"], relying: ["CORE-046", "CORE-054"] },
  { basic: ["CORE-045"], relying: ["CORE-053"] },
  { basic: ["CORE-070", "CORE-072"], relying: ["CORE-078"] },
  { basic: ["CORE-060", "CORE-040"], relying: ["SNAP-015"] },
  { basic: ["CORE-080"], relying: ["CORE-083", "EXT-009"] },
  { basic: ["CORE-065"], relying: ["CORE-041"] },
  { basic: ["CORE-042"], relying: ["CORE-066", "CORE-067"] },
  { basic: ["CORE-047", "CORE-048"], relying: ["WATCH-027", "SNAP-012"] },
  { basic: singleCalls, relying: ["CONC-001", "CONC-002"] },
  { basic: preconditions, relying: ["CONC-004", "CONC-013", "CONC-017", "EXT-008"] },
  // Calls that overlap.
  { basic: ["CORE-056"], relying: ["CONC-005"] },
  { basic: ["CORE-052"], relying: ["CORE-006"] },
  { basic: ["CONC-007"], relying: ["SNAP-018"] },
  // A store that is opened again.
  {
    basic: ["CORE-100"],
    relying: [
      "CORE-006",
      "CORE-009",
      "CORE-025",
      "CORE-101",
      "CORE-104",
      "CORE-106",
      "CORE-112",
      "CORE-116",
      "CORE-118",
      "SNAP-014",
      "WATCH-031",
    ],
  },
  { basic: ["CORE-113", "SNAP-014"], relying: ["CORE-025"] },
  { basic: ["CORE-118"], relying: ["CORE-101", "CONC-012", "SNAP-024", "DUR-024"] },
  {
    basic: ["DUR-008", "DUR-011"],
    relying: ["CORE-103", "DUR-003", "DUR-005", "DUR-006", "DUR-007"],
  },
  { basic: ["CORE-105"], relying: ["DUR-011"] },
  { basic: ["DUR-013"], relying: ["DUR-016"] },
  // Each of these checks ends with a repair.
  {
    basic: ["DUR-017"],
    relying: ["DUR-012", "DUR-013", "DUR-014", "DUR-015", "DUR-016", "DUR-018"],
  },
  // Several handles.
  { basic: ["CORE-018"], relying: ["CORE-025", "CORE-113", "CORE-118", "EXT-008", "CONC-013"] },
  { basic: ["EXT-001", "EXT-004"], relying: ["CORE-020", "EXT-002", "EXT-003", "EXT-011"] },
  { basic: ["EXT-008", "CONC-013", "CONC-017"], relying: ["CONC-001", "CONC-002"] },
  { basic: ["EXT-008", "CONC-013"], relying: ["CONC-017", "EXT-013"] },
  { basic: ["EXT-008"], relying: ["CONC-013"] },
  // Broken connections.
  { basic: ["DUR-025"], relying: ["EXT-015", "EXT-017"] },
  { basic: ["EXT-014"], relying: ["EXT-015", "EXT-016", "CONC-014"] },
  { basic: ["EXT-020"], relying: ["EXT-014"] },
  { basic: ["EXT-015"], relying: ["EXT-017"] },
  { basic: ["CONC-014", "EXT-020"], relying: ["CONC-015", "CORE-121", "CORE-122"] },
];

/** If one of its foundations fails too, a requirement's failure has that cause. */
export function foundationsOf(id: string): readonly string[] {
  return layers.flatMap(({ basic, relying }) => (relying.includes(id) ? basic : []));
}

/** Checks that only look for a resource that is lost, replaced or back again, after their steps. */
const ofContents = [
  "CORE-002",
  "CORE-075",
  "CORE-071",
  "CORE-081",
  "CORE-030",
  "CORE-031",
  "CORE-032",
  "CORE-033",
  "EXT-001",
  "CORE-018",
  "CORE-100",
  "CORE-118",
  "CORE-101",
  "CORE-106",
  "CORE-117",
  "CORE-119",
  "SNAP-005",
  "SNAP-014",
];

/** Checks that only look for an event that is lost or repeated, after their steps. */
const ofEvents = [
  "WATCH-010",
  "WATCH-014",
  "WATCH-016",
  "WATCH-015",
  "CONC-010",
  "EXT-004",
  "EXT-005",
  "EXT-007",
];

/**
 * For a general rule, the requirements that restate it for one situation, the simplest first. If
 * the rule passes its own check, these name a violation better than a check that met it by chance.
 */
const specialCases: Readonly<Record<string, readonly string[]>> = {
  "CORE-040": ["CORE-041", "CORE-083", "EXT-009"],
  "CORE-043": ["CORE-104", "SNAP-011", "DUR-006", "EXT-002"],
  "CORE-044": ["CORE-046", "CORE-104", "SNAP-011", "DUR-006", "EXT-008"],
  "CORE-051": ofContents,
  "CORE-070": ofContents,
  "CORE-076": ofContents,
  "CORE-080": ofContents,
  "CORE-102": ["WATCH-030", "SNAP-013", "DUR-004", "DUR-005"],
  "WATCH-009": ["EXT-006"],
  "WATCH-011": ofEvents,
  "WATCH-021": ["WATCH-002"],
  "WATCH-034": ofEvents,
};

/** Checks of unusual sizes, kinds and names, which a system may refuse with any error. */
const ofLimits = ["CORE-013", "CORE-014", "CORE-030", "CORE-031", "CORE-032", "CORE-117"];

interface Failure {
  readonly violates?: string;
  readonly origin?: string;
}

/** The special cases of the rule that a failure violates, or else those of a rejected apply. */
export function specialCasesOf({ violates, origin = "" }: Failure): readonly string[] {
  if (violates !== undefined) return specialCases[violates] ?? [];
  return /^\w+ of apply\b/.test(origin) ? ofLimits : [];
}
