/** Fills a store with the previous version, and opens it with the new one. */

import { BackendError, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { fail, rejection } from "../../../checks/assertions.ts";
import { fixturesOf, type Manifest } from "../../../checks/fixtures/fixtures.ts";
import { restores } from "../../../checks/fixtures/snapshot-capabilities.ts";
import { snapshotEntry } from "../../../checks/fixtures/snapshot-entry.ts";
import { mapConcurrently } from "../../../checks/map-concurrently.ts";
import { enforcing } from "../../../checks/violations.ts";
import { type Command, reopenAs, withOptions } from "../../../checks/ways-to-open.ts";
import type { Context, Store } from "../../../stores/context.ts";
import { listFiles } from "../../../stores/files/image.ts";
import { isSkip } from "../../../stores/skip-signal.ts";
import { errorLine } from "../../../subject/error-line.ts";
import { callsAtOnce, type Contents, isKept, lossInReadable } from "./contents.ts";

/** A store that only the previous version has opened. Its handle is still open. */
export interface OldStore {
  readonly store: Store;
  readonly contents: Contents;
}

interface Filling {
  /** The number of ordinary resources. */
  readonly count: number;
  /** The number of further resources, which a restore brings in if it can. */
  readonly restored?: number;
  /** Resources that come first, and that the previous version may refuse or lose. */
  readonly unusual?: (previous: StoreBackend) => readonly Manifest[];
}

/** Enough resources to tell whether each gets a file. */
const sampleSize = 50;

export async function fillOldStore(
  context: Context,
  { count, restored = 0, unusual }: Filling,
): Promise<OldStore> {
  return await withPrevious(context, async (store) => {
    const fixtures = fixturesOf(store.backend);
    const apply = ({ format, body }: Manifest): Promise<unknown> =>
      store.backend.apply(format, body);
    const bulk = await restoreMany(context, store, restored);
    const tried = unusual?.(store.backend) ?? [];
    await mapConcurrently(tried, callsAtOnce, (each) => rejection(apply(each)));
    const ordinary = Array.from({ length: count }, (_, value) =>
      fixtures.manifest({ name: `old-${value}`, value }),
    );
    const gone = fixtures.manifest({ name: "old-deleted" });
    await mapConcurrently([gone, ...ordinary.slice(1)], callsAtOnce, apply);
    // An open may move a log into a table. Like a store in use, this one then has data in both.
    await store.reopenPrevious();
    const areKept = await mapConcurrently(tried, callsAtOnce, (each) =>
      isKept(store.backend, each).catch(() => false),
    );
    for (const each of ordinary.slice(0, 1)) await apply(each);
    await store.backend.delete(gone.ref);
    const kept = tried.filter((_, index) => areKept[index]);
    if (kept.length < tried.length)
      context.note(
        `the previous version did not keep ${tried.length - kept.length} unusual resources`,
      );
    return { store, contents: { stored: [...kept, ...ordinary, ...bulk], deleted: [gone.ref] } };
  });
}

/** Returns the restored manifests. A write or a file for each of them takes long. */
async function restoreMany(
  context: Context,
  store: Store,
  count: number,
): Promise<readonly Manifest[]> {
  const { backend } = store;
  const { capabilities, subject, full } = context;
  const isAffordable =
    capabilities.restore === "atomic" || (full && subject.endpoint === undefined);
  if (count === 0 || !restores(capabilities) || !isAffordable) return [];
  const manifests = Array.from({ length: count }, (_, value) =>
    fixturesOf(backend).manifest({ name: `restored-${value}`, value }),
  );
  const restore = (some: readonly Manifest[]): Promise<unknown> =>
    backend.restore(encodeSnapshot(some.map(snapshotEntry)));
  const sample = manifests.slice(0, sampleSize);
  await restore(sample);
  if (!full && listFiles(store.place()).size >= sampleSize) return sample;
  const failure = await rejection(restore(manifests));
  if (failure === undefined) return manifests;
  if (!BackendError.is(failure.value, "too_large")) throw failure.value;
  return sample;
}

/** Creates a store with the previous version. Its errors skip the check, as it cannot change. */
export async function withPrevious<T>(
  context: Context,
  fill: (store: Store) => Promise<T>,
): Promise<T> {
  const store = await context.prepareRelayed();
  try {
    await store.reopenPrevious();
    return await fill(store);
  } catch (error) {
    if (isSkip(error)) throw error;
    return context.skip(
      `the previous version could not fill a scratch store: ${errorLine(error)}; if all stores share one layout version, give each scratch store tables of its own`,
    );
  }
}

/** Opens the store with the new version. Returns the error if that asks for a migration. */
export async function upgradeRefusal(
  { subject }: Context,
  store: Store,
  command: Command,
): Promise<BackendError | undefined> {
  const failure = await rejection(reopenAs(subject, store, command));
  if (failure === undefined) return undefined;
  if (BackendError.is(failure.value, "unsupported")) return failure.value;
  return fail(
    `opening a store of the previous version${withOptions(subject, command)} failed with another code than "unsupported": ${errorLine(failure.value)}`,
    failure.value,
  );
}

/** For checks that need an upgraded store. */
export async function upgrade(context: Context, store: Store): Promise<StoreBackend> {
  if ((await upgradeRefusal(context, store, "apply")) !== undefined)
    context.notApplicable("the new version refuses the stores of the previous one");
  return store.backend;
}

/** Fails unless the store's handle has these contents. */
export async function assertContents(
  { backend }: Store,
  contents: Contents,
  when: string,
): Promise<void> {
  const loss = await lossInReadable(backend, contents, when);
  if (loss !== undefined) fail(`${when}: ${loss}`);
}

/** Upgrades a store, and blames DUR-031 if that alone loses something. */
export async function upgradeIntact(
  context: Context,
  { store, contents }: OldStore,
): Promise<void> {
  await enforcing("DUR-031", async () => {
    await upgrade(context, store);
    await assertContents(store, contents, "after the upgrade");
  });
}
