/** CORE-026 to CORE-028: opens that fail, and closes that follow at once. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { assertEqual, assertRejects, rejection } from "../../checkers/assertions.ts";
import { feedOf, interrupt, interruptStages, reopenAfterFault } from "../../checkers/outages.ts";
import { applyAtOnce, applyNamed } from "../../fixtures/apply-manifests.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { isQuickMode } from "../../runner/check-settings.ts";
import {
  hitLimit,
  resultTimeoutMs,
  withRecoveryTimeout,
} from "../../runner/timing/result-timeout.ts";
import { throughRelay } from "../../scenarios/index.ts";
import { notApplicable } from "../../scenarios/not-applicable.ts";
import { wait } from "../../scenarios/pause.ts";
import { allOf } from "../applicability.ts";
import { coreMust } from "../chapters.ts";
import { canDisconnect, declares, hasHook, outlivesHandle } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const openingRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-026",
    title:
      "If opening with `create: false` rejects for a missing store, the code is `not_found`, nothing is created, and no connection stays open.",
    why: "A mistyped address must give a clear error, and the program must be able to exit after it.",
    fix: "Look for the store before you create anything. Close the connection if anything throws before `createBackend` has the Driver.",
    appliesTo: hasHook("openExisting"),
    check: missingStoresStayMissing,
  }),
  coreMust({
    id: "CORE-027",
    title:
      "If the connection breaks while a store opens, the open rejects and releases everything, or the handle has every resource.",
    why: "A load that mistakes an error for the end of the data makes resources look deleted.",
    fix: "Let errors of `load` propagate, including those that end an iteration. Close connections and release the lock when opening fails.",
    appliesTo: allOf(canDisconnect, outlivesHandle),
    check: throughRelay(interruptedOpensAreComplete),
  }),
  coreMust({
    id: "CORE-028",
    title: "A Driver's `changes` ends when its signal is aborted, even before its first event.",
    why: "Otherwise `close` waits for its time limit, and every short command takes ten seconds longer.",
    fix: "Check `signal.aborted` after each `await`. A listener that is added after the abort is never called.",
    appliesTo: declares("externalWrites", true),
    check: throughRelay(streamsEndOnAbort),
  }),
];

async function missingStoresStayMissing(context: CheckContext): Promise<void> {
  const open = (): Promise<StoreBackend> =>
    context.openMissing?.() ?? context.skip("the runner cannot open a missing store");
  const first = open();
  if ((await rejection(first)) === undefined) {
    const reason = "with create: false, a store that does not exist opens as an empty one";
    context.note?.(reason);
    notApplicable(context, reason);
  }
  const what = "opening a missing store with create: false";
  await assertRejects(first, "not_found", what);
  await assertRejects(
    open(),
    "not_found",
    `${what} again, which shows if the first time created it`,
  );
}

/** A handshake can take several requests before the load begins. */
const mostRequestsOfOpen = 24;

async function interruptedOpensAreComplete(context: CheckContext): Promise<void> {
  const store = await context.openAnother();
  const fixtures = fixturesOf(store.backend);
  // More than the smallest common page, so that the connection can break between two pages.
  const length = isQuickMode(context.lives) ? 3 : 110;
  const names = Array.from({ length }, (_, i) => `kept-${1_000 + i}`);
  await applyAtOnce(
    store.backend,
    names.map((name) => fixtures.manifest({ name })),
  );
  // Without durability, a shared store may end with its last handle.
  if (context.capabilities.durability === "none") await store.openAgain();

  const stages = store.relay === undefined ? interruptStages : mostRequestsOfOpen;
  for (let stage = 0; stage < stages; stage++) {
    await store.backend.close();
    const { call, when, isBeyondEnd } = await interrupt(store, stage, () => store.reopen());
    const failure = await withRecoveryTimeout(rejection(call), `an open ${when} did not settle`);
    if (failure !== undefined) await reopenAfterFault(store);
    const listing = store.backend.list(fixtures.kind, undefined, fixtures.format);
    // An error is honest. Only a wrong result is not.
    if (!BackendError.is((await rejection(listing))?.value)) {
      const found = (await listing).items.map(({ ref }) => ref.name);
      assertEqual(found, names, `the resources after an open ${when}`);
    }
    if (isBeyondEnd) return;
  }
}

async function streamsEndOnAbort(context: CheckContext): Promise<void> {
  if (context.backend.diagnostics()["feed"] === undefined)
    notApplicable(context, "the backend does not report on a Driver's change stream");
  const close = async (backend: StoreBackend, when: string): Promise<void> => {
    await backend.close();
    if (feedOf(backend).ignoredAbort !== true) return;
    const what = `the driver's changes() did not end after its signal was aborted by a close ${when}`;
    hitLimit(`${what}, so the close waited for closeTimeoutMs`, 2 * resultTimeoutMs());
  };
  await close((await context.openAnother()).backend, "right after opening");

  const idle = await context.openAnother();
  await applyNamed(idle.backend, "before-close");
  await wait(50);
  await close(idle.backend, "of an idle handle");

  // A subject's `disconnect` may hold the stream by means that no driver could abort.
  if (idle.relay === undefined) return;
  const { backend, relay } = await context.openAnother();
  relay?.block();
  await wait(100);
  await close(backend, "while the server was unreachable");
}
