/** The count that every page of a range reports. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Keyspace } from "../src/keyspace/keyspace.ts";
import type { KeyValue } from "../src/protocol/messages.ts";

function changeOf(key: string, modRevision: number, exists: boolean): KeyValue {
  const value = new Uint8Array();
  return { key, createRevision: 1, modRevision, version: exists ? 1 : 0, value, lease: 0 };
}

test("pages and counts equal a plain model, at every revision that is not compacted", async () => {
  const key = fc.constantFrom("a", "b", "c", "d", "e", "f");
  const request = fc.record({
    key,
    rangeEnd: fc.oneof(key, fc.constantFrom("", "\0")),
    limit: fc.nat(3),
    countOnly: fc.boolean(),
  });
  const step = fc.record({ key, compacts: fc.nat(5), pick: fc.nat(), request });
  const property = fc.property(fc.array(step, { maxLength: 60, size: "max" }), (steps) => {
    const keyspace = new Keyspace([changeOf("c", 1, true)], 2);
    /** The keys at each revision. */
    const states: (readonly string[])[] = [[], ["c"], ["c"]];
    for (const { key: changed, compacts, pick, request: asked } of steps) {
      const before = states.at(-1) ?? [];
      const others = before.filter((one) => one !== changed);
      const exists = !before.includes(changed) || pick % 3 === 0;
      keyspace.publish(changeOf(changed, states.length, exists));
      states.push(exists ? [...others, changed].sort() : others);
      const revision = keyspace.compacted + (pick % (states.length - keyspace.compacted));
      if (compacts === 0) keyspace.compact(revision);

      const isInRange = (one: string): boolean =>
        asked.rangeEnd === ""
          ? one === asked.key
          : one >= asked.key && (asked.rangeEnd === "\0" || one < asked.rangeEnd);
      const expected = (states[revision] ?? []).filter(isInRange);
      const { found, count } = keyspace.range({ ...asked, revision });
      expect(count).toBe(expected.length);
      const page = expected.slice(0, asked.countOnly ? 0 : asked.limit || undefined);
      expect(found.map((one) => one.key)).toEqual(page);
    }
  });
  await fc.assert(property, { numRuns: process.env["SOAK"] === "true" ? 5_000 : 200 });
});

test("a page does not visit the keys that it only counts", () => {
  const keyspace = new Keyspace([], 1);
  const { log } = keyspace.changesFrom(1);
  for (let revision = 2; revision < 1_002; revision++)
    keyspace.publish(changeOf(`key-${revision}`, revision, true));
  const visited = new Set<string>();
  for (const version of log) {
    const get = (): number => {
      visited.add(version.key);
      return 1;
    };
    Object.defineProperty(version, "version", { get });
  }
  const request = { key: "key", rangeEnd: "\0", limit: 10, revision: 0, countOnly: false };
  expect(keyspace.range(request).count).toBe(1_000);
  expect(visited.size).toBe(10);
});
