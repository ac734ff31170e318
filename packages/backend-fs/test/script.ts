/**
 * The workload that the child runs under injected system call failures, and the paths of its files.
 */

/** An apply. Without `text` it is a delete, and without `name` it is the restore. */
export interface ScriptStep {
  readonly name?: string;
  readonly text?: string;
}

/**
 * Groups run in order, and the steps of a group run concurrently. The restore leaves only `a`, with
 * the text `restored`.
 */
export const scriptSteps: readonly (readonly ScriptStep[])[] = [
  [{ name: "a", text: "1" }],
  [{ name: "a", text: "2" }],
  [
    { name: "b", text: "1" },
    { name: "c", text: "1" },
    { name: "d", text: "1" },
  ],
  [{ name: "b" }],
  [{}],
  [{ name: "e", text: "1" }],
];

export function logFile(root: string): string {
  return `${root}.log`;
}

export function snapshotFile(root: string): string {
  return `${root}.snapshot`;
}
