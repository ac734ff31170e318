/** Mistakes in loading a store page by page, from the bug reports of real storage drivers. */

import type { Mutant } from "../mutant.ts";
import { pageSize } from "../subjects/remote/driver.ts";
import type { StoredRow } from "../subjects/remote/server.ts";
import { remote, type RemoteBug } from "../subjects/remote/subject.ts";

/** Like the default collation of many databases, it ignores punctuation at first. */
const linguistic = new Intl.Collator("en", { ignorePunctuation: true });

/** The server keeps a marker for each deleted row, and `read` gets the rows with those markers. */
function withDeleteMarkers(
  read: (rows: readonly StoredRow[], markers: ReadonlySet<StoredRow>) => readonly StoredRow[],
): RemoteBug {
  const deleted = new Map<string, Map<string, StoredRow>>();
  return (inner, { store, api }, reached) => {
    const markers = deleted.get(store) ?? new Map<string, StoredRow>();
    deleted.set(store, markers);
    return {
      async commit(transaction) {
        const [key] = transaction.deletes;
        const [old] = key === undefined ? [] : await api.range(key, "", 1);
        const result = await inner.commit(transaction);
        if (typeof result !== "number") return result;
        if (old !== undefined && old.key === key) markers.set(key, old);
        for (const row of transaction.puts) markers.delete(row.key);
        return result;
      },
      async readRows() {
        if (markers.size > 0) reached();
        const rows = [...(await inner.readRows()), ...markers.values()];
        return read(
          rows.toSorted((a, b) => (a.key < b.key ? -1 : 1)),
          new Set(markers.values()),
        );
      },
    };
  };
}

export const loadingMutants: readonly Mutant[] = [
  {
    id: "first-page-only",
    title: "loads only the first page",
    source: "https://github.com/hashicorp/vault/issues/2223",
    breaks: ["CORE-118"],
    make: remote((inner, _handle, reached) => ({
      readRows() {
        reached();
        return inner.readPage("");
      },
    })),
  },
  {
    id: "cursor-in-other-collation",
    title: "sorts pages by bytes, but compares with its cursor in a linguistic collation",
    source: "https://github.com/ExtendDB/extenddb/issues/357",
    breaks: ["CORE-118"],
    make: remote((_inner, { api, prefix }, reached) => ({
      async readRows() {
        reached();
        const all = await api.range(prefix, "", Infinity);
        const rows: StoredRow[] = [];
        for (let rest = all; rest.length > 0;) {
          const page = rest.slice(0, pageSize);
          rows.push(...page);
          const after = page.at(-1)?.key ?? "";
          rest = rest.slice(pageSize).filter(({ key }) => linguistic.compare(key, after) > 0);
        }
        return rows;
      },
    })),
  },
  {
    id: "page-of-markers-ends-load",
    title: "takes a page that has only delete markers for the last one",
    source: "https://github.com/rustfs/rustfs/issues/3217",
    breaks: ["CORE-118"],
    make: remote(
      withDeleteMarkers((rows, markers) => {
        const found: StoredRow[] = [];
        for (let start = 0; ; start += pageSize) {
          const page = rows.slice(start, start + pageSize).filter((row) => !markers.has(row));
          if (page.length === 0) return found;
          found.push(...page);
        }
      }),
    ),
  },
  {
    id: "delete-markers-loaded",
    title: "loads delete markers as entries",
    source: "https://github.com/nats-io/nats.java/pull/700",
    breaks: ["DUR-025"],
    make: remote(withDeleteMarkers((rows) => rows)),
  },
  {
    id: "interrupted-query-is-empty",
    title: "takes a query that the connection interrupted for an empty result",
    source: "https://github.com/k3s-io/kine/pull/736",
    breaks: ["CORE-027"],
    make: remote(
      (inner, _handle, reached) => ({
        readPage: (after) =>
          inner.readPage(after).catch(() => {
            reached();
            return [];
          }),
      }),
      { hasEndpoint: true },
    ),
  },
  {
    id: "position-of-newest-row",
    title: "starts following from its newest row, which may be older than the trimmed log",
    source: "https://github.com/k3s-io/kine/issues/311",
    breaks: ["DUR-025"],
    make: remote(
      (inner, _handle, reached) => ({
        async readPosition() {
          reached();
          return Math.max(0, ...(await inner.readRows()).map(({ position }) => position));
        },
      }),
      { feedTimeoutMs: 1_000 },
    ),
  },
];
