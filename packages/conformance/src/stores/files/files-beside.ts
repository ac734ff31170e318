/** Removes what a backend has written beside a scratch store, as `ROOT.json` for the name `.`. */

import { basename, dirname } from "node:path";
import { placeOf } from "../../subject/store-place.ts";
import type { Subject } from "../../subject/subject.ts";
import { writeImage } from "./image.ts";

/** Only files with the store's random name and a dot count. No other store has such a name. */
export function removeFilesBeside(subject: Subject, directory: string): void {
  const place = placeOf(subject, { directory, seed: 0, step: () => {} });
  const beside =
    place.mark === "" ? { directory: dirname(directory), mark: basename(directory) } : place;
  try {
    writeImage({ ...beside, mark: `${beside.mark}.` }, new Map());
  } catch {
    // A directory that can be written may still forbid listing.
  }
}
