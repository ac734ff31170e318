/** What the error for a wrong argument shows of it. */

import {
  checkWatchOptions,
  createInMemoryBackend,
  type ListOptions,
  type Watch,
} from "@engenho/sdk";
import { expect, test } from "vitest";

test.each([
  [0, "0"],
  [1.5, "1.5"],
  ["secret", "string"],
])("the bufferLimit %j is shown as %s", (bufferLimit, shown) => {
  expect(() => checkWatchOptions({ bufferLimit: bufferLimit as number })).toThrow(
    `must be a positive integer, not ${shown}`,
  );
});

test("a watch refuses a labelSelector that would select something", async () => {
  await using store = await createInMemoryBackend();
  const watch = (options: ListOptions): Promise<Watch> =>
    store.watch("Pod", "shop", "json", options);
  await expect(watch({ labelSelector: "app=web" })).rejects.toThrow(TypeError);
  await watch({ labelSelector: "" });
  expect(store.subscriberCount()).toBe(1);
});
