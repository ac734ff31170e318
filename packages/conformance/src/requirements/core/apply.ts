/** Core requirements for `apply` and `delete`. */

import { assertEqual, assertRejects } from "../../checks/assertions.ts";
import { maxBodyBytesOf } from "../../checks/fixtures/kind-capabilities.ts";
import {
  applyAll,
  applyManySizes,
  applyOtherEncodings,
  deleteMany,
  deleteOne,
  makeInvalidCalls,
  reapplyAll,
  recreateSome,
  repeat,
  replaceAll,
  revertAndRecreate,
  rewriteOne,
  scenario,
  tryPreconditions,
  verifyAll,
  writeEveryFormat,
  writeSameNameEverywhere,
  writeWithoutWaiting,
} from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { coreMust, inSection } from "../chapters.ts";
import { supportsPreconditions } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { malformedManifests } from "./malformed-manifests.ts";

export const applyRequirements: readonly Requirement[] = inSection("apply", [
  coreMust({
    id: "CORE-040",
    title:
      "`apply` returns the operation (`created`, `replaced` or `unchanged`), the full reference, and the revision that later reads show.",
    why: "Callers report the operation and use the revision in their next conditional write. A wrong revision causes false conflicts.",
    fix: "Return the stored revision, and the reference with the kind's default namespace filled in.",
    check: scenario(applyAll(), reapplyAll(), replaceAll()),
  }),
  coreMust({
    id: "CORE-041",
    title:
      "Applying the stored bytes again returns `unchanged` and keeps the revision. Applying the same bytes in another format replaces the resource.",
    why: "Reconcilers apply the same manifest every few seconds. A new revision each time would wake every watcher for nothing.",
    fix: "Compare the new envelope, including its format, with the stored one. Do it after checking preconditions and before writing.",
    reliesOn: ["CORE-065"],
    check: scenario(applyAll(), reapplyAll(), applyOtherEncodings()),
  }),
  coreMust({
    id: "CORE-042",
    title: "`apply` replaces the whole resource: nothing of the previous body remains.",
    why: "A field removed from a manifest must disappear. A merge would keep it in effect.",
    fix: "Write the whole body. Do not deep-merge or update single columns.",
    check: scenario(applyAll(), applyManySizes({ maxKiB: 2 }), replaceAll()),
  }),
  coreMust({
    id: "CORE-043",
    title:
      "Every change gives a resource a revision that it never had before, even if the content changes back or the resource is deleted and recreated.",
    why: "If a revision repeats, a stale `ifRevision` is accepted and an update is lost.",
    fix: "Use a store-wide counter that never decreases, or random bits. Do not use a hash of the body or a counter per resource.",
    check: scenario(revertAndRecreate(), revertAndRecreate()),
  }),
  coreMust({
    id: "CORE-049",
    title:
      "A body that is not a valid manifest is rejected with `invalid_manifest` and outcome `none`. This covers syntax errors, multiple documents, duplicate keys, alias bombs, empty bodies, and a missing apiVersion, kind or name.",
    why: "An invalid manifest can never be read back correctly, and only the writer can fix it.",
    fix: "Use the SDK's adapters. By default, many parsers accept duplicate keys, multiple documents and alias bombs.",
    check: malformedManifestsAreRejected,
  }),
  coreMust({
    id: "CORE-050",
    title: "A rejected `apply` leaves the resource, its revision and the resource count unchanged.",
    why: "A caller does not undo a write that was rejected, so any effect would stay unnoticed.",
    fix: "Validate everything before the first write, and update memory only after the system confirms the write.",
    check: scenario(makeInvalidCalls(), makeInvalidCalls()),
  }),
  coreMust({
    id: "CORE-051",
    title:
      "Once `apply` or `delete` has resolved, every later `get`, `list` and `resourceCount` on that handle reflects it.",
    why: "A caller that cannot see its own write repeats it.",
    fix: "Resolve only after the cache or index that serves reads has the change. Invalidate cached reads on every write.",
    check: scenario(
      writeEveryFormat({ readBy: "reads" }),
      applyAll(),
      verifyAll(),
      deleteMany({ count: 5 }),
    ),
  }),
  coreMust({
    id: "CORE-052",
    title:
      "Concurrent writes to one resource through one handle take effect in the order of the calls.",
    why: "A caller that writes v1 and then v2 without waiting expects v2 to remain.",
    fix: "Queue the writes to each resource in call order. An `await` before the queue can reorder them.",
    check: scenario(...repeat(3, writeWithoutWaiting({ count: 12 }))),
  }),
  coreMust({
    id: "CORE-080",
    section: "delete",
    title:
      "Once `delete` has resolved, the resource is absent from `get`, `list` and `resourceCount`. Deleting it again rejects with `not_found`.",
    why: "If a resolved delete is still pending, the next create fails or is removed.",
    fix: "Resolve only when the system has removed the resource. If removal is asynchronous, wait for it to finish.",
    check: scenario(rewriteOne(), deleteOne(), deleteOne()),
  }),
  coreMust({
    id: "CORE-081",
    section: "delete",
    title:
      "`delete` removes only the given resource, not resources with the same name in another namespace or kind.",
    why: "A delete that matches too much loses data.",
    fix: "Delete by the full key: kind, namespace and name. Treat a missing namespace as a distinct value.",
    check: scenario(writeSameNameEverywhere()),
  }),
  coreMust({
    id: "CORE-082",
    section: "delete",
    title:
      "`delete` with `ifRevision` succeeds only if the resource has that revision. Otherwise it rejects with `conflict`, includes the reference, and keeps the resource.",
    why: "Without this, a cleanup job can delete a resource that another client has just recreated.",
    fix: "Compare the revision and delete atomically, as for `apply`.",
    appliesTo: supportsPreconditions("delete"),
    cost: "basic",
    check: scenario(tryPreconditions({ violate: ["delete"] })),
  }),
  coreMust({
    id: "CORE-083",
    section: "delete",
    title:
      "Applying a deleted resource returns `created`, and nothing of the deleted resource remains.",
    why: "A recreated resource must start clean, or old fields reappear.",
    fix: "Look for tombstones and caches that are keyed only by the reference.",
    reliesOn: ["CORE-080"],
    check: scenario(applyAll(), recreateSome()),
  }),
]);

async function malformedManifestsAreRejected(context: Context): Promise<void> {
  const { backend, capabilities } = context;
  const cases = malformedManifests().filter(({ format, body }) => {
    const own = maxBodyBytesOf(capabilities, format === "hcl" ? "Job" : "ConfigMap");
    const limit = Math.min(own, capabilities.maxBodyBytes);
    return capabilities.formats.includes(format) && body.length <= limit;
  });
  if (cases.length === 0) context.notApplicable("the backend accepts no built-in format");
  for (const { what, format, body } of cases) {
    const applying = `apply of ${what} as ${format}`;
    await assertRejects(backend.apply(format, body), "invalid_manifest", applying, {
      outcome: "none",
    });
  }
  assertEqual(backend.resourceCount(), 0, "resourceCount after the rejected applies");
}
