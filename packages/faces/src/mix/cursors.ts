/** One cursor for several parts. */

import type { Cursor, StoreBackend } from "@engenho/sdk";
import type { Cursors } from "./joined-watch.ts";
import type { Placement } from "./routing.ts";

/** What a cursor is valid for. */
export type CursorScope = Pick<Placement, "parts" | "fingerprint">;

/** Says up to where each part is known, and by which routes. */
export function joinCursors({ parts, fingerprint }: CursorScope, cursors: Cursors): Cursor {
  const known = parts.map((part) => cursors.get(part) ?? null);
  return JSON.stringify([fingerprint, ...known]) as Cursor;
}

/** The cursor of each of these parts; undefined if one is missing, or the cursor comes from other routes. */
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

/** Callers may give any text. */
function readList(text: string): readonly unknown[] {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) ? value : [];
  } catch {
    return [];
  }
}
