/** How long `doctor` watches the change streams of a store that it has just opened. */

import type { Diagnostics } from "@engenho/sdk";
import { expect, test } from "vitest";
import { settleStreams } from "../src/stores/settle-streams.ts";

/** A store that gives these diagnostics in turn, and then repeats the last. */
function storeShowing(...script: object[]) {
  const diagnostics = () => (script.length > 1 ? script.shift() : script[0]) as Diagnostics;
  return { diagnostics };
}

const reloading = { feed: { following: false } };
const following = { feed: { following: true } };

test("a stream that has only just reconnected is watched for longer", async () => {
  const reloaded = { feed: { following: false, reloads: 1 } };
  const stuck = { ...reloaded, problems: ["reloaded again and again"] };
  const store = storeShowing(reloading, following, following, reloaded, reloaded, stuck);
  expect(await settleStreams(store, 0)).toBe(true);
  expect(store.diagnostics()).toBe(stuck);
});

test("a stream counts as checked only once it is quiet", async () => {
  expect(await settleStreams(storeShowing(reloading), 0)).toBe(false);
  expect(await settleStreams(storeShowing(reloading, reloading, following), 0)).toBe(true);
});
