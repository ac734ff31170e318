/** `batchWrites` gives a driver its queued writes together. */

import { BackendError, batchWrites, type Revision, type Written } from "@engenho/sdk";
import { expect, test } from "vitest";
import { failure, ref, settle } from "./support.ts";

function batching(limits: Parameters<typeof batchWrites>[1] = {}) {
  const batches: string[] = [];
  let reply = Promise.withResolvers<readonly (Written | "conflict")[]>();
  const driver = batchWrites((writes) => {
    batches.push(writes.map((write) => write.ref.name).join(""));
    reply = Promise.withResolvers();
    return reply.promise;
  }, limits);
  return {
    batches,
    put: (name: string, bytes = 1, signal?: AbortSignal) =>
      driver.put(
        { ref: ref(name), envelope: new Uint8Array(bytes), revision: "1" as Revision },
        "absent",
        signal,
      ),
    async answer(results: readonly (Written | "conflict")[] | Error) {
      await settle();
      if (results instanceof Error) reply.reject(results);
      else reply.resolve(results);
      await settle();
    },
  };
}

test("a lone write is sent in the same turn, and later ones share a batch with a result each", async () => {
  const { batches, put, answer } = batching();
  void put("a");
  await Promise.resolve();
  expect(batches).toEqual(["a"]);
  const later = Promise.all([failure(put("b")), put("c")]);
  await answer([{}]);
  await answer(["conflict", { position: 2n }]);
  expect(await later).toMatchObject([{ code: "conflict" }, { position: 2n }]);
  expect(batches).toEqual(["a", "bc"]);
});

test("a batch keeps to its limits, and leaves out a cancelled write", async () => {
  const { batches, put, answer } = batching({ maxWrites: 2, maxBytes: 10 });
  const cancelled = failure(put("x", 1, AbortSignal.abort()));
  void Promise.all([put("a"), put("b"), put("c"), put("d", 11), put("e")]);
  for (const results of [[{}, {}], [{}], [{}], [{}]]) await answer(results);
  expect(batches).toEqual(["ab", "c", "d", "e"]);
  expect(await cancelled).toMatchObject({ code: "aborted", outcome: "none" });
});

test.each([
  ["an error", new BackendError("unavailable", "down"), "unavailable"],
  ["a missing result", [{}], "internal"],
])("%s fails its whole batch, and not the next", async (_, reply, code) => {
  const { put, answer } = batching({ maxWrites: 2 });
  const all = Promise.all([failure(put("a")), failure(put("b")), put("c")]);
  await answer(reply);
  await answer([{ position: 1n }]);
  const failed = { code, outcome: "unknown" };
  expect(await all).toMatchObject([failed, failed, { position: 1n }]);
});

test("writes that share a position are left to the change stream", async () => {
  const { put, answer } = batching();
  const all = Promise.all([put("a"), put("b")]);
  await answer([
    { position: 1n, previous: 0n },
    { position: 1n, previous: 0n },
  ]);
  expect(await all).toEqual([{ position: 1n }, { position: 1n }]);
});
