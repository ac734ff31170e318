/** What a repeated or running move does with a copy that a client has edited. */

import { mix } from "@engenho/faces";
import { expect, test } from "vitest";
import { contentAt, entryOf, open, run, runUntil, workspace } from "./processes.ts";
import { volumes } from "./volumes.ts";

const key = "Secret default/a";
const [from, to] = ["vol:cluster", "vol:cluster-2"];
const stopped = { status: 1, output: expect.stringMatching(/default\/a .*edited during/) };
const writes = () => [...volumes.values()].map(({ log }) => log.length);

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

test.for(["vol:dir", "vol:shared"])(
  "the command stops at the edit, beside %s",
  async (otherwise) => {
    const path = await interruptAndEdit({ otherwise });
    const before = writes();
    expect(await run(["serve", path])).toEqual(stopped);
    expect(writes()).toEqual(before);
  },
);

/** Like `interruptAndEdit`, between parts that have mix records. */
async function betweenRecordedParts() {
  const { file, snapshot } = await workspace();
  const secretsIn = (store: string, retired: readonly string[] = []) =>
    file({
      routes: [{ kinds: ["Secret"], store }],
      otherwise: "vol:rest",
      retired,
      misplaced: "move",
    });
  await run(["restore", secretsIn("vol:a"), snapshot({ [key]: 1 })]);
  const path = secretsIn("vol:b", ["vol:a"]);
  await (await runUntil(["serve", path], ({ name }, isDone) => name === "a" && isDone)).kill();
  await put("vol:b", 2);
  return { path, secretsIn, snapshot };
}

test.for([
  { home: "vol:b", retired: ["vol:a"] },
  { home: "vol:a", retired: ["vol:b"] },
  { home: "vol:rest", retired: ["vol:a", "vol:b"] },
])("the advised command keeps the edit on its way to $home", async ({ home, retired }) => {
  const path = (await betweenRecordedParts()).secretsIn(home, retired);
  const refusal = await run(["serve", path]);
  expect(refusal).toEqual(stopped);
  const [, advised = ""] = /engenho (delete .*? --store \S+)/.exec(refusal.output) ?? [];
  expect(await run(advised.split(" "))).toMatchObject({ status: 0 });
  expect(await run(["serve", path])).toMatchObject({ status: 0 });
  expect(contentAt(home)).toEqual({ [key]: 2 });
});

test("a restore replaces both versions", async () => {
  const { path, snapshot } = await betweenRecordedParts();
  const args = ["restore", path, snapshot({ [key]: 3 }), "--replace"];
  expect(await run(args)).toMatchObject({ status: 0 });
  expect([contentAt("vol:a"), contentAt("vol:b")]).toEqual([{}, { [key]: 3 }]);
});

test("a running handle that takes the move over stops at the edit", async () => {
  const { file } = await workspace();
  const routes = [{ kinds: ["Secret"], store: "vol:b" }];
  const path = file({ routes, otherwise: "vol:a", misplaced: "move" });
  await run(["serve", path]);
  await put(path, 0);
  await using server = await open(path);
  await server.delete(entryOf(key, 0).ref);
  await put("vol:a", 1);
  await (await runUntil(["serve", path], ({ name }, isDone) => name === "a" && isDone)).kill();
  await put("vol:b", 2);
  await expect(server.list("Secret", undefined, "json")).rejects.toThrow("edited during");
  expect([contentAt("vol:a"), contentAt("vol:b")]).toEqual([{ [key]: 1 }, { [key]: 2 }]);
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

/** Pauses a move of the Secrets `a` and `b` once it has copied `a`, and before it copies `b`. */
async function pausedAfterCopy(source: string) {
  const { file, snapshot } = await workspace();
  const secretsIn = (store: string, retired: readonly string[] = []) =>
    file({ routes: [{ kinds: ["Secret"], store }], otherwise: "vol:rest", retired });
  await run(["restore", secretsIn(source), snapshot({ [key]: 1, "Secret default/b": 1 })]);
  const path = secretsIn("vol:b", [source]);
  const move = await runUntil(["serve", path], ({ name }) => name === "b");
  expect([contentAt(source)[key], contentAt("vol:b")[key]]).toEqual([1, 1]);
  return move;
}

test.for(["vol:a", "vol:cluster"])("a running move from %s stops at the edit", async (source) => {
  const move = await pausedAfterCopy(source);
  await put("vol:b", 2);
  expect(await move.resume()).toEqual({
    status: 1,
    output: expect.stringMatching(/default\/a cannot be moved.*different content/),
  });
  expect([contentAt(source)[key], contentAt("vol:b")[key]]).toEqual([1, 2]);
});

test.for(["vol:a", "vol:cluster"])("a running move takes an edit in %s along", async (source) => {
  const move = await pausedAfterCopy(source);
  await put(source, 2);
  expect(await move.resume()).toMatchObject({ status: 0 });
  expect([contentAt(source)[key], contentAt("vol:b")[key]]).toEqual([undefined, 2]);
});
