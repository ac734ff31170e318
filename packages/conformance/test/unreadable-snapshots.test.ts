/** Whichever check meets an unreadable snapshot, it reports SNAP-002. */

import { gzipSync } from "node:zlib";
import { createInMemoryBackend, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { HistoryRecorder } from "../src/checks/history-recorder.ts";
import { requirements, wrapSubject } from "../src/index.ts";
import { roundTrip } from "../src/interop/round-trip.ts";
import { runAll } from "./support/fake-backend.ts";

const ref = { kind: "Node", name: "a" };
const zipped = gzipSync(encodeSnapshot([]));
const violation = {
  violates: "SNAP-002",
  message: expect.stringContaining("`snapshot` returned bytes that other backends cannot read"),
};

function returning(snapshot: Uint8Array, backend: StoreBackend): StoreBackend {
  return new Proxy(backend, {
    get(_, key): unknown {
      if (key === "snapshot") return async () => snapshot;
      const member: unknown = Reflect.get(backend, key);
      return typeof member === "function" ? member.bind(backend) : member;
    },
  });
}

test.each([
  ["a scenario", "WATCH-034"],
  ["a sweep", "EXT-020"],
])("%s", async (_, id) => {
  // A copy of the subject would lack its endpoint, which appears with the first store.
  const subject = remoteSubject({ hasEndpoint: true });
  const { open, reopen } = wrapSubject({ ...subject }, (backend) => returning(zipped, backend));
  Object.assign(subject, { open, reopen });
  const options = { ids: [id], quick: true, repeatFailures: false };
  const report = await runAll(requirements, subject, options);
  expect(report.requirements).toMatchObject([violation]);
});

test.each([
  ["snapshot", zipped],
  ["envelope", encodeSnapshot([{ ref, envelope: zipped }])],
])("a recorder that tolerates rejections does not tolerate an unreadable %s", async (_, bytes) => {
  await using backend = await createInMemoryBackend();
  const recorder = new HistoryRecorder({ trouble: "told" });
  await expect(recorder.snapshot(0, returning(bytes, backend), [ref])).rejects.toMatchObject(
    violation,
  );
});

test("interop", async () => {
  await using inner = await createInMemoryBackend();
  const backend = returning(zipped, inner);
  const open = async () => ({ backend, stored: async () => backend });
  await expect(roundTrip([], open, open)).rejects.toMatchObject(violation);
});
