/**
 * Opens an exclusive store that another process holds. One child takes both roles in turn, because
 * starting it costs more than all its calls.
 */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { rejection, violate } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { restores, snapshots } from "../../checks/fixtures/snapshot-capabilities.ts";
import { missingWrite } from "../../checks/missing-write.ts";
import { type Opener, startOpener } from "../../checks/processes/opener.ts";
import { wait } from "../../checks/scenarios/pause.ts";
import { isWaived } from "../../checks/waived-rules.ts";
import { isChildRemedy } from "../../stores/children/start-child.ts";
import type { Context, Store } from "../../stores/context.ts";
import { backdateFiles } from "../../stores/files/image.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { ExcusedTimeout } from "../../stores/skip-signal.ts";
import { errorLine } from "../../subject/error-line.ts";
import { pluginAccessOf } from "../../subject/plugin-access.ts";
import { sourceOf } from "../../subject/subject-source.ts";
import { overtakeOpens } from "./overtaken-opens.ts";

/** Longer than any lock's expiry. */
const lockAgeMs = 24 * 60 * 60 * 1_000;

/** A server, or a driver program, may need a moment to release a killed process's lock. */
const releaseWaits = { count: 10, eachMs: 100 };

/** The resources that the child writes before and after the refused opens. */
const written = ["before", "after"] as const;

interface Way {
  readonly name: string;
  readonly open: () => Promise<StoreBackend>;
  /** A reader needs no lock. */
  readonly maySucceed?: true;
}

export async function meetHeldStore(context: Context): Promise<void> {
  const { subject, capabilities, isListed } = context;
  // A smoke run has no time for it, but would report a listed failure as fixed.
  if (currentScope()?.isSmoke === true && !isListed) return;
  if (capabilities.durability === "none") return;
  if (subject.reopen === undefined || sourceOf(subject) === undefined) return;

  const store = await context.openAnother();
  await applyNamed(store.backend, "first");
  const child = await childThatSees(store, "first");
  if (child === undefined)
    return context.note("the lock was tested in one process, because no other sees its stores");
  await holdHere(context, child);
  await overtakeOpens(context, child);
  await holdThere(context, store, child);
}

/** The kill tests report a child that is of no use. */
async function childThatSees(store: Store, name: string): Promise<Opener | undefined> {
  const directory = await store.lendToChildren();
  const child = await startOpener(store).catch((error: unknown) => {
    if (error instanceof ExcusedTimeout && isChildRemedy(error.excuse)) return undefined;
    throw error;
  });
  if (child === undefined) return undefined;
  const situation = "after this process had closed the store";
  await child.run({ do: "open", directory }, situation);
  const failure = await child.attempt({ do: "get", name }, situation);
  await child.run({ do: "close" }, situation);
  return failure === undefined ? child : undefined;
}

/** The child opens the store at each point where a holder may lack or lose its lock. */
async function holdHere(context: Context, child: Opener): Promise<void> {
  const store = await context.openAnother();
  const { directory } = store.hookContext();

  async function assertRefused(holder: string, advice: string): Promise<void> {
    const situation = `while this process held ${holder}`;
    const failure = await child.attempt({ do: "open", directory }, situation);
    if (failure === undefined)
      violate("CORE-017", `a second process opened the exclusive store ${situation}: ${advice}`);
    if (!failure.isLocked) wrongRefusal("a second process's open", failure.error);
  }

  const acrossProcesses = "take a lock that other processes see, and take it in `open`";
  await assertRefused("it after creating it", acrossProcesses);
  await assertRefused("it after one refused open", "a refused open must leave the lock alone");
  await store.reopen();
  await assertRefused("it without having written", acrossProcesses);

  await applyNamed(store.backend, "first");
  // Other requirements test these calls.
  await rejection(store.openAgain());
  const { backend } = store;
  if (snapshots(backend.capabilities) && restores(backend.capabilities))
    await rejection(backend.snapshot().then((snapshot) => backend.restore(snapshot)));
  await assertRefused(
    "it after a refused open of its own and a restore",
    "keep the lock until `close`; a POSIX lock is lost when its process closes any descriptor of the file, or replaces the file",
  );

  await assertOldLockHolds(store, child);
  await store.discard();
}

