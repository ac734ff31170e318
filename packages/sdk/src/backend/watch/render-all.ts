/** Renders the items of a list without blocking the event loop. */

import {
  BackendError,
  type ReadOptions,
  type Resource,
  type ResourceFormat,
} from "../../contract/index.ts";
import type { Entry } from "../cache/entry.ts";
import { sharesBytes } from "../cache/shared-bytes.ts";
import type { Renderer } from "./render.ts";
import type { TimeSlices } from "../async/time-slices.ts";

/**
 * The number of items to render between clock checks. A translation takes up to 1 ms, but a plain
 * copy costs little more than reading the clock.
 */
const renderedAtOnce = 8;

/**
 * Renders entries in a format, falling back to the stored format. Entries are immutable, so the
 * list shows one instant however long this takes.
 *
 * @throws BackendError `aborted` if the signal is aborted.
 */
export async function renderAll(
  entries: readonly Entry[],
  format: ResourceFormat,
  renderer: Renderer,
  options: ReadOptions & { readonly slices: TimeSlices },
): Promise<Resource[]> {
  const { signal, slices } = options;
  const isShared = format === "native" && sharesBytes in options;
  const items: Resource[] = [];
  for (const entry of entries) {
    items.push(isShared ? renderer.shared(entry) : renderer.leniently(entry, format));
    if (items.length % renderedAtOnce !== 0 || !slices.isOver) continue;
    await slices.pause();
    if (signal?.aborted === true) {
      throw new BackendError("aborted", "the caller's signal was aborted", {
        cause: signal.reason,
      });
    }
  }
  return items;
}
