/** CORE-009 and CORE-110 to CORE-113: every verb in every state of a healthy store. */

import type { StoreBackend } from "@engenho/sdk";
import { assert, assertBytes, assertEqual, rejection } from "../../checks/assertions.ts";
import { applyNamed, assertSamples } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { keepsBytes } from "../../checks/fixtures/kind-capabilities.ts";
import {
  applyAll,
  applyRandom,
  closeSecondHandle,
  deleteRandom,
  openHandleDuringWrites,
  optional,
  replaceAll,
  restoreLastSnapshot,
  restoreWhileReading,
  rewriteOne,
  saveListCursors,
  scenario,
  scenarioNeeding,
  switchToNewStore,
  takeSnapshot,
  verifyAllHandles,
  watchAll,
} from "../../checks/scenarios/index.ts";
import { assertVerbsReject } from "../../checks/verb-calls.ts";
import { recordWatch } from "../../checks/watch-recorder.ts";
import type { Context } from "../../stores/context.ts";
import { anyOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { declares } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { assertVerbsWork } from "./verbs-work.ts";

export const stateRequirements: readonly Requirement[] = inSection("states", [
  coreMust({
    id: "CORE-009",
    section: "opening",
    title:
      "While `close` is in progress, every verb rejects with `closed` and outcome `none`, and has no effect.",
    why: "Otherwise a write that starts during `close` is neither awaited nor rejected.",
    fix: "Set the state to `closing` in `close`, before its first `await`.",
    reliesOn: ["CORE-100"],
    check: closingVerbsReject,
  }),
  coreMust({
    id: "CORE-110",
    title: "Every verb works as the first call on a new store.",
    why: "If only one verb initialises the store, the others fail until it is called.",
    fix: "Create tables, directories and caches in `open`.",
    check: scenario(
      ...[
        applyRandom(),
        rewriteOne(),
        saveListCursors(),
        deleteRandom(),
        optional(watchAll()),
        optional(takeSnapshot()),
        optional(restoreLastSnapshot()),
      ].flatMap((first) => [first, switchToNewStore()]),
    ),
  }),
  coreMust({
    id: "CORE-111",
    title:
      "`resourceCount`, `subscriberCount` and `diagnostics` work and agree before, during and after `close`. After `close` they count no watches.",
    why: "Supervisors read these counts during shutdown.",
    fix: "Keep the counts in memory. Remove a watch when it ends, not when it is garbage-collected.",
    check: countsAnswerInEveryState,
  }),
  coreMust({
    id: "CORE-112",
    title:
      "After a store is reopened, every verb works on the new handle and the old handle stays closed.",
    why: "A closed handle that works again writes to a store that it no longer owns.",
    fix: "Keep the open or closed state in the handle, not in a connection or registry that handles share.",
    reliesOn: ["CORE-100"],
    check: closedHandlesStayClosed,
  }),
  coreMust({
    id: "CORE-113",
    title:
      "Opening or closing a second handle, or failing to open one, does not affect the first handle's verbs and watches.",
    why: "A second process must not disturb the one that is already using the store.",
    fix: "Check what a failed `open` cleans up (locks, temporary files), and look for shared resources without reference counts.",
    appliesTo: anyOf(declares("sharing", "exclusive"), declares("sharing", "shared")),
    reliesOn: ["CORE-018"],
    check: scenarioNeeding(
      "reopen",
      optional(watchAll()),
      openHandleDuringWrites(),
      optional(restoreWhileReading({ count: 2 })),
      applyAll(),
      optional(takeSnapshot()),
      verifyAllHandles(),
      closeSecondHandle(),
      replaceAll(),
    ),
  }),
]);

async function closingVerbsReject(context: Context): Promise<void> {
  const { backend, capabilities } = context;
  const fixtures = fixturesOf(backend);
  const kept = await applyNamed(backend, "kept");
  // These writes keep `close` busy.
  const accepted = [..."abcdefgh"].map((name) => rejection(applyNamed(backend, name)));
  let isUnderWay = true;
  const closing = rejection(backend.close()).finally(() => (isUnderWay = false));
  // The first round always runs before `close` can resolve.
  for (let round = 0; round < 3 && isUnderWay; round++) {
    const { state } = backend.diagnostics();
    assert(
      ["closing", "closed"].includes(state),
      `diagnostics().state while close is in progress: expected "closing" or "closed", got "${state}"`,
    );
    const late = fixtures.manifest({ name: "kept", value: "late" });
    await assertVerbsReject(backend, late, "closed", "while close is in progress");
  }
  await closing;
  await Promise.all(accepted);
  if (capabilities.durability === "none") return;
  const { body } = await (await context.reopen()).get(kept.ref, kept.format);
  if (keepsBytes(capabilities, kept.ref.kind))
    assertBytes(
      body,
      kept.body,
      "get after reopening, of a resource that was applied again during close",
    );
}

async function countsAnswerInEveryState({ backend, capabilities }: Context): Promise<void> {
  const fixtures = fixturesOf(backend);
  const { format, body } = fixtures.manifest({ name: "counted" });
  assertCountsAgree(backend, "on a new store");
  await backend.apply(format, body);
  if (capabilities.verbs.includes("watch"))
    await recordWatch(backend, fixtures.kind, undefined, format);
  assertCountsAgree(backend, "with a resource and a watch");
  const closing = rejection(backend.close());
  assertCountsAgree(backend, "while close is in progress");
  await closing;
  assertCountsAgree(backend, "after close");
  assertEqual(backend.subscriberCount(), 0, "subscriberCount after close");
}

function assertCountsAgree(backend: StoreBackend, when: string): void {
  const { resources, subscribers } = backend.diagnostics().counts;
  assertEqual(
    backend.resourceCount(),
    resources,
    `resourceCount ${when}, compared with diagnostics`,
  );
  assertEqual(
    backend.subscriberCount(),
    subscribers,
    `subscriberCount ${when}, compared with diagnostics`,
  );
}

async function closedHandlesStayClosed(context: Context): Promise<void> {
  const { backend: closed, capabilities } = context;
  const kept = await applyNamed(closed, "kept");
  const reopened = await context.openAnew();
  const late = fixturesOf(closed).manifest({ name: "kept", value: "late" });
  await assertVerbsReject(closed, late, "closed", "on the old, closed handle of a reopened store");
  assertEqual(
    closed.diagnostics().state,
    "closed",
    "state of the old, closed handle of a reopened store",
  );
  if (capabilities.durability !== "none")
    await assertSamples(reopened, [kept], " after reopening the store");
  await assertVerbsWork(reopened, "on a reopened store");
}
