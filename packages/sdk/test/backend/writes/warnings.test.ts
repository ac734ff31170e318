/** Warnings from a driver, and validation without a write. */

import { BackendError, type StoredEntry } from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref } from "../support.ts";

test("the warnings of check, put and confirm reach the result, each once", async () => {
  await using store = await open({
    load: async () => ({ entries: [] }),
    check: () => ({ warnings: ["a", "b"] }),
    put: async () => ({ warnings: ["b", "c"] }),
    confirm: async () => ({ warnings: ["d"] }),
    remove: async () => {},
    close: async () => {},
  });
  expect((await store.apply("native", body("a"))).warnings).toEqual(["a", "b", "c"]);
  expect(await store.apply("native", body("a"))).toMatchObject({
    operation: "unchanged",
    warnings: ["d"],
  });
});

test.each([null, true, "text", { warnings: [] }, { warnings: "text" }, { warnings: [1] }])(
  "a driver that returns %j gives no warnings",
  async (value) => {
    const answer = async (): Promise<never> => value as never;
    await using store = await open(
      Object.assign(new MapDriver(), { check: answer, confirm: answer }),
    );
    expect(await store.apply("native", body("a"))).not.toHaveProperty("warnings");
    expect(await store.apply("native", body("a"))).not.toHaveProperty("warnings");
  },
);

test("validate gives the answer of check, and writes nothing", async () => {
  const driver = Object.assign(new MapDriver(), {
    check(entry: StoredEntry) {
      if (entry.ref.name === "bad")
        throw new BackendError("invalid_manifest", "no", { field: "spec" });
      return { warnings: ["a"] };
    },
  });
  await using store = await open(driver);
  const validate = async (name: string) => store.validate?.("native", body(name));
  expect(await validate("good")).toEqual({ ref: ref("good"), warnings: ["a"] });
  expect(await failure(validate("bad"))).toMatchObject({
    code: "invalid_manifest",
    field: "spec",
    outcome: "none",
  });
  expect(driver.steps).toEqual([]);
  expect(store.resourceCount()).toBe(0);
});
