/** Transfers a whole store in pages: `load` from the program, and `replaceAll` to it. */

import type {
  DamagedEntry,
  LoadedEntry,
  LoadedStore,
  Position,
  StoredEntry,
  Written,
} from "../backend/index.ts";
import { referenceKey } from "../reference/index.ts";
import type { Connection } from "./connection.ts";
import { missing, optionalField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { ProtocolError } from "./protocol-error.ts";
import { decodeDamage, decodeEntry, decodePosition, decodeWritten, encodeEntry } from "./wire.ts";

export const PAGE_SIZE = 500;
const PAGE_BYTES = 3_000_000;

/** Some systems return empty pages while they scan, so a few prove nothing. */
export const MAX_PAGES_WITHOUT_PROGRESS = 10_000;
const MAX_PAGES = 100_000;
const MAX_ENTRIES = 2_000_000;

/** The pages of one load. */
class Load {
  readonly entries = new Map<string, LoadedEntry>();
  readonly damaged: DamagedEntry[] = [];
  position: Position | undefined;
  readonly #isShared: boolean;
  readonly #cursors = new Set<string>();
  #pagesWithoutProgress = 0;

  constructor(isShared: boolean) {
    this.#isShared = isShared;
  }

  /** Returns the cursor of the next page, or null after the last. */
  add(page: JsonObject): unknown {
    if (this.#isShared) this.position ??= decodePosition(page, "position") ?? missing("position");
    const before = this.entries.size;
    for (const object of optionalField(page, "entries", "list of objects") ?? []) {
      const entry = decodeEntry(object);
      if (this.#isShared && entry.revision === undefined) missing("revision");
      // A scan of a store that others write may meet an entry twice.
      this.entries.set(referenceKey(entry.ref), entry);
    }
    this.damaged.push(
      ...(optionalField(page, "damaged", "list of objects") ?? []).map(decodeDamage),
    );
    this.#pagesWithoutProgress = this.entries.size > before ? 0 : this.#pagesWithoutProgress + 1;
    const next = page["next"] ?? null;
    if (next !== null) this.#checkProgress(JSON.stringify(next));
    return next;
  }

  #checkProgress(cursor: string): void {
    const advice =
      'so paging would never end: continue from "after", and omit "next" on the last page';
    if (this.#cursors.has(cursor))
      throw new ProtocolError(`"next" repeats an earlier value, ${advice}`);
    this.#cursors.add(cursor);
    if (this.#pagesWithoutProgress >= MAX_PAGES_WITHOUT_PROGRESS) {
      throw new ProtocolError(
        `${MAX_PAGES_WITHOUT_PROGRESS} pages in a row had no new entry, ${advice}`,
      );
    }
    if (this.#cursors.size >= MAX_PAGES || this.entries.size > MAX_ENTRIES) {
      throw new ProtocolError(
        `the store exceeds ${MAX_PAGES} pages or ${MAX_ENTRIES} entries: omit "next" on the last page`,
      );
    }
  }
}

/** @param firstPageSize Doubles with each page, up to the usual size. */
export async function loadPages(
  connection: Pick<Connection, "request">,
  firstPageSize: number,
  isShared: boolean,
): Promise<LoadedStore> {
  const load = new Load(isShared);
  let limit = firstPageSize;
  let after: unknown = null;
  do {
    after = await connection.request("load", { after, limit }, (page) => load.add(page));
    limit = Math.min(2 * limit, PAGE_SIZE);
  } while (after !== null);
  const { entries, damaged, position } = load;
  return { entries: entries.values(), damaged, ...(position !== undefined && { position }) };
}

/** Sends at least one page, also for an empty store. */
export async function replaceInPages(
  connection: Pick<Connection, "request">,
  entries: readonly StoredEntry[],
  firstPageSize: number,
  parseLast: (result: JsonObject) => Written,
): Promise<Written> {
  let start = 0;
  for (let limit = firstPageSize; ; limit = Math.min(2 * limit, PAGE_SIZE)) {
    const page = withinBytes(entries.slice(start, start + limit));
    const last = start + page.length === entries.length;
    const params = { entries: page.map(encodeEntry), first: start === 0, last };
    const written = await connection.request(
      "replaceAll",
      params,
      last ? parseLast : decodeWritten,
    );
    if (last) return written;
    start += page.length;
  }
}

/** Keeps the first entry whatever its size. */
function withinBytes(entries: readonly StoredEntry[]): readonly StoredEntry[] {
  let bytes = 0;
  const last = entries.findIndex(({ envelope }) => (bytes += envelope.length) >= PAGE_BYTES);
  return last === -1 ? entries : entries.slice(0, last + 1);
}
