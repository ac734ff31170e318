/** Mistakes with keys and values, from the bug reports of real storage drivers. */

import { BackendError, decodeEnvelope } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import { remote, type RemoteBug } from "../subjects/remote/subject.ts";
import type { Row } from "../subjects/remote/server.ts";

/** The server refuses a transaction that has such a row. */
function refuses(isRefused: (row: Row) => boolean, reason: string): RemoteBug {
  return (inner, _handle, reached) => ({
    async commit(transaction) {
      if (!transaction.puts.some(isRefused)) return await inner.commit(transaction);
      reached();
      throw new BackendError("internal", reason, { outcome: "none" });
    },
  });
}

/** The largest value that the server accepts in one request, after encoding. */
const requestLimit = 512 * 1024;

export const keyAndValueMutants: readonly Mutant[] = [
  {
    id: "temporary-name-collides",
    title: "writes through a temporary key that ends in .temp, as a resource may",
    source: "https://github.com/hashicorp/vault/issues/23135",
    breaks: ["CORE-119"],
    make: remote((inner, _handle, reached) => ({
      commit(transaction) {
        reached();
        const temporary = transaction.puts.map(({ key }) => `${key}.temp`);
        return inner.commit({ ...transaction, deletes: [...transaction.deletes, ...temporary] });
      },
    })),
  },
  {
    id: "key-column-too-short",
    title: "keeps keys in a column of 512 characters",
    source: "https://github.com/hashicorp/vault/issues/11016",
    breaks: ["CORE-030"],
    make: remote(refuses(({ key }) => key.length > 512, "data too long for the key column")),
  },
  {
    id: "delete-lists-by-prefix",
    title: "deletes every key that starts with the key of the resource",
    source: "https://github.com/muccg/yabi/issues/186",
    breaks: ["CORE-119"],
    make: remote((inner, _handle, reached) => ({
      commit(transaction) {
        const [key] = transaction.deletes;
        if (key === undefined) return inner.commit(transaction);
        reached();
        return inner.commit({ ...transaction, clear: key });
      },
    })),
  },
  {
    id: "delete-omits-store-prefix",
    title: "leaves the store's prefix out of the key that it deletes",
    source: "https://github.com/developmentseed/obstore/issues/628",
    breaks: ["CORE-080"],
    make: remote((inner, { prefix }, reached) => ({
      commit(transaction) {
        reached();
        const deletes = transaction.deletes.map((key) => key.slice(prefix.length));
        return inner.commit({ ...transaction, deletes });
      },
    })),
  },
  {
    id: "clear-without-separator",
    title: "clears a store by its name, without the separator that ends the prefix",
    source: "https://github.com/mojatter/s2/pull/226",
    breaks: ["CORE-025"],
    make: remote((inner, { store }, reached) => ({
      commit(transaction) {
        if (transaction.clear === undefined) return inner.commit(transaction);
        reached();
        return inner.commit({ ...transaction, clear: store });
      },
    })),
  },
  {
    id: "emptied-folder-takes-key",
    title: "removes a key when the last key in the folder of the same name is deleted",
    source: "https://github.com/hashicorp/vault/pull/18600",
    breaks: ["CORE-119"],
    make: remote((inner, _handle, reached) => ({
      commit(transaction) {
        const folders = transaction.deletes.flatMap((key) => /^(.*)%2F/.exec(key)?.[1] ?? []);
        if (folders.length > 0) reached();
        return inner.commit({ ...transaction, deletes: [...transaction.deletes, ...folders] });
      },
    })),
  },
  {
    id: "blob-column-truncates",
    title: "keeps values in a column that silently cuts them at 65,535 bytes",
    source: "https://github.com/inveniosoftware/invenio/issues/941",
    breaks: ["CORE-100", "CORE-117"],
    make: remote((inner, _handle, reached) => ({
      commit(transaction) {
        reached();
        const puts = transaction.puts.map((row) => ({
          ...row,
          envelope: row.envelope.subarray(0, 65_535),
        }));
        return inner.commit({ ...transaction, puts });
      },
    })),
  },
  {
    id: "chunk-threshold-ignores-base64",
    title: "splits a value only if it is too large before base64, not after",
    source: "https://github.com/hashicorp/terraform/pull/28838",
    breaks: ["CORE-117"],
    make: remote(
      refuses(
        ({ envelope: { length } }) => length <= requestLimit && (length * 4) / 3 > requestLimit,
        "the request is too large",
      ),
    ),
  },
  {
    id: "notification-carries-value",
    title: "sends each value in a notification, which holds 8,000 bytes",
    source: "https://github.com/graphprotocol/graph-node/issues/768",
    breaks: ["CORE-013"],
    make: remote(refuses(({ envelope }) => envelope.length >= 8_000, "payload string too long")),
  },
  {
    id: "unprocessed-items-ignored",
    title: "ignores the items of a batch that the server did not process",
    source: "https://github.com/hashicorp/vault/issues/5836",
    breaks: ["SNAP-024"],
    make: remote((inner, _handle, reached) => ({
      commit(transaction) {
        if (transaction.puts.length > 25) reached();
        return inner.commit({ ...transaction, puts: transaction.puts.slice(0, 25) });
      },
    })),
  },
  {
    id: "unreadable-rows-left-out",
    title: "leaves rows that it cannot decode out of a load",
    source: "https://github.com/rustfs/rustfs/pull/5764",
    breaks: ["DUR-013"],
    make: remote((inner, _handle, reached) => ({
      readRows: async () =>
        (await inner.readRows()).filter(({ envelope }) => {
          try {
            decodeEnvelope(envelope);
            return true;
          } catch {
            reached();
            return false;
          }
        }),
    })),
  },
];
