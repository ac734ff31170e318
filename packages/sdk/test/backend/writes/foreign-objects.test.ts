/** Foreign objects: those that have a resource's name but do not belong to the store. */

import { BackendError, encodeSnapshot, ForeignObjectError } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "../changes/shared-system.ts";
import { body, failure, open, ref } from "../support.ts";
import { StrictDriver } from "./strict-system.ts";

test("an apply over a foreign object is a non-retryable conflict", async () => {
  const driver = new StrictDriver();
  driver.addForeign(ref("a"));
  await using backend = await open(driver);
  const error = await failure(backend.apply("native", body("a")));
  expect(error).toMatchObject({
    code: "conflict",
    outcome: "none",
    retryable: false,
    ref: ref("a"),
  });
  expect(error.reason).toContain("a is not this store's; adopt: true takes it over");
  expect(backend.resourceCount()).toBe(0);
});

test("a driver that adopts takes it over", async () => {
  const driver = new StrictDriver({ adopt: true });
  driver.addForeign(ref("a"));
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
});

test("a restore writes all other resources and reports the foreign one", async () => {
  const driver = new StrictDriver();
  driver.addForeign(ref("b"));
  await using backend = await open(driver);
  const entries = [..."abc"].map((name) => ({ ref: ref(name), envelope: body(name) }));
  const error = await failure(backend.restore(encodeSnapshot(entries)));
  expect(error).toMatchObject({ code: "conflict", outcome: "unknown", retryable: false });
  expect(error.reason).toContain("Job default/b: b is not this store's");
  expect(backend.resourceCount()).toBe(2);
});

test.each([
  ["a foreign object is a conflict at once", () => new ForeignObjectError("not ours"), 1, false],
  ["a lost race is run again", () => new BackendError("conflict", "it has changed"), 8, true],
])("under constant contention, %s", async (_, error, puts, retryable) => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  let count = 0;
  driver.put = async () => {
    count++;
    // Created and deleted again, so the SDK cannot trust the state that it planned against.
    driver.system.put(ref("a"), body("a", "theirs"));
    driver.system.remove(ref("a"));
    throw error();
  };
  const received = failure(backend.apply("native", body("a"), { ifRevision: "absent" }));
  await clock.move(1_000);
  expect(await received).toMatchObject({ code: "conflict", outcome: "none", retryable });
  expect(count).toBe(puts);
});
