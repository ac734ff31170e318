/** Combines the cursors of several parts into one, and splits it again. */

import type { Cursor, StoreBackend } from "@engenho/sdk";
import type { Placement } from "./routing.ts";

/** The position of a watch or list in each part. */
export type Cursors = ReadonlyMap<StoreBackend, Cursor>;

/** The parts and routes for which a cursor is valid. */
export type CursorScope = Pick<Placement, "parts" | "fingerprint">;

/** Encodes the routes' fingerprint followed by each part's cursor. */
export function joinCursors({ parts, fingerprint }: CursorScope, cursors: Cursors): Cursor {
  const known = parts.map((part) => cursors.get(part) ?? null);
  return JSON.stringify([fingerprint, ...known]) as Cursor;
}

/**
 * Returns the cursors of the needed parts, or undefined if one is missing or the cursor was made
 * with other routes.
 */
export function splitCursor(
  { parts, fingerprint }: CursorScope,
  cursor: Cursor,
  needed: readonly StoreBackend[],
): Cursors | undefined {
  const [routes, ...known] = readList(cursor);
  if (routes !== fingerprint || known.length !== parts.length) return undefined;
  const cursors = new Map<StoreBackend, Cursor>();
  for (const part of needed) {
    const one = known[parts.indexOf(part)];
    if (typeof one !== "string") return undefined;
    cursors.set(part, one as Cursor);
  }
  return cursors;
}

/** A cursor comes from the caller, so it may be any string. */
function readList(text: string): readonly unknown[] {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) ? value : [];
  } catch {
    return [];
  }
}
