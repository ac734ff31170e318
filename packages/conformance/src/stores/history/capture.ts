/**
 * Reduces arguments and results to what a trace shows, so that the history does not keep large
 * bodies alive.
 */

import type { Resource, ResourceList, WatchEvent } from "@engenho/sdk";

/** A buffer's length and contents. */
export class CapturedBytes {
  readonly length: number;
  /** A copy if it is small, because checks overwrite their buffers. Empty for a large snapshot. */
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array, length: number = bytes.length) {
    this.length = length;
    this.bytes = bytes.length > copiedBytes ? bytes : Buffer.from(bytes);
  }
}

/** A resource without its body. */
export type CapturedResource = Omit<Resource, "body"> & { readonly size: number };

/** A list with only its first items. */
export type CapturedList = Omit<ResourceList, "items"> & {
  readonly first: readonly CapturedResource[];
  readonly count: number;
};

/** A watch event without its body. */
export interface CapturedEvent {
  readonly type: WatchEvent["type"];
  readonly resource?: CapturedResource;
  readonly cursor?: string;
  readonly reason?: string;
}

const copiedBytes = 2_048;
const keptSnapshotBytes = 16_384;
const keptItems = 4;

export function captureArgument(value: unknown): unknown {
  return value instanceof Uint8Array ? new CapturedBytes(value) : value;
}

/** Never throws. A result of the wrong shape is kept as it is. */
export function captureResult(name: string, result: unknown): unknown {
  try {
    if (name === "get") return captureResource(result as Resource);
    if (name === "list") return captureList(result as ResourceList);
    if (name === "next") return captureEvent(result as WatchEvent);
    if (result instanceof Uint8Array && result.length > keptSnapshotBytes) {
      return new CapturedBytes(new Uint8Array(), result.length);
    }
    return name === "watch" ? undefined : captureArgument(result);
  } catch {
    return result;
  }
}

function captureResource({ ref, format, revision, body }: Resource): CapturedResource {
  return { ref, format, revision, size: body.length };
}

function captureList({ items, ...rest }: ResourceList): CapturedList {
  return { ...rest, first: items.slice(0, keptItems).map(captureResource), count: items.length };
}

function captureEvent(event: WatchEvent | undefined): CapturedEvent | undefined {
  if (event === undefined || !("resource" in event)) return event;
  return { type: event.type, cursor: event.cursor, resource: captureResource(event.resource) };
}
