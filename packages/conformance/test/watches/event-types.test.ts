/** A watch that has the right versions must still deliver each once, and with the right type. */

import { expect, test } from "vitest";
import { checkWatches } from "../../src/checks/watches/check-watches.ts";

const creation = {
  client: 1,
  resource: "a",
  input: { verb: "apply", body: "1" },
  result: { type: "created", revision: "r1" },
  call: 1,
  return: 2,
} as const;

test.for([
  { replay: ["added"], rules: [] },
  { replay: ["modified"], rules: ["faithful"] },
  { replay: ["added", "added"], rules: ["unique"] },
] as const)("a replay of $replay violates $rules", ({ replay, rules }) => {
  const changes = replay.map((type) => ({ type, resource: "a", body: "1", revision: "r1", at: 3 }));
  const events = [...changes, { type: "bookmark", at: 4 } as const];
  const result = checkWatches([creation], [{ name: "watch 1", events }]);
  expect(result.verdict === "ok" ? [] : result.violations.map(({ rule }) => rule)).toEqual(rules);
});
