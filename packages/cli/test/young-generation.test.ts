/** V8 may drop a flag, or stop reading it after the start. */

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const module = new URL("../src/etcd/limit-young-generation.ts", import.meta.url).href;

/** The MiB of the young generation, after many new values have survived. */
function sizeAfter(statements: string): number {
  const program = `
    import { setImmediate as nextTurn } from "node:timers/promises";
    import { limitYoungGeneration, youngGenerationBytes } from ${JSON.stringify(module)};
    const shrink = () => gc({ type: "major", flavor: "last-resort" });
    ${statements};
    let list;
    for (let index = 0; index < 2_000_000; index++) {
      list = JSON.parse("[]").concat([list]);
      if (index % 2_000 === 0) await nextTurn();
    }
    console.log(Math.round(youngGenerationBytes() / 2 ** 20));`;
  const args = ["--expose-gc", "--input-type=module", "--eval", program];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toBe("");
  return Number(stdout);
}

test("the young generation stays small while new values survive", () => {
  expect(sizeAfter("limitYoungGeneration()")).toBeLessThan(sizeAfter("") / 2);
});

test("it grows again after V8 has shrunk it, as in an idle process", () => {
  expect(sizeAfter("limitYoungGeneration(); shrink()")).toBe(4);
});
