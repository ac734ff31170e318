/** The driver for `externalWrites` hides nothing of the directory driver. */

import type { Driver } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { FsDriver } from "../src/fs-driver.ts";
import { makeDirectory, open, podManifest, podRef } from "./support.ts";

const prototype: Driver = FsDriver.prototype;

test("an optional method that the wrapper does not know is still called", async () => {
  const check = vi.fn<NonNullable<Driver["check"]>>();
  prototype.check = check;
  onTestFinished(() => void delete prototype.check);
  const store = await open(makeDirectory(), { externalWrites: true });
  await store.apply("yaml", podManifest("web"));
  expect(check).toHaveBeenCalledOnce();
});

test("the signal of a write is passed on", async () => {
  using put = vi.spyOn(prototype, "put");
  using remove = vi.spyOn(prototype, "remove");
  const store = await open(makeDirectory(), { externalWrites: true });
  const { signal } = new AbortController();
  await store.apply("yaml", podManifest("web"), { signal });
  await store.delete(podRef("web"), { signal });
  expect(put.mock.lastCall?.[2]).toBeInstanceOf(AbortSignal);
  expect(remove.mock.lastCall?.[2]).toBeInstanceOf(AbortSignal);
});
