/** The journaled directory that every benchmark is shown beside. */

import { accessSync, constants } from "node:fs";
import { tmpdir } from "node:os";
import { relative } from "node:path";
import { addressSubject } from "../../subject/address-subject.ts";
import { type PlacedSubject, scratchDirectory } from "../../subject/store-place.ts";
import type { Subject } from "../../subject/subject.ts";
import { rememberSource } from "../../subject/subject-source.ts";

/**
 * It lies beside the first subject that has files, so that both use the same disk.
 *
 * @throws CannotRunError if the directory backend is not installed.
 */
export async function loadBaseline(subjects: readonly PlacedSubject[]): Promise<Subject> {
  const places = subjects.flatMap((subject) => subject[scratchDirectory] ?? []);
  const directory = [...places, process.cwd()].find(isWritable) ?? tmpdir();
  const path = (relative(process.cwd(), directory) || ".").replaceAll(/[%?]/g, encodeURIComponent);
  const source = { address: `dir:${path}?journal=true`, backends: [] };
  const subject = { ...(await addressSubject(source)), name: "journaled directory" };
  rememberSource(subject, source);
  return subject;
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
