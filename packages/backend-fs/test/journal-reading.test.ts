/** Leftover journals that an open must read in the right order, or refuse. */

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeEnvelope } from "@engenho/sdk";
import { expect, test } from "vitest";
import {
  beginSegment,
  decodeSegment,
  encodeAppend,
  type JournalRecord,
  recordOf,
} from "../src/journal/journal-record.ts";
import { directOperations } from "./direct-operations.ts";
import { failureOf, makeDirectory, openOver, podManifest, podRef } from "./support.ts";

const { mark, header } = beginSegment();

function putting(note: string, path = "Pod/default/a.envelope"): JournalRecord {
  const payload = podManifest("a", note);
  const bytes = encodeEnvelope({ ref: podRef("a"), format: "yaml", payload });
  return recordOf({ put: { path, bytes }, removes: [] });
}

/** Keeps the header's length, which the record's size includes. */
function withHeader(text: string): JournalRecord {
  const record = putting("");
  return { ...record, header: text.padEnd(record.header.length) };
}

/** A segment with one append, which claims to begin at this offset. */
function segmentOf(records: readonly JournalRecord[], began = header.length): Buffer {
  return Buffer.concat([header, encodeAppend(records, mark, began)]);
}

async function leftBehind(segments: Readonly<Record<number, Uint8Array>>): Promise<string> {
  const root = join(makeDirectory(), "store");
  await (await openOver(root, directOperations)).close();
  mkdirSync(join(root, "_journal"));
  for (const [name, bytes] of Object.entries(segments))
    writeFileSync(join(root, "_journal", name), bytes);
  return root;
}

test("the tenth segment is newer than the ninth", async () => {
  const root = await leftBehind({
    9: segmentOf([putting("older")]),
    10: segmentOf([putting("newer")]),
  });
  const store = await openOver(root, directOperations);
  expect((await store.get(podRef("a"), "yaml")).body).toEqual(podManifest("a", "newer"));
});

test.each([
  ["follows a missing append", segmentOf([putting("")], 1_000)],
  ["writes outside the root", segmentOf([putting("", "../a.envelope")])],
  ["has a header that is not JSON", segmentOf([withHeader("{")])],
  ["has a header of another shape", segmentOf([withHeader("{}")])],
])("a record with a valid checksum that %s fails the open and is kept", async (_, segment) => {
  const root = await leftBehind({ 1: segment });
  expect((await failureOf(openOver(root, directOperations))).code).toBe("corrupt");
  expect(readdirSync(join(root, "_journal"))).toEqual(["1"]);
  expect(readdirSync(join(root, ".."))).toEqual(["store"]);
});

test("a last append that lacks its beginning is torn, wherever its data ends", () => {
  const segment = segmentOf([putting("first"), putting("second")]);
  segment.fill(0, header.length, header.length + mark.length);
  for (let end = header.length + 1; end < segment.length; end++) {
    const cut = segment.subarray(0, end);
    expect(decodeSegment(cut).isTorn, `cut at ${end}`).toBe(true);
  }
});

test("stale bytes in a torn append are not taken for a later append", () => {
  const first = putting("first");
  const segment = segmentOf([first, putting("second")]);
  segment.fill(0, header.length, header.length + mark.length);
  segment.fill(0xff, header.length + first.size + mark.length);
  expect(decodeSegment(segment).isTorn).toBe(true);
});
