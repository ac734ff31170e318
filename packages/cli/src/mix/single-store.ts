/** Handles a store that is opened without routes, and may be or become a part of a mix. */

import { isDeepStrictEqual } from "node:util";
import { withoutRecord } from "@engenho/faces/internal";
import { decodeSnapshot, encodeSnapshot, type StoreBackend, wrapBackend } from "@engenho/sdk";
import type { OpenPurpose } from "./purpose.ts";
import { Fence, type Standing } from "./fence.ts";
import { FencedPart } from "./fenced-part.ts";
import type { Part } from "./part.ts";
import { asSnapshotOfPart, recordOfPart, restoreWithRecord } from "./part-snapshot.ts";
import { layoutsOf, membershipsOf } from "./record.ts";
import { refuse } from "./refusals.ts";
import { hasKey, isOfPart, type Layout } from "./rules/layout.ts";

/**
 * Hides the record, if the store has one. After a failure, the store is closed.
 *
 * @param isFromFile Whether a cluster file names the store. Its record has then been read.
 */
export async function asSingleStore(
  part: Part,
  purpose: OpenPurpose,
  isFromFile = false,
): Promise<StoreBackend> {
  const backend = part.slot.part;
  try {
    if (!isFromFile && !part.isEmpty) await part.read();
    if (purpose.isServing) checkServedPart(part, purpose);
    const hasRecord = part.slot.body !== undefined || purpose.restore?.record !== undefined;
    const store = hasRecord ? viewOf(part, purpose) : backend;
    // These callers take the store for a whole one, and must stop if it is split.
    const isWhole = isFromFile || purpose.isServing === true;
    if (!isWhole || !part.isShared || !part.needsFence) return store;
    const opened = layoutsOf(part.record);
    const fence = new Fence({ parts: () => [part], standing: () => standingOf(part, opened) });
    return fence.around(new FencedPart(fence, part, store).store);
  } catch (error) {
    await Promise.allSettled([backend.close()]);
    throw error;
  }
}

function viewOf(part: Part, { restore }: OpenPurpose): StoreBackend {
  const view = part.slot.view();
  return wrapBackend(view, {
    snapshot: (options) => view.snapshot(options).then(asSnapshotOfPart),
    async restore(snapshot, options) {
      const entries = decodeSnapshot(snapshot);
      const resources = encodeSnapshot(withoutRecord(entries));
      await restoreWithRecord(part, restore?.record ?? recordOfPart(entries), () =>
        view.restore(resources, options),
      );
    },
  });
}

function standingOf(part: Part, opened: readonly Layout[]): Standing {
  const layouts = layoutsOf(part.record);
  const routesOf = (some: readonly Layout[]): unknown => some.map(({ routes }) => routes);
  if (!isDeepStrictEqual(routesOf(layouts), routesOf(opened))) {
    const reason =
      layouts.length === 0
        ? `the part ${part.address} has been emptied or replaced: run engenho doctor on the cluster file`
        : `another command has changed the routes of ${part.address}: start again with its cluster file`;
    return { state: "ended", reason };
  }
  const isRestoring = layouts.some(
    ({ unfinished, stamp }) => unfinished === "restore" && !opened.some((it) => it.stamp === stamp),
  );
  const reason = "a restore has not finished: wait for it, or repeat it if it was interrupted";
  return isRestoring ? { state: "paused", reason } : { state: "open" };
}

/**
 * A garbage collector would delete the objects whose owners are in the other parts. At another
 * address than the recorded one, the store may be a copy, which can be served.
 */
function checkServedPart({ record, key, address }: Part, { report }: OpenPurpose): void {
  for (const { part, layout } of membershipsOf(record).filter(isOfPart)) {
    const parts = layout?.parts ?? [];
    const others = parts.filter(({ id }) => id !== part).map((one) => one.address);
    if (others.length === 0) continue;
    const mix = `one part of a mix with ${others.join(", ")}`;
    if (parts.some(({ keys }) => hasKey(keys, key)))
      refuse(`${address} is ${mix}: serve the cluster file, or a copy of this part`);
    report?.(
      `warning: ${address} is ${mix}, whose objects will look deleted: unless it is a copy, serve the cluster file`,
    );
  }
}
