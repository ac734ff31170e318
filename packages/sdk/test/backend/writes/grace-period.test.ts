/** Deletes of resources that need time to stop. */

import { BackendError, type Driver, type RemoveOptions, referenceKey } from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";

function stoppingSystem() {
  const records = new MapDriver();
  const removals: (RemoveOptions | undefined)[] = [];
  const driver: Driver = {
    load: () => records.load(),
    put: (entry) => records.put(entry),
    read: async (wanted) => records.stored.get(referenceKey(wanted)),
    async remove(_ref, _expected, _signal, options) {
      removals.push(options);
      throw new BackendError("timeout", "it is stopping", { outcome: "pending" });
    },
    live: async () => ({ ready: false, reason: "stopping", object: {} }),
    close: async () => {},
  };
  return { driver, records, removals };
}

test("a grace period reaches the driver, also to shorten a pending delete", async () => {
  const { driver, removals } = stoppingSystem();
  await using store = await open(driver);
  await store.apply("native", body("a"));
  expect((await failure(store.delete(ref("a"), { wait: false }))).outcome).toBe("pending");
  expect((await failure(store.delete(ref("a")))).code).toBe("conflict");
  expect((await failure(store.delete(ref("a"), { gracePeriodSeconds: 0 }))).outcome).toBe(
    "pending",
  );
  expect(removals).toStrictEqual([{ wait: false }, { wait: true, gracePeriodSeconds: 0 }]);
  await expect(store.delete(ref("a"), { gracePeriodSeconds: -1 })).rejects.toThrow(TypeError);
});

test("reading the live state notices the end of a pending delete before the next poll", async () => {
  const { driver, records } = stoppingSystem();
  await using store = await open(driver);
  await store.apply("native", body("a"));
  await failure(store.delete(ref("a")));
  records.stored.clear();
  await store.live?.(ref("a"));
  await settle();
  expect(store.resourceCount()).toBe(0);
});
