/** Applies a list's label selector, limit and starting point. */

import type { Steps } from "../../codec/steps.ts";
import type { ListOptions } from "../../contract/index.ts";
import { compareReferences } from "../../reference/index.ts";
import { refuseAborted } from "../async/unless-aborted.ts";
import { bisect } from "./bisect.ts";
import type { Entry } from "./entry.ts";

/** Returns the first `limit` matching entries that follow `after`, and whether there are more. */
export function* selectEntries(
  entries: readonly Entry[],
  matches: (entry: Entry) => boolean,
  { limit = Infinity, after, signal }: ListOptions,
): Steps<{ readonly selected: readonly Entry[]; readonly more: boolean }> {
  const selected: Entry[] = [];
  for (let index = firstAfter(entries, after); index < entries.length; index++) {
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

/** The index of the first of the sorted entries that follows `after`. */
export function firstAfter(entries: readonly Entry[], after: ListOptions["after"]): number {
  return after === undefined ? 0 : bisect(entries, ({ ref }) => compareReferences(ref, after) <= 0);
}
