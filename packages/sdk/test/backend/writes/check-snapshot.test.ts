/** A restore copies the snapshot into buffers of bounded size. */

import { createBackend, createInMemoryBackend, encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { splitSnapshot } from "../../../src/codec/split-snapshot.ts";
import { MapDriver } from "../map-driver.ts";
import { failure } from "../support.ts";

const entriesOf = (sizes: readonly number[]) =>
  sizes.map((size, i) => {
    const ref = { kind: "Job", name: `job-${i}`, ...(size % 2 === 0 ? {} : { namespace: "a" }) };
    return { ref, envelope: encodeEnvelope({ ref, payload: new Uint8Array(size).fill(i) }) };
  });

test("a restore uses the bytes as of the call, in buffers of bounded size", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.nat(70_000), { maxLength: 30, size: "max" }),
      fc.nat(100),
      async (sizes, offset) => {
        const snapshot = encodeSnapshot(entriesOf(sizes));
        // A snapshot may be a view with a non-zero offset.
        const given = Buffer.concat([new Uint8Array(offset), snapshot]).subarray(offset);
        expect(
          splitSnapshot(given)?.every((part) => part().bytes.buffer.byteLength < 140_000),
        ).toBe(true);
        await using backend = await createInMemoryBackend();
        const restoring = backend.restore(given);
        given.fill(7);
        await restoring;
        expect(Buffer.compare(await backend.snapshot(), snapshot)).toBe(0);
      },
    ),
    { numRuns: 30 },
  );
});

test("with copy: false, the bytes are read later and not used after the restore resolves", async () => {
  const [early, late] = [entriesOf([70_000, 70_000]), entriesOf([70_000, 70_000])];
  late[1]?.envelope.fill(9, 1_000, 2_000);
  const given = encodeSnapshot(early);
  await using backend = await createInMemoryBackend();
  const restoring = backend.restore(given, { copy: false });
  // Break the promise not to modify the bytes, to observe when they are read.
  given.set(encodeSnapshot(late));
  await restoring;
  given.fill(7);
  expect(Buffer.compare(await backend.snapshot(), encodeSnapshot(late))).toBe(0);
});

test("with copy: false, bytes that change after an abort are not stored", async () => {
  await using backend = await createInMemoryBackend();
  const given = encodeSnapshot(entriesOf([70_000, 70_000]));
  const controller = new AbortController();
  const restoring = backend.restore(given, { copy: false, signal: controller.signal });
  controller.abort();
  expect(await failure(restoring)).toMatchObject({ code: "aborted", outcome: "none" });
  given.fill(7, 1_000, 2_000);
  await backend.close();
  expect(backend.resourceCount()).toBe(0);
});

test("corruption deep in a snapshot is reported with its offset in the whole snapshot", async () => {
  const snapshot = Buffer.from(encodeSnapshot(entriesOf([70_000, 70_000, 70_000])));
  const at = snapshot.indexOf("job-2");
  snapshot[at] = 0xff;
  await using backend = await createInMemoryBackend();
  expect((await failure(backend.restore(snapshot))).message).toContain(`(at byte ${at - 1})`);
});

test.each([
  ["in order", ["a", "a"]],
  ["out of order", ["b", "a", "b"]],
  ["by its default namespace", ["a", "a/default"]],
])("a duplicate reference is rejected: %s", async (_, names) => {
  const kinds = [{ kind: "Job", scope: "namespaced", defaultNamespace: "default" }] as const;
  const options = { name: "test", capabilities: { kinds } };
  await using backend = await createBackend(new MapDriver(), options);
  const entries = names.map((address) => {
    const [name = "", namespace] = address.split("/");
    const ref = { kind: "Job", name, ...(namespace === undefined ? {} : { namespace }) };
    return { ref, envelope: encodeEnvelope({ ref, payload: new Uint8Array([1]) }) };
  });
  const error = await failure(backend.restore(encodeSnapshot(entries)));
  expect(error).toMatchObject({ code: "corrupt" });
  expect(error.message).toContain("duplicate entry");
  expect(backend.resourceCount()).toBe(0);
});
