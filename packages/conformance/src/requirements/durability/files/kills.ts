/** DUR-026: a kill at each change of a store's files, from its open to its close. */

import { fail } from "../../../checks/assertions.ts";
import { assertStillWorks } from "../../../checks/still-works.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import type { KillImage, Lifecycle } from "../../../stores/files/messages.ts";
import { ExcusedTimeout } from "../../../stores/skip-signal.ts";
import { recoveryTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { callOf, type OwnWrite } from "../killed.ts";
import { afterWrite, nameOf, type State } from "../store-state.ts";
import { halfCreatedStoresKeepWrites } from "./creation-kills.ts";
import {
  type FilledStore,
  fillStore,
  longValue,
  lossIn,
  stateAfterChild,
  withoutMark,
} from "./filled-store.ts";

export async function killsLoseNothing(context: Context): Promise<void> {
  const filled = await fillStore(context);
  const isShort = isQuick(context.size);
  // More old versions than resources, which is when many engines compact.
  const writes = writesOf(context, isShort ? 4 : filled.state.size + 8);
  const idleMs = isShort ? 200 : Math.min(context.full ? 6_000 : 2_000, recoveryTimeoutMs() / 3);
  const crashed = await checkLifecycle(context, filled, { writes, idleMs, opening: "opened" });
  if (isShort) return;
  const opening = "recovered from an earlier kill";
  if (crashed !== undefined)
    await checkLifecycle(context, crashed, { writes: [], idleMs: 0, opening });
  await halfCreatedStoresKeepWrites(context, filled.store);
}

function writesOf(context: Context, count: number): readonly OwnWrite[] {
  return Array.from({ length: count }, (_, number): OwnWrite => {
    if (number === 1) return { verb: "delete", name: "kept-0" };
    const name = number === 2 ? "added" : `kept-${1 + (number % 5)}`;
    return { verb: "apply", name, value: longValue(context, 1_000 + number) };
  });
}

interface Plan {
  readonly writes: readonly OwnWrite[];
  readonly idleMs: number;
  /** What the store does in its open, to follow "while the store". */
  readonly opening: string;
}

/** Returns the store as the last kill during a write left it. */
async function checkLifecycle(
  context: Context,
  { store, state, image }: FilledStore,
  plan: Plan,
): Promise<FilledStore | undefined> {
  const { writes, idleMs } = plan;
  const job: Lifecycle = {
    type: "lifecycle",
    calls: writes.map((write) => callOf(store.backend, write)),
    idleMs,
    imagesPerChange: isQuick(context.size) ? 1 : context.full ? 12 : 4,
  };
  await store.replaceFiles(image, "as before the child process");
  const { images = [], error } = await store.inChildProcess((child) => child.run(job));
  const stateAfter = (count: number): State =>
    writes.slice(0, count).reduce<State>(afterWrite, state);
  let crashed: FilledStore | undefined;
  for (const kill of images) {
    const { phase, acknowledged } = kill;
    const when = withoutMark(store, describeKill(kill, plan));
    await store.replaceFiles(kill.image, "as the kill left them");
    const found = await stateAfterChild(context, store, when);
    const loss = lossIn(found, stateAfter(acknowledged));
    const hasNextWrite =
      phase === "write" && lossIn(found, stateAfter(acknowledged + 1)) === undefined;
    if (loss !== undefined && !hasNextWrite) fail(`${when}: ${loss}`);
    // A lock or a temporary file may block only the resource of the interrupted write.
    await assertStillWorks(store, when, writes[acknowledged]?.name);
    if (phase === "write") crashed = { store, state: found, image: kill.image };
  }
  if (error !== undefined) {
    const excuse = "the suite pauses that process, which may be the cause";
    throw new ExcusedTimeout(`the child process did not finish: ${error}`, excuse);
  }
  if (writes.length > 0 && images.length === 0)
    context.notApplicable("writes change no name, size or time of the store's files");
  return crashed;
}

function describeKill(
  { phase, acknowledged, changes }: KillImage,
  { writes, opening }: Plan,
): string {
  const write = writes[acknowledged];
  const phases: Record<KillImage["phase"], string> = {
    open: `while the store ${opening}`,
    write: `during "${write && nameOf(write)}"`,
    idle: "while the store was idle",
    close: "while the store closed",
  };
  const shown = changes.slice(0, 3).map(({ text }) => text);
  if (changes.length > 3) shown.push(`${changes.length - 3} more changed`);
  return `the process was killed ${phases[phase]}, just after ${shown.join(" and ")}`;
}
