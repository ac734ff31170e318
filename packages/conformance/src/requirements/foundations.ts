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

/** If one of its foundations fails too, a requirement's failure has that cause. */
export const foundations: Readonly<Record<string, readonly string[]>> = {
  "CORE-046": ["CORE-044"],
  "CORE-053": ["CORE-045"],
  "CORE-054": ["CORE-044"],
  "CORE-078": ["CORE-070", "CORE-072"],
  "SNAP-015": ["CORE-060", "CORE-040"],
  "CONC-001": singleCalls,
  "CONC-002": singleCalls,
  "CONC-004": preconditions,
  "CONC-013": preconditions,
  "CONC-017": preconditions,
};

/** Checks that only look for a resource that is lost, replaced or back again, after their steps. */
const ofContents = [
  "CORE-030",
  "CORE-031",
  "CORE-032",
  "CORE-033",
  "CORE-071",
  "CORE-081",
  "CORE-100",
  "CORE-101",
  "CORE-106",
  "CORE-117",
  "CORE-118",
  "CORE-119",
  "SNAP-005",
  "SNAP-014",
  "EXT-001",
];

/**
 * For a general rule, the requirements that restate it for one situation. If the rule passes its
 * own check, these name a violation better than a check that met it by chance.
 */
export const specialCases: Readonly<Record<string, readonly string[]>> = {
  "CORE-040": ["CORE-041", "CORE-083", "EXT-009"],
  "CORE-043": ["CORE-104", "SNAP-011", "DUR-006", "EXT-002"],
  "CORE-044": ["CORE-046", "CORE-104", "SNAP-011", "DUR-006", "EXT-008"],
  "CORE-051": ofContents,
  "CORE-070": ofContents,
  "CORE-080": ofContents,
  "CORE-102": ["WATCH-030", "SNAP-013", "DUR-004", "DUR-005"],
};
