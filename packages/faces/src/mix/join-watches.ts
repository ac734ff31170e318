/** Opens a watch on each of several stores and joins them, for a mix or a federation. */

import type { StoreBackend, Watch, WatchOptions } from "@engenho/sdk";
import { awaitsOtherPrograms, inBackground, KeepAlive, passHints } from "@engenho/sdk/internal";
import { type Cursors, type CursorScope, joinCursors, splitCursor } from "./cursors.ts";
import { JoinedWatch, type WatchedParts } from "./joined-watch.ts";

/** The same default as in the SDK. */
const defaultBufferLimit = 1_024;

interface Owner extends Pick<WatchedParts, "isPlaced" | "restored" | "ended" | "reported"> {
  readonly scope: CursorScope;
  readonly canResume: boolean;
  watch(part: StoreBackend, options: WatchOptions): Promise<Watch>;
  opened?(watch: Watch): void;
  closed?(watch: Watch): void;
}

export async function joinWatches(
  parts: readonly StoreBackend[],
  options: WatchOptions,
  owner: Owner,
): Promise<Watch> {
  const { signal, since, bufferLimit = defaultBufferLimit, skipDamaged } = options;
  const known =
    since !== undefined && owner.canResume ? splitCursor(owner.scope, since, parts) : undefined;
  const open = (cursors?: Cursors): Promise<ReadonlyMap<StoreBackend, Watch>> =>
    openAll(parts, (part) => {
      const from = cursors?.get(part);
      const limits = passHints(options, {
        bufferLimit,
        ...(signal && { signal }),
        ...(skipDamaged && { skipDamaged }),
      });
      // A quiet part is still being read after the reader has stopped.
      return owner.watch(part, inBackground(from ? { ...limits, since: from } : limits));
    });
  const abort = (): void => void watch.close();
  const keepsAlive = parts.some(({ capabilities }) => awaitsOtherPrograms(capabilities, options));
  const watched: WatchedParts = {
    ...owner,
    bufferLimit,
    keepAlive: keepsAlive ? new KeepAlive() : undefined,
    open,
    joined: (cursors) => joinCursors(owner.scope, cursors),
    ended: (part) => (signal?.aborted === true ? undefined : owner.ended(part)),
    closed: (closed) => {
      owner.closed?.(closed);
      signal?.removeEventListener("abort", abort);
    },
  };
  const isExpired = since !== undefined && known === undefined;
  const reset = isExpired ? "the changes since that cursor are no longer available" : undefined;
  const watch = new JoinedWatch(watched, await open(known), known, reset);
  owner.opened?.(watch);
  signal?.addEventListener("abort", abort);
  if (signal?.aborted === true) abort();
  return watch;
}

/** If one watch fails to open, the others are closed again. */
async function openAll(
  parts: readonly StoreBackend[],
  open: (part: StoreBackend) => Promise<Watch>,
): Promise<ReadonlyMap<StoreBackend, Watch>> {
  const watches = new Map<StoreBackend, Watch>();
  const opening = parts.map(async (part) => void watches.set(part, await open(part)));
  const failed = (await Promise.allSettled(opening)).find((one) => one.status === "rejected");
  if (failed === undefined) return watches;
  for (const watch of watches.values()) await watch.close();
  throw failed.reason;
}
