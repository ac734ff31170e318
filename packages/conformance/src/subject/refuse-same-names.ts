/** Refuses subjects with the same name, which a report could not tell apart. */

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { CannotRunError } from "./cannot-run-error.ts";
import { addressLabel } from "./package-of.ts";
import type { Subject } from "./subject.ts";
import { moduleOf } from "./subject-source.ts";

/** Throws a CannotRunError that gives the duplicate name and, if known, the files. */
export function refuseSameNames(subjects: readonly Subject[]): void {
  for (const [name, alike] of Map.groupBy(subjects, (subject) => subject.name)) {
    if (alike.length < 2) continue;
    const files = alike.flatMap((subject) => moduleOf(subject) ?? []).map(pathOf);
    const where = files.length === 0 ? "" : ` (${files.join(" and ")})`;
    const remedy = alike.every((subject) => addressLabel in subject)
      ? "give only one of these addresses"
      : "give one of them another name";
    throw new CannotRunError(
      `two subjects have the same name, ${JSON.stringify(name)}${where}: ${remedy}`,
    );
  }
}

/** Returns the path relative to the working directory. */
function pathOf(url: string): string {
  return url.startsWith("file:") ? relative(process.cwd(), fileURLToPath(url)) : url;
}
