/** What a driver can declare when its system manages objects itself. */

import {
  BackendError,
  type Driver,
  encodeEnvelope,
  encodeSnapshot,
  type KindDomain,
  managedBy,
  type RemovalPlan,
  type ResourceRef,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "./map-driver.ts";
import { failure, open, ref } from "./support.ts";

function snapshotOf(...refs: readonly ResourceRef[]): Uint8Array {
  const payload = new TextEncoder().encode("1");
  return encodeSnapshot(
    refs.map((at) => ({ ref: at, envelope: encodeEnvelope({ ref: at, payload }) })),
  );
}

test("managedBy reads the kind's entry, then *, and prefers a namespace's override", () => {
  const kinds: readonly KindDomain[] = [
    { kind: "Event" },
    { kind: "Pod", managed: "status", managedByNamespace: [{ namespace: "local" }] },
    { kind: "*", managedByNamespace: [{ namespace: "shop", managed: "objects" }] },
  ];
  expect(managedBy({ kinds: "any" }, "Pod")).toBeUndefined();
  expect(managedBy({ kinds }, "Event", "shop")).toBeUndefined();
  expect(managedBy({ kinds }, "Pod", "shop")).toBe("status");
  expect(managedBy({ kinds }, "Pod", "local")).toBeUndefined();
  expect(managedBy({ kinds }, "Secret", "shop")).toBe("objects");
  expect(managedBy({ kinds }, "Secret")).toBeUndefined();
});

test("a restore keeps and reports what the driver must keep, and wouldKeep predicts it", async () => {
  const plans: RemovalPlan[] = [];
  const hooks: Pick<Driver, "mustKeep" | "restoreOrder"> = {
    restoreOrder: ({ name }) => (name === "last" ? 0 : 1),
    async mustKeep(candidates, plan) {
      plans.push(plan);
      const held = candidates.filter(({ name }) => name === "held");
      return held.map((each) => ({ ref: each, reason: "it holds others" }));
    },
  };
  await using backend = await open(Object.assign(new MapDriver(), hooks));
  await backend.restore(snapshotOf(ref("held"), ref("last"), ref("stays")));
  const predicted = await backend.wouldKeep?.({ removing: [ref("held")], staying: [] });
  const kept: unknown[] = [];
  await backend.restore(snapshotOf(ref("stays")), {
    onKept: (each, reason) => kept.push({ ref: each, reason }),
  });
  expect(kept).toEqual([{ ref: ref("held"), reason: "it holds others" }]);
  expect(predicted).toEqual(kept);
  expect(plans.at(-1)).toEqual({ removing: [ref("last")], staying: [ref("stays"), ref("held")] });
  expect(await backend.snapshot()).toEqual(snapshotOf(ref("held"), ref("stays")));
});

test("an unreadable kind fails its own lists and snapshots, and no other list", async () => {
  const hooks: Pick<Driver, "checkReadable"> = {
    async checkReadable({ kind = "Broken" }) {
      if (kind === "Broken") throw new BackendError("unavailable", "cannot list Broken");
      return false;
    },
  };
  await using backend = await open(Object.assign(new MapDriver(), hooks));
  const refusal = { code: "unavailable", outcome: "none" };
  expect(await failure(backend.snapshot())).toMatchObject(refusal);
  expect(await failure(backend.list("Broken", undefined, "json"))).toMatchObject(refusal);
  expect(await failure(backend.watch("Broken", undefined, "json"))).toMatchObject(refusal);
  expect((await backend.list("Job", undefined, "json")).items).toEqual([]);
  expect([backend.wouldKeep, backend.apiResources]).toEqual([undefined, undefined]);
});

test("validateRestore predicts a restore's refusal and warnings, and writes nothing", async () => {
  const check: Driver["check"] = (entry, restored, warn) => {
    if (entry.ref.name === "bad") throw new BackendError("conflict", "it is in the way");
    warn?.(`one of ${restored?.length}`);
  };
  const backend = await open(Object.assign(new MapDriver(), { check }));
  const refusal = await failure(
    backend.validateRestore?.(snapshotOf(ref("a"), ref("bad"))) ?? Promise.resolve(),
  );
  expect(refusal).toMatchObject({ code: "conflict", outcome: "none" });
  const predicted = await backend.validateRestore?.(snapshotOf(ref("a")));
  expect(predicted).toEqual([expect.stringMatching(/a: one of 1$/)]);
  expect(backend.resourceCount()).toBe(0);
  const warnings: string[] = [];
  await backend.restore(snapshotOf(ref("a")), { onWarning: (line) => void warnings.push(line) });
  expect(warnings).toEqual(predicted);
});
