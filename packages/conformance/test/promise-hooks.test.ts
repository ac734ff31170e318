/** A hook that tracks promises makes every `await` of the rest of a run several times slower. */

import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const source = (path: string) => JSON.stringify(new URL(`../src/${path}`, import.meta.url));

// In a process of its own, because a test runner may have hooks too.
const program = `
  import { executionAsyncResource } from "node:async_hooks";
  import { trackHandles } from ${source("stores/leaks/handle-tracker.ts")};
  import { WriteWaits } from ${source("stores/timing/write-waits.ts")};
  trackHandles();
  await new WriteWaits().next(Promise.resolve());
  await Promise.resolve();
  console.log(executionAsyncResource() instanceof Promise ? "tracked" : "not tracked");
`;

test("following a write does not leave promises tracked", () => {
  const args = ["--conditions=@engenho/source", "--input-type=module", "--eval", program];
  expect(execFileSync(process.execPath, args, { encoding: "utf8" })).toBe("not tracked\n");
});
