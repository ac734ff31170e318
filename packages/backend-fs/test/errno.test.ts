/** Reading the errno of system errors. */

import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { errnoOf } from "../src/errno.ts";

test("reads the errno of an error from another realm, as under Jest and vitest's vmThreads", () => {
  const error = runInNewContext("Object.assign(new Error('gone'), { code: 'ENOENT' })");
  expect(error).not.toBeInstanceOf(Error);
  expect(errnoOf(error)).toBe("ENOENT");
});
