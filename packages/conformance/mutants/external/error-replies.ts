/** Clients of an HTTP server that misread a 503. */

import { BackendError } from "@engenho/sdk";
import type { Mutant, Reached } from "../mutant.ts";
import { StatusError } from "../subjects/remote/http.ts";
import { listingOwnUpload, remoteObjects } from "../subjects/remote/layers.ts";
import { remote } from "../subjects/remote/subject.ts";

const overHttp = { hasEndpoint: true, usesHttp: true };

const partBytes = 5 * 2 ** 20;

/** Replaces the error of a 503, and no other. */
function onErrorReply<T>(reached: Reached, instead: () => T): (error: unknown) => T {
  return (error) => {
    if (!(error instanceof StatusError)) throw error;
    reached();
    return instead();
  };
}

export const errorReplyMutants: readonly Mutant[] = [
  {
    id: "error-reply-is-created",
    title: "takes every status of an upload but 412 for success",
    breaks: ["CONC-014"],
    mayFail: ["CORE-027"],
    says: /with 503, without forwarding it/,
    make: remoteObjects(
      (inner, reached) =>
        listingOwnUpload(inner, (key, bytes, signal) =>
          inner.create(key, bytes, signal).catch(onErrorReply(reached, () => true)),
        ),
      overHttp,
    ),
  },
  {
    id: "error-reply-drops-part",
    title: "completes an upload of over 5 MiB although the server has refused one of its parts",
    breaks: ["CONC-014"],
    says: /a replace of over 5 MiB/,
    make: remote(
      (inner, { api, prefix }, reached) => ({
        async commit(transaction) {
          const [row, ...rest] = transaction.puts;
          if (row === undefined || row.envelope.length <= partBytes)
            return await inner.commit(transaction);
          // This request stands for the upload of the second part.
          const envelope = await api.range(`${prefix}~`, "", 1).then(
            () => row.envelope,
            onErrorReply(reached, () => row.envelope.subarray(0, partBytes)),
          );
          return await inner.commit({ ...transaction, puts: [{ ...row, envelope }, ...rest] });
        },
      }),
      { ...overHttp, maxBodyBytes: 12_000_000 },
    ),
  },
  {
    id: "error-reply-is-empty-page",
    title: "reads the body of an error reply as a page without rows",
    breaks: ["CORE-027"],
    says: /with 503/,
    make: remote(
      (inner, _handle, reached) => ({
        readPage: (after) => inner.readPage(after).catch(onErrorReply(reached, () => [])),
      }),
      overHttp,
    ),
  },
  {
    id: "error-reply-had-no-effect",
    title: "reports outcome none for a write that was answered with 503",
    breaks: ["CONC-014"],
    says: /with 503, after the server had answered it/,
    make: remote(
      (inner, _handle, reached) => ({
        commit: (transaction) =>
          inner.commit(transaction).catch(
            onErrorReply(reached, () => {
              throw new BackendError("unavailable", "the server is busy", { outcome: "none" });
            }),
          ),
      }),
      overHttp,
    ),
  },
];
