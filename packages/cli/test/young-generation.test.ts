/** V8 may drop a flag, or stop reading it after the start. */

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const module = new URL("../src/etcd/limit-young-generation.ts", import.meta.url).href;

/** The bytes of the young generation, after many new values have survived. */
function sizeAfter(statement: string): number {
  const program = `
    import { getHeapSpaceStatistics } from "node:v8";
    import { limitYoungGeneration } from ${JSON.stringify(module)};
    ${statement};
    let list;
    for (let index = 0; index < 2_000_000; index++) list = JSON.parse("[]").concat([list]);
    console.log(getHeapSpaceStatistics().find((each) => each.space_name === "new_space").space_size);`;
  const args = ["--input-type=module", "--eval", program];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toBe("");
  return Number(stdout);
}

test("the young generation stays small while new values survive", () => {
  expect(sizeAfter("limitYoungGeneration()")).toBeLessThan(sizeAfter("") / 2);
});
