/** Warnings from a driver, and validation without a write. */

import { BackendError, type StoredEntry, type Warn } from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref } from "../support.ts";

test("the warnings of check, put and confirm reach the result, each once", async () => {
  await using store = await open({
    load: async () => ({ entries: [] }),
    check: (_entry, _restored, warn) => ["a", "b"].forEach((line) => warn?.(line)),
    put: async () => ({ warnings: ["b", "c"] }),
    confirm: async (_entry, warn) => warn?.("d"),
    remove: async () => {},
    close: async () => {},
  });
  expect((await store.apply("native", body("a"))).warnings).toEqual(["a", "b", "c"]);
  expect(await store.apply("native", body("a"))).toMatchObject({
    operation: "unchanged",
    warnings: ["d"],
  });
});

test("validate gives the answer of check, and writes nothing", async () => {
  const driver = Object.assign(new MapDriver(), {
    check(entry: StoredEntry, _restored: unknown, warn?: Warn) {
      if (entry.ref.name === "bad")
        throw new BackendError("invalid_manifest", "no", { field: "spec" });
      warn?.("a");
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
