/** Fills a store for the tests of its files, and makes sure that its data is in those files. */

import { assertResolves, fail, violate } from "../../../checks/assertions.ts";
import { leastBodyBytes } from "../../../checks/fixtures/fixtures.ts";
import { Random } from "../../../checks/scenarios/random.ts";
import { isWaived } from "../../../checks/waived-rules.ts";
import { isQuick } from "../../../stores/check-settings.ts";
import type { Context, Store } from "../../../stores/context.ts";
import { bytesIn, type Image, listFiles, readImage } from "../../../stores/files/image.ts";
import { backendErrorIn } from "../../../stores/history/fault-judge.ts";
import { errorLine } from "../../../subject/error-line.ts";
import { perform, type State, stateOf } from "../store-state.ts";

/** A closed store, its resources, and its files. */
export interface FilledStore {
  readonly store: Store;
  readonly state: State;
  readonly image: Image;
}

/** Some engines allocate large files in advance, and the suite keeps many copies in memory. */
const maxMebibytes = 64;

const elsewhere = "the store's data is not in files that the suite gave it";

/** Long enough to span an engine's pages and buffers, and hard to compress. */
export function longValue({ seed, capabilities }: Context, number: number): string {
  const length = Math.min(16_000, (capabilities.maxBodyBytes - leastBodyBytes) / 2);
  const count = Math.max(2, Math.floor(length / 8));
  const random = new Random(seed + number);
  const words = Array.from({ length: count }, () => random.below(2 ** 31));
  return `v${words.map((word) => word.toString(16).padStart(8, "0")).join("")}`;
}

export async function fillStore(context: Context): Promise<FilledStore> {
  const store = await context.openAnother();
  const state = new Map<string, string>();
  const fillTo = async (count: number): Promise<void> => {
    while (state.size < count) {
      const name = `kept-${state.size}`;
      // The first write only shows whether the store has files.
      const value = state.size === 0 ? "first" : longValue(context, state.size);
      await assertResolves(perform(store.backend, { verb: "apply", name, value }), `apply ${name}`);
      state.set(name, value);
    }
  };
  const close = async (): Promise<void> => {
    await assertResolves(store.backend.close(), "close");
    const bytes = bytesIn(listFiles(store.place()));
    if (bytes === 0) context.notApplicable(elsewhere);
    if (bytes > maxMebibytes * 2 ** 20)
      context.notApplicable(`the files of a small store exceed ${maxMebibytes} MiB`);
  };
  // An open may move a log into a table or snapshot. Like a store in use, this one then has most of
  // its data there, and a little in the log.
  const total = isQuick(context.size) ? 12 : 24;
  for (const count of [1, (total * 5) / 6]) {
    await fillTo(count);
    await close();
    await assertResolves(store.reopen(), "reopening the store");
  }
  await fillTo(total);
  await close();
  const filled = { store, state, image: readImage(store.place()) };
  const reopened = await assertResolves(store.reopen(), "reopening the store");
  const loss = lossIn(await stateOf(reopened, "after a reopen"), state);
  if (loss !== undefined) violate("CORE-100", `after a close and a reopen, ${loss}`);
  if (!(await followsItsFiles(filled))) context.notApplicable(elsewhere);
  return filled;
}

/** Whether putting the files back undoes later writes. A server's local cache would not. */
async function followsItsFiles({ store, state, image }: FilledStore): Promise<boolean> {
  const deletes = [...state.keys()].map((name) => ({ verb: "delete", name }) as const);
  for (const write of deletes)
    await assertResolves(perform(store.backend, write), `delete ${write.name}`);
  await store.replaceFiles(image, "as before the deletes");
  try {
    const found = await stateOf(await store.reopen(), "from earlier files");
    return lossIn(found, state) === undefined;
  } catch {
    // The files disagree with something that the store keeps elsewhere.
    return false;
  }
}

/**
 * Opens the store as a child process has left it.
 *
 * @param when What happened to that process, for the message of a failure.
 */
export async function stateAfterChild(
  context: Context,
  store: Store,
  when: string,
): Promise<State> {
  try {
    return await stateOf(await store.reopen(), "after that");
  } catch (error) {
    const isLocked = backendErrorIn(error)?.code === "locked";
    if (isLocked && isWaived("DUR-002"))
      context.notApplicable("the lock of a killed process blocks the store, which DUR-002 tests");
    if (isLocked)
      violate("DUR-002", `${when}: its lock still blocks the store: ${errorLine(error)}`, error);
    return fail(`${when}: the store can no longer be read: ${errorLine(error)}`, error);
  }
}

/** How a state falls short of the expected one, without its long values. */
export function lossIn(found: State, expected: State): string | undefined {
  const names = [...expected.keys()];
  const missing = names.filter((name) => !found.has(name));
  if (missing.length > 0)
    return `the store lacks ${missing.length} of its ${expected.size} resources, such as ${missing[0]}`;
  const stale = names.find((name) => found.get(name) !== expected.get(name));
  if (stale !== undefined) return `${stale} does not have its last acknowledged body`;
  const extra = [...found.keys()].find((name) => !expected.has(name));
  return extra === undefined ? undefined : `${extra} is back, although it was deleted`;
}

/** Hides the random part of a scratch store's name, so that equal failures read the same. */
export function withoutMark(store: Store, text: string): string {
  const { mark } = store.place();
  return mark === "" ? text : text.replaceAll(mark, "<store>");
}
