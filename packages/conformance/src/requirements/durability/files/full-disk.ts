/** DUR-028 and DUR-029: what a store does when the disk refuses its writes, and afterwards. */

import { fail } from "../../../checks/assertions.ts";
import { leastBodyBytes } from "../../../checks/fixtures/fixtures.ts";
import { restores } from "../../../checks/fixtures/snapshot-capabilities.ts";
import { assertStillWorks } from "../../../checks/still-works.ts";
import { isWaived } from "../../../checks/waived-rules.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import {
  type Room,
  type WavesJob,
  type WavesResult,
  writeUnderLimit,
} from "../../../stores/files/write-waves.ts";
import type { ScriptCall } from "../../../stores/kill/script.ts";
import { formatDuration } from "../../../stores/timing/deadline.ts";
import { recoveryTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { callOf, type OwnWrite } from "../killed.ts";
import { afterWrite, snapshotOf, type State } from "../store-state.ts";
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

/** DUR-028 does not demand that writes resume, so it waits only this long for them. */
const briefPatienceMs = 2_000;

/** What a child process writes, and how large its files may grow. */
interface Plan {
  /** Without a limit, the disk refuses new files instead, once the store is open. */
  readonly limit: number | undefined;
  readonly waves: readonly (readonly OwnWrite[])[];
  /** The writes that follow the first refusal, once the limit is lifted. */
  readonly withRoom?: readonly OwnWrite[];
}

/** No resource is written twice in a plan. Applies can be repeated after an unknown outcome. */
const writesWithRoom: readonly OwnWrite[] = [
  { verb: "apply", name: "added-with-room", value: "small" },
  { verb: "apply", name: "kept-0", value: "small" },
];

/** That writes survive a kill, and that its lock does not. */
const killRules = ["DUR-001", "DUR-002"] as const;

const noLimitReached = "no write reached a limit on file size under which the subject loads";

export async function fullDiskLosesNothing(context: Context): Promise<void> {
  const filled = await fillStore(context);
  const [roomy, tight] = limitsOf(context, filled);
  const reachesLimit = async (limit: number): Promise<boolean> => {
    const result = await checkPlan(context, filled, { limit, waves: wavesOf(context, limit) });
    return result?.refusal !== undefined;
  };
  const reached = (await reachesLimit(roomy)) ? [roomy] : [];
  const hasLargeFile = largestFile(filled) > 2 * longValue(context, 0).length;
  if ((reached.length === 0 || hasLargeFile) && (await reachesLimit(tight))) reached.push(tight);
  if (reached[0] === undefined) context.notApplicable(noLimitReached);
  await checkWritesWithRoom(context, filled, reached[0]);
  if (!isQuick(context.size))
    await checkPlan(context, filled, { limit: undefined, waves: wavesOf(context, roomy) });
  if (restores(context.capabilities)) await checkRestore(context, filled, reached[0]);
}

async function checkWritesWithRoom(
  context: Context,
  filled: FilledStore,
  limit: number,
): Promise<void> {
  const untested = "a disk that gets room again was not tested";
  const waived = killRules.find((id) => isWaived(id));
  if (waived !== undefined) return context.note(`${untested}: that needs a kill, like ${waived}`);
  const result = await checkPlan(context, filled, planWithRoom(context, limit));
  if (result?.room?.isLifted !== true) context.note(`${untested}: ${whyNoRoom(result?.room)}`);
}

async function checkRestore(context: Context, filled: FilledStore, limit: number): Promise<void> {
  const { store, state } = filled;
  // These writes did not fit one by one.
  const restored = wavesOf(context, limit).flat().reduce<State>(afterWrite, state);
  const snapshot = snapshotOf(store.backend, restored);
  const job: WavesJob = { waves: [[{ verb: "restore", snapshot }]], patienceMs: 0 };
  const result = await runJob(filled, job, limit);
  if (result === undefined) return;

  const hasResolved = result.acknowledged.has(0);
  const when = `a restore ${hasResolved ? "resolved" : "failed"} ${situationOf({ limit })}`;
  const found = await stateAfterChild(context, store, when);
  const loss = lossIn(found, hasResolved ? restored : halfRestored(found, state, restored));
  if (loss !== undefined) fail(`${when}: after a reopen, ${loss}`);
}

/** The state before a restore, with those of its changes that were found. */
function halfRestored(found: State, before: State, restored: State): State {
  const expected = new Map(before);
  for (const name of new Set([...before.keys(), ...restored.keys()])) {
    const value = restored.get(name);
    if (found.get(name) !== value) continue;
    if (value === undefined) expected.delete(name);
    else expected.set(name, value);
  }
  return expected;
}

function situationOf({ limit }: Pick<Plan, "limit">): string {
  return limit === undefined
    ? "while node:fs could create no file, as on a disk without free inodes"
    : `while no file could grow beyond ${limit} bytes, as on a full disk`;
}

export async function writesResumeWithRoom(context: Context): Promise<void> {
  const filled = await fillStore(context);
  const patienceMs = recoveryTimeoutMs();
  let room: Room | undefined;
  for (const limit of limitsOf(context, filled))
    room ??= (await runPlan(filled, planWithRoom(context, limit), patienceMs))?.room;
  if (room?.isLifted !== true) context.notApplicable(whyNoRoom(room));
  if (room.refusal !== undefined)
    fail(
      `a full disk had room again, but the store went on refusing writes for ${formatDuration(patienceMs)} (--timeout), and its state was not "failed": ${withoutMark(filled.store, room.refusal)}`,
    );
}

function whyNoRoom(room: Room | undefined): string {
  return room === undefined
    ? "no open store rejected a write at a limit on file size"
    : "lifting a limit on file size needs Linux and prlimit";
}

/** Under the first limit, a few writes fit. Under the second, the largest file cannot be copied. */
function limitsOf(context: Context, filled: FilledStore): readonly [number, number] {
  const largest = largestFile(filled);
  const inBlocks = (bytes: number): number => Math.ceil(bytes / 512) * 512;
  return [inBlocks(largest + 1.5 * longValue(context, 0).length), inBlocks(largest / 2)];
}

function largestFile({ image }: FilledStore): number {
  return Math.max(...[...image.values()].map(({ bytes }) => bytes.length));
}

function planWithRoom(context: Context, limit: number): Plan {
  const waves = wavesOf(context, limit).filter(([write]) => write?.verb === "apply");
  return { limit, waves, withRoom: writesWithRoom };
}

async function runPlan(
  filled: FilledStore,
  { limit, waves, withRoom }: Plan,
  patienceMs: number,
): Promise<WavesResult | undefined> {
  const callsOf = (writes: readonly OwnWrite[]): ScriptCall[] =>
    writes.map((write) => callOf(filled.store.backend, write));
  const job: WavesJob = {
    waves: waves.map(callsOf),
    withRoom: withRoom && callsOf(withRoom),
    patienceMs,
    refusesNewFiles: limit === undefined,
  };
  return await runJob(filled, job, limit);
}

/** Each job starts from its own copy of the filled store's files. */
async function runJob(
  { store, image }: FilledStore,
  job: WavesJob,
  limit: number | undefined,
): Promise<WavesResult | undefined> {
  await store.replaceFiles(image, "as before the child process");
  // This keeps the calls that filled the store out of the trace of a failure.
  await store.lendToChildren();
  return await writeUnderLimit(store, job, limit);
}

/** Runs the plan, and fails unless the store then opens with every acknowledged write. */
async function checkPlan(
  context: Context,
  filled: FilledStore,
  plan: Plan,
): Promise<WavesResult | undefined> {
  const { store, state } = filled;
  const result = await runPlan(filled, plan, briefPatienceMs);
  if (result === undefined) return undefined;

  const sign = result.refusal === undefined ? "no call failed" : result.refusal;
  const sequel = result.room?.isLifted ? ", wrote on when there was room, and was killed" : "";
  const when = `a process wrote ${situationOf(plan)}${sequel}`;
  const found = await stateAfterChild(context, store, when);
  const writes = [...plan.waves.flat(), ...(plan.withRoom ?? [])];
  // A write that was not acknowledged may have happened.
  const happened = writes.filter((write, call) => {
    const value = write.verb === "apply" ? write.value : undefined;
    return result.acknowledged.has(call) || found.get(write.name) === value;
  });
  const loss = lossIn(found, happened.reduce<State>(afterWrite, state));
  if (loss !== undefined)
    fail(
      `${when}: ${loss} (${withoutMark(store, sign)}); its writes: ${describeWrites(writes, result)}`,
    );
  await assertStillWorks(store, when);
  return result;
}

function describeWrites(writes: readonly OwnWrite[], result: WavesResult): string {
  const settled = writes.flatMap(({ verb, name }, call) => {
    if (result.acknowledged.has(call)) return `${verb} ${name} → ok`;
    return result.rejected.has(call) ? `${verb} ${name} → rejected` : [];
  });
  return settled.join(", ") || "none settled";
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
