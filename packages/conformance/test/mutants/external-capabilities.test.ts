/**
 * Correct backends with fewer capabilities or more lag than usual. The external profile must accept
 * them.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import { requirements } from "../../src/index.ts";
import { type Capabilities, defaultCapabilities, referenceKey } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { Bug } from "../../mutants/subjects/bug.ts";
import { followedMemory } from "../../mutants/subjects/followed-memory.ts";
import { distorting } from "../../mutants/subjects/watch-bug.ts";
import { shortcomings } from "./shortcomings.ts";

const external = requirements.filter(({ profile }) => profile === "external");

const without = (verb: string): Partial<Capabilities> => ({
  verbs: defaultCapabilities.verbs.filter((each) => each !== verb),
});

test.each<[string, Partial<Capabilities>]>([
  ["takes no native bodies", { formats: ["yaml", "json"] }],
  [
    "accepts a kind in only one format",
    { kinds: ["ConfigMap", "Secret"].map((kind) => ({ kind, formats: ["yaml"] })) },
  ],
  ["restores and makes no snapshots", { ...without("snapshot"), snapshot: "none" }],
  ["makes snapshots and restores none", { ...without("restore"), restore: "none" }],
])("a backend that %s", async (_, capabilities) => {
  expect(await shortcomings(followedMemory({ capabilities }), external)).toEqual([]);
});

/** Its counts lag behind other clients' changes by one call. */
const countsLate: Bug = (correct) => {
  let count = correct.resourceCount();
  const counting = async <T>(write: Promise<T>): Promise<T> => {
    const result = await write;
    count = correct.resourceCount();
    return result;
  };
  return {
    apply: (...args) => counting(correct.apply(...args)),
    delete: (...args) => counting(correct.delete(...args)),
    restore: (...args) => counting(correct.restore(...args)),
    resourceCount: () => {
      const before = count;
      count = correct.resourceCount();
      return before;
    },
  };
};

/** Merges two consecutive external replaces into one event. */
const deliversTheLast: Bug = distorting(async function* (events) {
  const iterator = events[Symbol.asyncIterator]();
  let next = iterator.next();
  for (;;) {
    const { done, value } = await next;
    if (done === true) return;
    next = iterator.next();
    for (let turn = 0; turn < 8; turn++) await nextTurn();
    const following = await Promise.race([next, Promise.resolve()]);
    const after = following?.done === false ? following.value : undefined;
    const isReplaced =
      value.type === "modified" &&
      value.resource.revision.includes("theirs") &&
      after?.type === "modified" &&
      referenceKey(after.resource.ref) === referenceKey(value.resource.ref);
    if (!isReplaced) yield value;
  }
});

test.each<[string, Parameters<typeof followedMemory>[0]]>([
  ["counts late what others do", { bug: countsLate, hasSync: false }],
  ["tells two replacements as one", { bug: deliversTheLast }],
])("a backend that %s", async (_, parts) => {
  expect(await shortcomings(followedMemory(parts), external)).toEqual([]);
});
