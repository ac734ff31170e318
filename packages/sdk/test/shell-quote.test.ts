/** Words of printed commands, for each platform's shells. */

import { expect, test } from "vitest";
import { quoteForPosix, quoteForWindows } from "../src/internal/shell-quote.ts";

test.each([
  ["./my-backend.ts", "./my-backend.ts", "./my-backend.ts"],
  ["it's", String.raw`'it'\''s'`, `"it's"`],
  [String.raw`.\x.ts`, String.raw`'.\x.ts'`, String.raw`".\x.ts"`],
  ["C:\\a b\\", "'C:\\a b\\'", '"C:\\a b\\\\"'],
  [String.raw`a\"b`, String.raw`'a\"b'`, String.raw`"a\\\"b"`],
  ["@acme/a,b", "@acme/a,b", '"@acme/a,b"'],
])("%s", (text, posix, windows) => {
  expect([quoteForPosix(text), quoteForWindows(text)]).toEqual([posix, windows]);
});
