/** CORE-114 to CORE-116: failed stores. */

import { assert, assertEqual, assertResolves, rejection } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import type { Manifest } from "../../checks/fixtures/fixtures.ts";
import { assertKept } from "../../checks/kept-fields.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { coreMust, inSection } from "../chapters.ts";
import { hasHook } from "../conditions.ts";
import { failStore } from "../fail-store.ts";
import type { Requirement } from "../requirement.ts";
import { assertVerbsWork } from "./verbs-work.ts";

export const failureRequirements: readonly Requirement[] = inSection("states", [
  coreMust({
    id: "CORE-114",
    title:
      "Once a store has failed, every verb rejects with `unavailable`, outcome `none` and `retryable: false`.",
    why: "After a failure the stored state is unknown, and further writes can make it worse.",
    fix: "Throw a `StoreFailedError` from the driver, or set a failed state that every verb checks first.",
    appliesTo: hasHook("fail"),
    check: failedVerbsReject,
  }),
  coreMust({
    id: "CORE-115",
    title:
      "After a store has failed, `diagnostics` reports the state `failed` and a `lastError`, and the counts still work.",
    why: "Operators need to see that the store must be reopened.",
    fix: "When the store fails, save the state and the error message for `diagnostics`.",
    appliesTo: hasHook("fail"),
    check: failureIsReported,
  }),
  coreMust({
    id: "CORE-116",
    title:
      "A failed store can be closed. After it is reopened, it has every acknowledged write and every verb works.",
    why: "If a failed store cannot be closed, recovery requires killing the process.",
    fix: "Make `close` release everything without writing, and make `open` recover acknowledged writes.",
    appliesTo: hasHook("fail"),
    reliesOn: ["CORE-100"],
    check: failedStoresReopen,
  }),
]);

async function failureIsReported(context: Context): Promise<void> {
  const { backend } = context;
  await failWithResource(context);
  const { state, lastError, counts } = backend.diagnostics();
  assertEqual(state, "failed", "state of a failed store");
  assert(typeof lastError === "string" && lastError !== "", "a failed store has no lastError");
  assertEqual(backend.resourceCount(), counts.resources, "resourceCount of a failed store");
  assertEqual(backend.subscriberCount(), counts.subscribers, "subscriberCount of a failed store");
}

async function failedStoresReopen(context: Context): Promise<void> {
  const { backend, capabilities } = context;
  const kept = await failWithResource(context);
  await withResultTimeout(backend.close(), "close of a failed store did not resolve");
  assertEqual(backend.diagnostics().state, "closed", "state of a failed store after close");
  const reopened = await context.openAnew();
  if (capabilities.durability !== "none") {
    const what = "get of a resource acknowledged before the failure";
    const read = await assertResolves(reopened.get(kept.ref, kept.format), what);
    assertKept(capabilities, kept, read, what);
  }
  await assertVerbsWork(reopened, "on a store reopened after a failure");
  const other = await context.openAnother();
  await other.fail();
  const failing = [..."abcd"].map((name) => rejection(applyNamed(other.backend, name)));
  const closing = rejection(other.backend.close());
  await Promise.race(failing);
  await assertVerbsReject(other.backend, kept, "closed", "on a store that failed while closing");
  await closing;
}

/** Applies and reads one resource, then makes the store fail. */
async function failWithResource(context: Context): Promise<Manifest> {
  const kept = await applyNamed(context.backend, "kept");
  for (const { call } of verbCalls(kept).filter(isRead)) await rejection(call(context.backend));
  await failStore(context);
  return kept;
}

async function failedVerbsReject(context: Context): Promise<void> {
  const kept = await failWithResource(context);
  await assertVerbsReject(context.backend, kept, "unavailable", "on a failed store");
}
