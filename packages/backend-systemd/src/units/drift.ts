/** Compares a unit with what is on the machine. */

import { join } from "node:path";
import type { SupervisorParts } from "../supervisor.ts";
import type { PendingMarks } from "./pending-marks.ts";
import type { RenderedUnit } from "./render-unit.ts";
import { targetName, type UnitLinks } from "./unit-links.ts";

/** How the machine can differ from the store, and what the user is told. */
export const driftMessages = {
  masked: "it is masked: unmask it, and apply it again",
  replaced:
    "its file was replaced by one that is not this store's: remove that, or apply it with adopt",
  missing: "its file is missing: apply it again",
  edited:
    "its file was edited outside the store: apply it to undo the edit, or put the edit in its manifest",
  disabled: "it was disabled outside the store: apply it to enable it, or delete it",
  interrupted: "its last apply was interrupted: apply it again",
  deleted: "its delete was interrupted: the next command that writes removes it",
} as const;

export type Drift = keyof typeof driftMessages;

export interface DriftSources extends Pick<SupervisorParts, "files" | "host"> {
  readonly links: UnitLinks;
  readonly marks: PendingMarks;
}

/** Drop-ins are the supported way to adjust a unit, so they are not drift. */
export function findDrift(
  unit: RenderedUnit,
  { files, host, links, marks }: DriftSources,
): Drift | undefined {
  const effective = files.locate(unit.name);
  if (effective !== undefined && targetName(effective) === "null") return "masked";
  // For an instance, a file with its name hides the template.
  const isInPlace = effective === join(host.unitDirectory, unit.name);
  if (isInPlace && files.read(unit.name) === undefined) return "replaced";
  const written = files.read(unit.path);
  if (written === undefined)
    return files.locate(unit.path) === join(host.unitDirectory, unit.path) ? "replaced" : "missing";
  if (marks.read(unit.name)?.step === "write") return "interrupted";
  // An intact file with another text is that of an earlier revision. A file without a checksum may
  // have been edited.
  if (written.text !== unit.text) return written.isIntact ? "interrupted" : "edited";
  return links.missing(unit).length > 0 ? "disabled" : undefined;
}
