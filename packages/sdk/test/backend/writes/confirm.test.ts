/** `Driver.confirm` makes a stored entry durable before an apply is reported as unchanged. */

import { BackendError, createBackend, type StoredEntry, StoreFailedError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "../changes/shared-system.ts";
import { Gate, MapDriver } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";

/** Records the entries that it confirms. `confirming` may wait or throw. */
class ConfirmingDriver extends MapDriver {
  readonly confirmed: StoredEntry[] = [];
  confirming: () => Promise<void> | void = () => {};

  async confirm(entry: StoredEntry): Promise<void> {
    this.confirmed.push(entry);
    await this.confirming();
  }
}

test("an unchanged apply resolves after the driver has confirmed the entry", async () => {
  const driver = new ConfirmingDriver();
  const gate = new Gate();
  driver.confirming = () => gate.passed;
  await using backend = await open(driver);
  const { revision } = await backend.apply("native", body("a"));
  await backend.apply("native", body("a", "2"));
  const { revision: current } = await backend.apply("native", body("a"));
  expect(driver.confirmed).toEqual([]);
  let isAnswered = false;
  const same = backend.apply("native", body("a")).finally(() => (isAnswered = true));
  const next = backend.apply("native", body("a", "3"));
  await settle();
  expect(isAnswered).toBe(false);
  expect(driver.confirmed).toMatchObject([
    { ref: ref("a"), envelope: body("a"), revision: current },
  ]);
  expect(current).not.toBe(revision);
  expect(driver.steps).toHaveLength(3);
  gate.open();
  expect(await same).toMatchObject({ operation: "unchanged", revision: current });
  expect(await next).toMatchObject({ operation: "replaced" });
});

test("an apply whose condition does not hold confirms nothing", async () => {
  const driver = new ConfirmingDriver();
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  await failure(backend.apply("native", body("a"), { ifRevision: "absent" }));
  expect(driver.confirmed).toEqual([]);
});

test("an error from confirm fails the apply with outcome none", async () => {
  const driver = new ConfirmingDriver();
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  driver.confirming = () => {
    throw new Error("it vanished");
  };
  const error = await failure(backend.apply("native", body("a")));
  expect(error).toMatchObject({ code: "internal", outcome: "none", verb: "apply", ref: ref("a") });
  driver.confirming = () => {
    throw new BackendError("permission_denied", "not yours");
  };
  expect(await failure(backend.apply("native", body("a")))).toMatchObject({
    code: "permission_denied",
    outcome: "none",
  });
  driver.confirming = () => {};
  expect(await backend.apply("native", body("a"))).toMatchObject({ operation: "unchanged" });
});

test("a StoreFailedError from confirm fails the store permanently", async () => {
  const driver = new ConfirmingDriver();
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  driver.confirming = () => {
    throw new StoreFailedError("the disk is gone");
  };
  expect(await failure(backend.apply("native", body("a")))).toMatchObject({ code: "unavailable" });
  expect(await failure(backend.get(ref("a"), "native"))).toMatchObject({ code: "unavailable" });
});

test("an abort during confirm has outcome none", async () => {
  const driver = new ConfirmingDriver();
  const gate = new Gate();
  driver.confirming = () => gate.passed;
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  const controller = new AbortController();
  const same = failure(backend.apply("native", body("a"), { signal: controller.signal }));
  await settle();
  controller.abort();
  expect(await same).toMatchObject({ code: "aborted", outcome: "none" });
  gate.open();
});

test("with other writers, the entry is confirmed after the cache has caught up", async () => {
  const system = new SharedSystem();
  const confirmed: StoredEntry[] = [];
  const driver = Object.assign(new SystemDriver(system), {
    confirm: async (entry: StoredEntry) => void confirmed.push(entry),
  });
  await using backend = await createBackend(driver, {
    name: "test",
    capabilities: { externalWrites: true },
  });
  await backend.apply("native", body("a", "1"));
  system.put(ref("a"), body("a", "2"));
  expect(await backend.apply("native", body("a", "2"))).toMatchObject({ operation: "unchanged" });
  expect(confirmed.map(({ envelope }) => envelope)).toEqual([body("a", "2")]);
});