/** Another process may take over an old lock only if its holder can then no longer write. */
async function assertOldLockHolds(store: Store, child: Opener): Promise<void> {
  const { directory } = store.hookContext();
  const situation = "while the store's lock looked a day old";
  // Native code and driver programs read the real clock.
  backdateFiles(store.place(), lockAgeMs);
  // A server may refuse such a clock with any error.
  const step = { do: "open", directory, clockAheadMs: lockAgeMs } as const;
  if ((await child.attempt(step, situation)) !== undefined) return;
  if ((await rejection(applyNamed(store.backend, "late"))) === undefined)
    violate(
      "CORE-017",
      "a second process took over a lock that looked old, and its holder still wrote: a holder can be paused for any time, so use a lock that ends only with its process",
    );
  await child.run({ do: "close" }, situation);
}

/** This process opens the store in every way. The child's writes must then survive its kill. */
async function holdThere(context: Context, store: Store, child: Opener): Promise<void> {
  const ways = await waysToOpen(context, store);
  await writeUntilKilled(store, child, async () => {
    for (const way of ways) await assertKeptOut(store, way);
  });
  const loss = await lossAfterKill(store);
  if (loss === undefined) return;

  // The kill alone may explain the loss.
  await store.discard();
  const control = await context.openAnother();
  await writeUntilKilled(control, await startOpener(control), async () => {});
  if ((await lossAfterKill(control)) !== undefined) return;
  violate(
    "CORE-017",
    `an open beside the process that held the store has changed it: after that process was killed, ${loss}; take the lock before you recover, repair or remove anything`,
  );
}

async function waysToOpen({ subject }: Context, store: Store): Promise<readonly Way[]> {
  const hookContext = store.hookContext();
  const ways: Way[] = [];
  const scratch = await pluginAccessOf(subject)?.scratchOf(hookContext);
  if (scratch !== undefined) {
    const options = { create: false, readOnly: true, defaultNamespace: "default", onProgress() {} };
    const open = (): Promise<StoreBackend> => scratch.location.open(options);
    ways.push({ name: "a read-only open", open, maySucceed: true });
  }
  const hooks = [
    ["an open without `create`", subject.openExisting?.bind(subject)],
    ["an open", subject.reopen?.bind(subject)],
  ] as const;
  for (const [name, hook] of hooks)
    if (hook !== undefined) ways.push({ name, open: () => hook(hookContext) });
  return ways;
}

async function assertKeptOut(store: Store, { name, open, maySucceed }: Way): Promise<void> {
  const failure = await rejection(store.reopenWith(open));
  if (failure === undefined && maySucceed === true) return await store.backend.close();
  if (failure === undefined)
    violate(
      "CORE-017",
      `${name} succeeded while another process held the exclusive store: take the lock in every open that can write, and let only its holder release it`,
    );
  if (!BackendError.is(failure.value, "locked")) wrongRefusal(name, errorLine(failure.value));
}

function wrongRefusal(open: string, error: string): never {
  violate(
    "CORE-017",
    `${open} of a store that another process held must fail with \`locked\`, but failed with ${error}`,
  );
}

async function writeUntilKilled(
  store: Store,
  child: Opener,
  betweenWrites: () => Promise<void>,
): Promise<void> {
  const directory = await store.lendToChildren();
  const [before, after] = written;
  const situation = "while this process had the store closed";
  await child.run({ do: "open", directory }, situation);
  await child.run({ do: "apply", name: before }, situation);
  await betweenWrites();
  await child.run({ do: "apply", name: after }, "after opens beside the store's holder");
  await child.kill();
}

/** Says what is lost. A dead process's lock is left to DUR-002. */
async function lossAfterKill(store: Store): Promise<string | undefined> {
  if (isWaived("DUR-001") || isWaived("DUR-002")) return undefined;
  for (let waits = 0; waits < releaseWaits.count; waits++) {
    const failure = await rejection(store.reopen());
    if (failure === undefined) return await missingWrite(store.backend, written);
    if (!BackendError.is(failure.value, "locked"))
      return `the store failed to open with ${errorLine(failure.value)}`;
    await wait(releaseWaits.eachMs);
  }
  return undefined;
}
