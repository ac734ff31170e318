/** A handle keeps a limited number of commit ids, and drops the old ones in bulk. */

import { expect, test } from "vitest";
import { History } from "../../src/backend/polling/history.ts";

test.for([8_192n, 8_193n, 16_385n])("after %s commits, a rewritten one is noticed", (count) => {
  const history = new History(() => {});
  for (let position = 1n; position <= count; position++) history.saw(position, `${position}`);
  expect(history.rollback).toBeUndefined();
  history.saw(count - 100n, "another");
  expect(history.rollback).toBeDefined();
});
