/** What a repeated move does with a copy that a client has edited since the interruption. */

import { mix } from "@engenho/faces";
import { expect, test } from "vitest";
import { contentAt, entryOf, open, run, runUntil, workspace } from "./processes.ts";

const key = "Secret default/a";
const [from, to] = ["vol:cluster", "vol:cluster-2"];

async function put(address: string, value: number): Promise<void> {
  await using store = await open(address);
  await store.apply("native", entryOf(key, value).envelope);
}

/** Kills a move between its copy and its delete, edits the copy, and returns the cluster file. */
async function interruptAndEdit({ otherwise }: { otherwise: string }): Promise<string> {
  const { file } = await workspace();
  await put(from, 1);
  const path = file({ routes: [{ kinds: ["Secret"], store: to }], otherwise, retired: [from] });
  const move = await runUntil(["serve", path], ({ name }, isDone) => name === "a" && isDone);
  await move.kill();
  expect([contentAt(from), contentAt(to)]).toEqual([{ [key]: 1 }, { [key]: 1 }]);
  await put(to, 2);
  return path;
}

test("the command overwrites the edit if any part has a mix record", async () => {
  const path = await interruptAndEdit({ otherwise: "vol:dir" });
  expect(await run(["serve", path])).toMatchObject({ status: 0 });
  expect([contentAt(from), contentAt(to)]).toEqual([{}, { [key]: 1 }]);
});

test("the command stops at the edit if no part has a mix record", async () => {
  const path = await interruptAndEdit({ otherwise: "vol:cluster-3" });
  expect(await run(["serve", path])).toMatchObject({
    status: 1,
    output: expect.stringContaining("default/a cannot be moved"),
  });
  expect([contentAt(from), contentAt(to)]).toEqual([{ [key]: 1 }, { [key]: 2 }]);
});

test("the edit stays once its original is deleted", async () => {
  const path = await interruptAndEdit({ otherwise: "vol:dir" });
  await using source = await open(from);
  await source.delete(entryOf(key, 1).ref);
  expect(await run(["serve", path])).toMatchObject({ status: 0 });
  expect(contentAt(to)).toEqual({ [key]: 2 });
});

test("mix() stops at the edit", async () => {
  await interruptAndEdit({ otherwise: "vol:dir" });
  const moving = mix({ routes: [], otherwise: await open(to), retired: [await open(from)] });
  await expect(moving).rejects.toMatchObject({ code: "conflict" });
  expect([contentAt(from), contentAt(to)]).toEqual([{ [key]: 1 }, { [key]: 2 }]);
});
