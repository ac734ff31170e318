/** Requirements that combine simpler ones, so that their assertions cannot say which was broken. */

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
