/** Compares the cache with a model: a Map that is sorted on demand. */

import { compareReferences, type ResourceRef, type Revision } from "@engenho/sdk";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Entry } from "../../../src/backend/cache/entry.ts";
import { systemClock } from "../../../src/backend/async/clock.ts";
import { TimeSlices } from "../../../src/backend/async/time-slices.ts";
import { EntryCache } from "../../../src/backend/cache/cache.ts";

let written = 0;

function entryOf(ref: ResourceRef): Entry {
  const revision = String(++written) as Revision;
  return {
    ref,
    envelope: new Uint8Array(),
    format: undefined,
    payloadStart: -1,
    payloadLength: 0,
    revision,
  };
}

const keyOf = ({ kind, namespace, name }: ResourceRef): string =>
  JSON.stringify([kind, namespace, name]);

const references: fc.Arbitrary<ResourceRef> = fc
  .tuple(
    fc.constantFrom("Job", "Pod"),
    fc.constantFrom(undefined, "a", "b"),
    fc.constantFrom("a", "ab", "b", "\u{1f600}", "\uff5e"),
  )
  .map(([kind, namespace, name]) =>
    namespace === undefined ? { kind, name } : { kind, name, namespace },
  );

const steps = fc.oneof(
  fc.record({ does: fc.constant("set" as const), ref: references }),
  fc.record({ does: fc.constant("delete" as const), ref: references }),
  fc.record({
    does: fc.constant("replace" as const),
    refs: fc.array(references, { maxLength: 12 }),
    inOrder: fc.boolean(),
  }),
  fc.record({ does: fc.constant("get" as const), ref: references }),
  fc.record({ does: fc.constant("list" as const), ref: references }),
  fc.record({
    does: fc.constant("page" as const),
    after: fc.option(references, { nil: undefined }),
    count: fc.integer({ min: 1, max: 4 }),
  }),
  fc.record({ does: fc.constant("finish sorting" as const) }),
);

test("matches the model after any operations, and returned lists never change", async () => {
  const turns = TimeSlices.of(systemClock);
  await fc.assert(
    fc.property(fc.array(steps, { maxLength: 40, size: "max" }), async (program) => {
      const cache = new EntryCache();
      const model = new Map<string, Entry>();
      const inOrder = (): Entry[] =>
        [...model.values()].sort((a, b) => compareReferences(a.ref, b.ref));
      const gotten: unknown[] = [];
      const wanted: unknown[] = [];
      for (const step of program) {
        if (step.does === "set") {
          const entry = entryOf(step.ref);
          cache.set(entry);
          model.set(keyOf(step.ref), entry);
        } else if (step.does === "delete") {
          cache.delete(step.ref);
          model.delete(keyOf(step.ref));
        } else if (step.does === "replace") {
          const entries = step.refs.map(entryOf);
          if (step.inOrder) entries.sort((a, b) => compareReferences(a.ref, b.ref));
          cache.replaceAll(entries);
          model.clear();
          for (const entry of entries) model.set(keyOf(entry.ref), entry);
        } else if (step.does === "get") {
          gotten.push(cache.get(step.ref));
          wanted.push(model.get(keyOf(step.ref)));
        } else if (step.does === "page") {
          const { after, count } = step;
          const follows = ({ ref }: Entry): boolean =>
            ref.kind === "Job" && (after === undefined || compareReferences(ref, after) > 0);
          gotten.push(cache.page("Job", after, count, turns));
          wanted.push(inOrder().filter(follows).slice(0, count));
        } else if (step.does === "finish sorting") {
          await Promise.all(gotten);
        } else {
          const { kind, namespace } = step.ref;
          const isListed = ({ ref }: Entry): boolean =>
            ref.kind === kind && (namespace === undefined || ref.namespace === namespace);
          // Compare at the end, to check that earlier lists have not changed.
          gotten.push(cache.list(kind, namespace, turns));
          wanted.push(inOrder().filter(isListed));
        }
        gotten.push(cache.size);
        wanted.push(model.size);
      }
      const found = await Promise.all([...gotten, cache.all(turns)]);
      expect(found).toEqual([...wanted, inOrder()]);
    }),
    { numRuns: 500 },
  );
});

test.each([
  ["one namespace", () => "a"],
  ["many namespaces", (number: number) => `team-${number % 400}`],
])("a page after a write looks at few entries of %s", async (_, namespaceOf) => {
  const turns = TimeSlices.of(systemClock);
  const cache = new EntryCache();
  let looks = 0;
  const put = (number: number): void => {
    const ref = { kind: "Pod", namespace: namespaceOf(number), name: `pod-${number}` };
    const get = (): ResourceRef => {
      looks++;
      return ref;
    };
    cache.set(Object.defineProperty(entryOf(ref), "ref", { get }));
  };
  for (let number = 0; number < 4_000; number++) put(number);
  const firstPage = await cache.page("Pod", undefined, 10, turns);
  looks = 0;
  put(4_000);
  expect(await cache.page("Pod", firstPage.at(-1)?.ref, 10, turns)).toHaveLength(10);
  expect(looks).toBeLessThan(200);
});
