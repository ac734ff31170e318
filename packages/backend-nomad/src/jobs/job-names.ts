/**
 * The job IDs that a store accepts. Nomad registers others too, but its API cannot read them
 * afterwards.
 */

/**
 * Nomad decodes `%2F` before it routes a request, so an ID with one of these endings selects an
 * endpoint of another job.
 */
const endpoints = [
  "allocations",
  "deployment",
  "deployments",
  "dispatch",
  "evaluate",
  "evaluations",
  "periodic/force",
  "plan",
  "revert",
  "scale",
  "services",
  "stable",
  "submission",
  "summary",
  "versions",
];

const endsWithEndpoint = `.*/(?:${endpoints.join("|")})$`;
/** Nomad redirects a path with an empty segment, `.` or `..` to its normalized form. */
const hasDotOrEmptySegment = String.raw`(?:.*/)?\.{0,2}(?:/|$)`;
/** Nomad gives these IDs to the children of periodic and parameterized jobs. */
const isChildId = ".*/(?:periodic|dispatch)-";

/** The `names` pattern of the kind `Job`. */
export const jobNames: string = String.raw`(?!${hasDotOrEmptySegment})(?!${endsWithEndpoint})(?!${isChildId})[^\s\0]+`;

const unaddressable = new RegExp(`^(?:${hasDotOrEmptySegment}|${endsWithEndpoint})`);

/** Whether the API can read a job with this ID, and its source. */
export function isAddressable(id: string): boolean {
  return !unaddressable.test(id);
}
