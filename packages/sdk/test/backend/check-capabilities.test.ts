/** `createBackend` reports a mistyped capability instead of ignoring it. */

import { createBackend, createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { MapDriver } from "./map-driver.ts";

test.each([
  [
    { durability: "proces" },
    'durability must be one of "none", "process", "power-loss", not "proces"',
  ],
  [{ sharing: null }, "sharing must be one of"],
  [{ resume: "false" }, "resume must be one of true, false"],
  [{ verbs: ["apply", "wach"] }, "verbs[1] must be one of"],
  [{ preconditions: "create" }, "preconditions must be an array"],
  [{ maxBodyBytes: 1.5 }, "maxBodyBytes must be a positive integer, not 1.5"],
  [{ kinds: "all" }, 'kinds must be "any" or an array'],
  [{ kinds: ["Pod"] }, "kinds[0] must be an object"],
  [{ kinds: [{ scope: "cluster" }] }, "kinds[0].kind is missing"],
  [{ kinds: [{ kind: "Pod", scope: "Namespaced" }] }, "kinds[0].scope must be one of"],
])("%j is rejected, naming the field", async (capabilities, message) => {
  const driver = new MapDriver();
  const opening = createBackend(driver, { name: "test", capabilities: capabilities as never });
  await expect(opening).rejects.toThrow(TypeError);
  await expect(opening).rejects.toThrow(`capabilities.${message}`);
  expect(driver.isClosed).toBe(true);
});

test("a capability that is undefined keeps its default", async () => {
  const capabilities = { durability: undefined } as never;
  await using backend = await createBackend(new MapDriver(), { name: "test", capabilities });
  expect(backend.capabilities.durability).toBe("none");
});

test("another backend's capabilities can be passed on, and are copied", async () => {
  const kinds = [{ kind: "Pod", scope: "namespaced" as const }];
  await using inner = await createInMemoryBackend({ capabilities: { kinds } });
  await using outer = await createInMemoryBackend({ capabilities: inner.capabilities });
  expect(outer.capabilities).toEqual(inner.capabilities);
  expect(Object.isFrozen(kinds)).toBe(false);
});

test("a field that the contract does not define is kept, for a later copy of the SDK", async () => {
  const capabilities = { durability: "none", region: "eu" } as const;
  await using store = await createInMemoryBackend({ capabilities });
  expect(store.capabilities).toMatchObject({ region: "eu" });
});
