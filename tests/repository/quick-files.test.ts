/** vitest ignores a name that matches no file, so a renamed test would leave `npm test` unseen. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { quickFiles } from "../../tools/tests/quick-files.mjs";

test("every quick test file exists", () => {
  const repository = join(import.meta.dirname, "../..");
  expect(quickFiles.filter((file) => !existsSync(join(repository, file)))).toEqual([]);
});
