/** DUR-028: what a store does when the disk refuses its writes, or takes only a part of them. */

import { fail } from "../../../checks/assertions.ts";
import { leastBodyBytes } from "../../../checks/fixtures/fixtures.ts";
import { assertStillWorks } from "../../../checks/still-works.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import { writeUnderLimit } from "../../../stores/files/write-waves.ts";
import { callOf, type OwnWrite } from "../killed.ts";
import { afterWrite, type State } from "../store-state.ts";
import {
  type FilledStore,
  fillStore,
  longValue,
  lossIn,
  stateAfterChild,
  withoutMark,
} from "./filled-store.ts";

/** Enough to pass the limit of a small store's files, even if the engine compresses it. */
const maxLargeBytes = 2 ** 20;

export async function fullDiskLosesNothing(context: Context): Promise<void> {
  const filled = await fillStore(context);
  const largest = Math.max(...[...filled.image.values()].map(({ bytes }) => bytes.length));
  const valueBytes = longValue(context, 0).length;
  // Under this limit, a few writes fit.
  let hasReachedLimit = await checkLimit(context, filled, largest + 1.5 * valueBytes);
  // Under this one, a file of many resources cannot be copied, as a compaction would.
  if (!hasReachedLimit || largest > 2 * valueBytes)
    hasReachedLimit = (await checkLimit(context, filled, largest / 2)) || hasReachedLimit;
  if (!hasReachedLimit)
    context.notApplicable("no write reached a limit on file size under which the subject loads");
}

/** Returns whether the limit had any effect. */
async function checkLimit(
  context: Context,
  { store, state, image }: FilledStore,
  bytes: number,
): Promise<boolean> {
  const limit = Math.ceil(bytes / 512) * 512;
  const waves = wavesOf(context, limit);
  const calls = waves.map((wave) => wave.map((write) => callOf(store.backend, write)));
  await store.replaceFiles(image, "as before the child process");
  const result = await writeUnderLimit(store, calls, limit);
  if (result === undefined) return false;

  const sign = result.refusal === undefined ? "no call failed" : result.refusal;
  const when = `a process wrote while no file could grow beyond ${limit} bytes, as on a full disk`;
  const found = await stateAfterChild(context, store, when);
  // A write that was not acknowledged may have happened.
  const happened = waves.flat().filter((write, call) => {
    const value = write.verb === "apply" ? write.value : undefined;
    return result.acknowledged.has(call) || found.get(write.name) === value;
  });
  const loss = lossIn(found, happened.reduce<State>(afterWrite, state));
  if (loss !== undefined) fail(`${when}: ${loss} (${withoutMark(store, sign)})`);
  await assertStillWorks(store, when);
  return result.refusal !== undefined;
}

/** Writes that fit and writes that cannot, alone and together. Each has a resource of its own. */
function wavesOf(context: Context, limit: number): readonly (readonly OwnWrite[])[] {
  const long = longValue(context, 2_000);
  const room = (context.capabilities.maxBodyBytes - leastBodyBytes) / 2;
  const pieces = Math.floor(Math.min(3 * limit + long.length, maxLargeBytes, room) / long.length);
  const rest = Array.from({ length: pieces - 1 }, (_, piece) => longValue(context, 2_001 + piece));
  const large = [long, ...rest].join("");
  const apply = (name: string, value: string): OwnWrite => ({ verb: "apply", name, value });
  const together = isQuick(context.size) ? [4, 5, 6] : [4, 5, 6, 7, 8, 9, 10, 11];
  return [
    [apply("kept-1", "small")],
    [apply("kept-2", long)],
    [apply("kept-3", large)],
    [apply("added-small", "small")],
    [{ verb: "delete", name: "kept-0" }],
    [apply("added-large", large)],
    together.map((number) => apply(`kept-${number}`, number === 5 ? large : long)),
  ];
}
