/** The reader of a driver program's output, under any chunking and on arbitrary bytes. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MessageReader } from "../../src/program/message-reader.ts";
import { ProtocolError } from "../../src/program/protocol-error.ts";

function readInChunks(bytes: Buffer, sizes: readonly number[], reader = new MessageReader()) {
  const messages = [];
  for (let start = 0, index = 0; start < bytes.length; index++) {
    const end = start + (sizes[index % sizes.length] ?? 1);
    messages.push(...reader.read(bytes.subarray(start, end)));
    start = end;
  }
  return messages;
}

const chunkSizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 });

test("messages do not depend on how the bytes are split, or on line endings", async () => {
  const line = fc.tuple(
    fc
      .dictionary(fc.string({ unit: "grapheme" }), fc.jsonValue())
      .map((value) => JSON.stringify(value)),
    fc.constantFrom("\n", "\r\n", "\n\n"),
  );
  await fc.assert(
    fc.property(fc.array(line), chunkSizes, (lines, sizes) => {
      const bytes = Buffer.from(lines.flat().join(""));
      expect(readInChunks(bytes, sizes)).toEqual(lines.map(([json]) => JSON.parse(json)));
    }),
  );
});

test("arbitrary bytes give objects or a one-line ProtocolError", async () => {
  const piece = fc.oneof(
    fc.uint8Array({ maxLength: 8 }).map((bytes) => Buffer.from(bytes)),
    fc
      .constantFrom("\n", "{}", "[]", "null", '{"id":1}', "\u001b[2J")
      .map((text) => Buffer.from(text)),
  );
  const outcomeOf = (bytes: Buffer, sizes: readonly number[]) => {
    try {
      return readInChunks(bytes, sizes).every((message) => message.constructor === Object);
    } catch (error) {
      return error instanceof ProtocolError && !/[\n\u001b]/.test(error.message);
    }
  };
  await fc.assert(
    fc.property(fc.array(piece), chunkSizes, (pieces, sizes) =>
      outcomeOf(Buffer.concat(pieces), sizes),
    ),
  );
});

test("the size limit applies to each line, before it ends", () => {
  const line = `{"a":"${"x".repeat(92)}"}`;
  expect(readInChunks(Buffer.from(`${line}\n${line}\n`), [7], new MessageReader(100))).toHaveLength(
    2,
  );
  expect(() => readInChunks(Buffer.from(`${line} `), [7], new MessageReader(100))).toThrow(
    ProtocolError,
  );
});

test.for([
  ["db://app:opensesame7opensesame7@host", "db:…"],
  ["password=opensesame7opensesame7", "password=…"],
  ["debug: connected to the server", "debug: connected to "],
])("of the stray line %s, the error quotes only %s", ([line, start]) => {
  expect(() => readInChunks(Buffer.from(`${line}\n`), [100])).toThrow(`starts with "${start}"`);
});
