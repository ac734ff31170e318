/**
 * Generated and damaged requests. Each must be answered or refused with a status that blames the
 * client.
 */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  compactMethod,
  deleteMethod,
  grantMethod,
  putMethod,
  rangeMethod,
  txnMethod,
  watchMethod,
} from "../src/protocol/messages.ts";
import { framePrefixBytes, withPrefix } from "../src/protocol/replies.ts";
import { FrameReader } from "../src/server/frames.ts";
import { CallError, framed } from "./client.ts";
import { memory, serve } from "./support.ts";

const numRuns = process.env["SOAK"] === "true" ? 50_000 : 2_000;
const key = "/registry/pods/shop/web";
const value = Buffer.from("{}");

const requests = [
  [rangeMethod.path, framed(rangeMethod, { key, rangeEnd: "z", limit: 5, revision: -1 })],
  [putMethod.path, framed(putMethod, { key, value, prevKv: true })],
  [deleteMethod.path, framed(deleteMethod, { key, prevKv: true })],
  [compactMethod.path, framed(compactMethod, { revision: 2 ** 52 })],
  [grantMethod.path, framed(grantMethod, { ttl: 2 ** 31 })],
  [
    txnMethod.path,
    framed(txnMethod, {
      compare: [{ key, target: 2, result: 3, modRevision: 2 ** 50 }],
      success: [{ put: { key, value } }],
      failure: [{ range: { key } }],
    }),
  ],
] as const;

/**
 * Replaces a few bytes of a message, and corrects its prefix so that the damage reaches the
 * decoder.
 */
function damaged(request: Buffer): fc.Arbitrary<Buffer> {
  const edit = fc.record({
    at: fc.integer({ min: framePrefixBytes, max: request.length }),
    removed: fc.nat(2),
    added: fc.array(fc.oneof(fc.nat(255), fc.constantFrom(0, 0x7f, 0x80, 0xff)), { maxLength: 2 }),
  });
  return fc.array(edit, { minLength: 1, maxLength: 3 }).map((edits) => {
    const bytes = [...request];
    for (const { at, removed, added } of edits) bytes.splice(at, removed, ...added);
    return withPrefix(Buffer.from(bytes));
  });
}

test("a damaged request is answered, or refused as the client's mistake", async () => {
  const store = await memory();
  const { client, face } = await serve(store);
  const statuses = new Set<string>();
  const request = fc
    .constantFrom(...requests)
    .chain(([path, body]) => fc.tuple(fc.constant(path), damaged(body)));
  for (const [path, body] of await fc.sample(request, { numRuns })) {
    const status = await client.send(path, body).then(
      () => "OK",
      (error: unknown) => (error instanceof CallError ? error.status : String(error)),
    );
    statuses.add(status);
  }
  const expected = ["InvalidArgument", "NotFound", "OK", "OutOfRange", "Unimplemented"];
  expect(expected).toEqual(expect.arrayContaining([...statuses]));
  expect(statuses.size).toBeGreaterThanOrEqual(4);

  const everything = { key: "\0", rangeEnd: "\0" };
  const { kvs } = await client.call(rangeMethod, everything);
  await face.close();
  expect((await (await serve(store)).client.call(rangeMethod, everything)).kvs).toEqual(kvs);
});

test("a damaged watch request leaves its stream working, or ends it as the client's mistake", async () => {
  const { client } = await serve(await memory());
  const create = { key, rangeEnd: "z", startRevision: 2, filters: Uint8Array.of(1), watchId: 3 };
  for (const body of await fc.sample(damaged(framed(watchMethod, { create })), {
    numRuns: numRuns / 10,
  })) {
    const watch = client.watch();
    watch.stream.write(body);
    watch.send({ create: { key, watchId: 2 ** 40 } });
    const untilCreated = async (): Promise<string> => {
      while ((await watch.next()).watchId !== 2 ** 40);
      return "OK";
    };
    const status = await untilCreated().catch((error: CallError) => error.status);
    expect(["OK", "InvalidArgument"]).toContain(status);
    watch.stream.close();
  }
});

test("messages are the same however their bytes are divided", async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1 });
  await fc.assert(
    fc.property(fc.array(fc.uint8Array()), sizes, (messages, chunkSizes) => {
      const room = Buffer.alloc(framePrefixBytes);
      const bytes = Buffer.concat(messages.map((one) => withPrefix(Buffer.concat([room, one]))));
      const reader = new FrameReader();
      const read: Buffer[] = [];
      for (let at = 0, index = 0; at < bytes.length; index++) {
        const size = chunkSizes[index % chunkSizes.length] ?? 1;
        read.push(...reader.push(bytes.subarray(at, (at += size))));
      }
      expect(read).toEqual(messages.map((one) => Buffer.from(one)));
      expect(reader.heldBytes).toBe(0);
    }),
  );
});
