/** A lock file that is swapped between being opened and being locked. */

import { renameSync } from "node:fs";
import { join } from "node:path";
import type * as internal from "@engenho/sdk/internal";
import { expect, test, vi } from "vitest";
import { failureOf, makeDirectory, open } from "./support.ts";

const swap = vi.hoisted(() => ({ before: (): void => {} }));

vi.mock("@engenho/sdk/internal", async (importOriginal) => {
  const original = await importOriginal<typeof internal>();
  return {
    ...original,
    tryLock(descriptor: number, from: string): boolean {
      swap.before();
      return original.tryLock(descriptor, from);
    },
  };
});

test("a replaced lock file is detected, and the next open uses the new file", async () => {
  const root = makeDirectory();
  swap.before = () => renameSync(join(root, "_lock"), join(root, "_moved"));
  expect(await failureOf(open(root))).toMatchObject({ code: "locked", retryable: true });
  swap.before = () => {};
  await open(root);
});
