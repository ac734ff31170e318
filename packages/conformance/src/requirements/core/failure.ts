/** CORE 114–116: stores that have failed and must be opened anew. */

import { applyNamed } from "../../fixtures/apply-manifests.ts";
import { assert, assertEqual, assertResolves, rejection } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import type { Manifest } from "../../fixtures/fixtures.ts";
import { assertKept } from "../../checkers/kept-fields.ts";
import { withPatience } from "../../runner/patience.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checkers/verb-calls.ts";
import { coreMust } from "../chapters.ts";
import { canFail, failStore } from "../fail-store.ts";
import type { Requirement } from "../requirement.ts";
import { assertVerbsWork } from "./verbs-work.ts";

export const failureRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-114",
    title:
      "Once a store has failed, every verb rejects with `unavailable`, outcome `none`, and says that a retry does not help.",
    why: "After a failure nobody can vouch for what is stored, and a write that seems to work makes it worse.",
    fix: "Throw a `StoreFailedError` from the driver, or set a failed state that every verb checks first.",
    appliesTo: canFail,
    check: failedVerbsReject,
  }),
  coreMust({
    id: "CORE-115",
    title:
      "A store that has failed says so: `diagnostics` has the state `failed` and a `lastError`, and the counts still answer.",
    why: "An operator must find out from outside that the store needs to be opened anew.",
    fix: "Keep the state and the error's one line for `diagnostics` when the store fails.",
    appliesTo: canFail,
    check: failedStoresSaySo,
  }),
  coreMust({
    id: "CORE-116",
    title:
      "A store that has failed can be closed; opened anew, it has every write that was acknowledged and takes every verb.",
    why: "A store that cannot be closed after a failure cannot be repaired without killing the process.",
    fix: "Let `close` free everything without writing, and let `open` recover what was acknowledged.",
    appliesTo: canFail,
    check: failedStoresOpenAnew,
  }),
];

async function failedStoresSaySo(context: CheckContext): Promise<void> {
  const { backend } = context;
  await failWithResource(context);
  const { state, lastError, counts } = backend.diagnostics();
  assertEqual(state, "failed", "state of a failed store");
  assert(typeof lastError === "string" && lastError !== "", "a failed store has no lastError");
  assertEqual(backend.resourceCount(), counts.resources, "resourceCount of a failed store");
  assertEqual(backend.subscriberCount(), counts.subscribers, "subscriberCount of a failed store");
}

async function failedStoresOpenAnew(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const kept = await failWithResource(context);
  await withPatience(backend.close(), "close of a failed store did not resolve");
  assertEqual(backend.diagnostics().state, "closed", "state of a failed store after close");
  const reopened = await context.openAnew();
  if (capabilities.durability !== "none") {
    const what = "get of what was acknowledged before the failure";
    const read = await assertResolves(reopened.get(kept.ref, kept.format), what);
    assertKept(capabilities, kept, read, what);
  }
  await assertVerbsWork(reopened, "on a store opened anew after a failure");
  const other = await context.openAnother();
  await other.fail();
  const failing = [..."abcd"].map((name) => rejection(applyNamed(other.backend, name)));
  const closing = rejection(other.backend.close());
  await Promise.race(failing);
  await assertVerbsReject(other.backend, kept, "closed", "of a store that fails while it closes");
  await closing;
}

/** Gives the store a resource, which is read, and has it fail. */
async function failWithResource(context: CheckContext): Promise<Manifest> {
  const kept = await applyNamed(context.backend, "kept");
  for (const { call } of verbCalls(kept).filter(isRead)) await rejection(call(context.backend));
  await failStore(context);
  return kept;
}

async function failedVerbsReject(context: CheckContext): Promise<void> {
  const kept = await failWithResource(context);
  await assertVerbsReject(context.backend, kept, "unavailable", "of a failed store");
}
