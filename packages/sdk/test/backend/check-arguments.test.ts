/** What the error for a wrong argument shows of it. */

import { checkWatchOptions } from "@engenho/sdk";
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
