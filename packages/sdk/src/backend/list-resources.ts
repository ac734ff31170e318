/** Answers a list from the cache. */

import type { ListOptions, ResourceList } from "../contract/index.ts";
import type { Entry } from "./cache/entry.ts";
import { selectEntries } from "./cache/select-entries.ts";
import { parseLabelSelector } from "./label-selector.ts";
import type { StoreState } from "./store-state.ts";
import { renderAll } from "./watch/render-all.ts";
import type { WatchScope } from "./watch/watch-stream.ts";

/**
 * Lists the resources as of this call, even if sorting, filtering and rendering take several turns.
 */
export async function listResources(
  state: StoreState,
  { kind, namespace, format }: Omit<WatchScope, "bufferLimit">,
  options: ListOptions,
): Promise<ResourceList> {
  const { labelSelector, limit, after, atPosition, signal } = options;
  const { broadcaster, renderer, slices } = state;
  // A watch cannot continue from an earlier state, so that list gets the cursor that causes a
  // reset.
  const cursor = atPosition === undefined ? broadcaster.cursor : broadcaster.replayCursor;
  const position = atPosition === undefined ? state.position : BigInt(atPosition);
  const cache =
    atPosition === undefined ? state.cache : await state.readAt(kind, BigInt(atPosition), signal);
  const selector = parseLabelSelector(labelSelector ?? "");
  const matches = (entry: Entry): boolean => selector((key) => renderer.labels(entry).get(key));
  const isPageOfKind = limit !== undefined && namespace === undefined && !labelSelector;
  // One more entry tells whether another page follows.
  const entries = await (isPageOfKind
    ? cache.page(kind, after, limit + 1, slices)
    : cache.list(kind, namespace, slices));
  const { selected, more } =
    (labelSelector ?? limit ?? after) === undefined
      ? { selected: entries, more: false }
      : await slices.run(selectEntries(entries, matches, options));
  return {
    items: await renderAll(selected, format, renderer, { ...options, slices }),
    cursor,
    ...(position === undefined ? {} : { position: String(position) }),
    ...(limit === undefined ? {} : { more }),
  };
}
