/** How DUR-027 finds a file's content in the files that remain. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isInAny, prefixTest } from "../src/requirements/durability/files/kept-bytes.ts";

const content = fc.uint8Array({ max: 1, minLength: 1 }).map((bytes) => Buffer.from(bytes));

test("the searches agree with Node's own", async () => {
  const property = fc.property(fc.array(content), content, (files, bytes) => {
    expect(prefixTest(files)(bytes)).toBe(files.some((file) => file.indexOf(bytes) === 0));
    expect(isInAny(files, bytes)).toBe(files.some((file) => file.includes(bytes)));
  });
  await fc.assert(property, { seed: 1, numRuns: 2_000 });
});
