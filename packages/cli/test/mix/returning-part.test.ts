/** Two servers start together with a file that brings back a retired part. */

import { expect, test } from "vitest";
import { run, runUntil, shownBy, workspace } from "./processes.ts";

test("both give the part the same id, wherever the first one stalls", async () => {
  const content = { "ConfigMap default/a": 1, "Secret default/b": 2 };
  const split = { routes: [{ kinds: ["Secret"], store: "vol:back" }], otherwise: "vol:rest" };
  for (let writes = 1; writes <= 4; writes++) {
    const { file, snapshot } = await workspace();
    const retiring = file({ routes: [], otherwise: "vol:rest", retired: ["vol:back"] });
    expect(await run(["restore", file(split), snapshot(content)])).toMatchObject({ status: 0 });
    expect(await run(["serve", retiring])).toMatchObject({ status: 0 });

    const returning = file({ ...split, misplaced: "move" });
    let [done, begun] = [0, 0];
    const first = await runUntil(["serve", returning], (_, isDone) => isDone && ++done === writes);
    const second = await runUntil(["serve", returning], (_, isDone) => !isDone && ++begun === 1);
    // Each has read the records before the other's next write.
    const ended = await Promise.all([first.resume(), second.resume()]);
    expect(ended.map(({ output }) => output).join("\n")).not.toContain("missing");
    expect(await run(["serve", returning])).toMatchObject({ status: 0 });
    expect(await shownBy(returning)).toEqual(content);
  }
});
