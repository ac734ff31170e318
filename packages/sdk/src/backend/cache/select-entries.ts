/** Picks the entries that a list with a selector or a limit asks for. */

import type { Steps } from "../../codec/steps.ts";
import type { ListOptions } from "../../contract/index.ts";
import { compareReferences } from "../../reference/index.ts";
import { refuseAborted } from "../async/unless-aborted.ts";
import type { Entry } from "./entry.ts";

/** The first `limit` entries behind `after` that match, and whether another one does. */
export function* selectEntries(
  entries: readonly Entry[],
  matches: (entry: Entry) => boolean,
  { limit = Infinity, after, signal }: ListOptions,
): Steps<{ readonly selected: readonly Entry[]; readonly more: boolean }> {
  const selected: Entry[] = [];
  for (let index = firstBehind(entries, after); index < entries.length; index++) {
    const entry = entries[index] as Entry;
    if (matches(entry)) {
      if (selected.length === limit) return { selected, more: true };
      selected.push(entry);
    }
    yield;
    refuseAborted(signal);
  }
  return { selected, more: false };
}

function firstBehind(entries: readonly Entry[], after: ListOptions["after"]): number {
  if (after === undefined) return 0;
  let low = 0;
  for (let high = entries.length; low < high;) {
    const middle = (low + high) >> 1;
    if (compareReferences((entries[middle] as Entry).ref, after) <= 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
