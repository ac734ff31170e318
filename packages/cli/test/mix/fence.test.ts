/** What old files, idle handles and replaced processes can do to a mix on shared stores. */

import { readFileSync, utimesSync, writeFileSync } from "node:fs";
import { createKubeFace } from "@engenho/kube-face";
import { type StoreBackend, systemClock } from "@engenho/sdk";
import { assert, expect, test, vi } from "vitest";
import {
  contentAt,
  deleteDivergedCopy,
  entryOf,
  open,
  run,
  runUntil,
  shownBy,
  workspace,
} from "./processes.ts";
import { copyOf, onHost, volumes } from "./volumes.ts";

const [login, settings] = ["Secret default/login", "ConfigMap default/settings"];
const stored = { [login]: 1, [settings]: 1 };
const routing = (kinds: readonly string[], store = "vol:two", otherwise = "vol:one") => ({
  routes: [{ kinds, store }],
  otherwise,
  misplaced: "move",
});
const [before, after] = [routing(["Lease"]), routing(["Lease", "Secret"])];
const succeeded = { status: 0 };
const failed = (text: string) => ({ status: 1, output: expect.stringContaining(text) });
const put = (store: StoreBackend, key: string, value: number) =>
  store.apply("native", entryOf(key, value).envelope);
const writes = () => [...volumes.values()].map(({ log }) => log.length);

async function mixWith(store: object, content: Record<string, number> = stored) {
  const files = await workspace();
  const first = files.file(store);
  expect(await run(["restore", first, files.snapshot(content)])).toMatchObject(succeeded);
  return { ...files, first };
}

test.each([
  ["with nothing to move", { [settings]: 1 }, [after]],
  ["with Secrets to move", stored, [after]],
  ["from two changes ago", stored, [after, routing(["Secret", "Pod"])]],
  ["whose part is retired", stored, [{ otherwise: "vol:one", retired: ["vol:two"] }]],
])("a new checkout of an old file %s changes nothing", async (_, content, changes) => {
  const { file } = await mixWith(before, content);
  for (const change of changes) expect(await run(["serve", file(change)])).toMatchObject(succeeded);
  const checkout = file(before);
  writeFileSync(checkout, readFileSync(checkout, "utf8").replaceAll("\n", "\r\n"));
  const written = writes();
  expect(await run(["serve", checkout])).toEqual(
    failed("has replaced these routes: use that file"),
  );
  expect(writes()).toEqual(written);
});

test.each(["a comment", "the last writer's path", "forget"])(
  "routes go back with %s",
  async (way) => {
    const { file } = await mixWith(before);
    const last = file(after);
    await run(["serve", last]);
    const back = file(
      before,
      way === "a comment" ? "back" : "",
      way.includes("path") ? last : undefined,
    );
    utimesSync(back, 1, 1);
    const result = await run(way === "forget" ? ["forget", back, "--routes"] : ["serve", back]);
    expect(result).toMatchObject(succeeded);
    expect(contentAt("vol:one")).toEqual(stored);
  },
);

test("a program that only reads writes nothing, whatever its file and the records", async () => {
  const { file } = await mixWith(before);
  volumes.set("vol:bare", copyOf(undefined)).set("vol:empty", copyOf(undefined));
  const written = writes();
  for (const store of [before, routing(["Pod"]), routing(["Pod"], "vol:bare", "vol:empty")]) {
    await using program = await open(file(store, "a report"));
    await program.list("Secret", undefined, "json");
  }
  expect(writes()).toEqual(written);
});

test("a read through a draft fails once another part has such a resource", async () => {
  const { file, first } = await mixWith(before, { [settings]: 1 });
  await using draft = await open(file(after));
  await using server = await open(first);
  expect((await draft.list("Secret", undefined, "json")).items).toEqual([]);
  await put(server, login, 2);
  await expect(draft.get(entryOf(login, 0).ref, "json")).rejects.toThrow("has other routes");
});

test.each(["vol:one", "vol:plain"])(
  "an idle handle on %s gets no answer by old routes",
  async (main) => {
    const { file, first } = await mixWith(routing(["Lease"], "vol:two", main));
    await using writer = await open(first);
    await using reader = await open(first);
    const events: string[] = [];
    const watch = await reader.watch("Secret", undefined, "json");
    const watching = (async () => {
      for await (const { type } of watch) events.push(type);
    })();
    await expect.poll(() => events).toContain("bookmark");
    await run(["serve", file(routing(["Secret"], "vol:two", main))]);
    await expect(reader.get(entryOf(login, 0).ref, "json")).rejects.toMatchObject({
      code: "unavailable",
    });
    await expect(put(writer, "Secret default/new", 2)).rejects.toMatchObject({
      code: "unavailable",
    });
    await watching;
    expect(events).toEqual(["added", "bookmark"]);
  },
);

test("the fence makes no request of its own", async () => {
  const { first } = await mixWith(before);
  const requestsThrough = async (address: string, value: number) => {
    await using store = await open(address);
    await store.list("Secret", undefined, "json");
    await new Promise((resolve) => setImmediate(resolve));
    const volume = volumes.get("vol:one");
    assert(volume);
    volume.requests = 0;
    for (let index = 0; index < 50; index++) {
      const { ref } = await put(store, login, value + index);
      await store.get(ref, "json");
    }
    return Math.round(volume.requests / 50);
  };
  expect(await requestsThrough(first, 100)).toBe(await requestsThrough("vol:one", 200));
});

test("a replaced mover names what it may have brought back, and undoes nothing", async () => {
  const next = (await mixWith(before)).file(after);
  const mover = await runUntil(["serve", next], ({ kind }) => kind === "Secret");
  await using second = await open(next);
  await second.delete(entryOf(login, 0).ref);
  expect(await mover.resume()).toEqual(failed(`may have written ${login} late`));
  expect(await shownBy(next)).toEqual(stored);
});

test("a replaced mover's delete misses a resource that has moved back", async () => {
  const { file } = await mixWith(before);
  let steps = 0;
  const mover = await runUntil(
    ["serve", file(after)],
    ({ kind }) => kind === "Secret" && ++steps === 3,
  );
  const back = file(before, "back");
  expect(await run(["serve", back])).toMatchObject(succeeded);
  await mover.resume();
  expect(await shownBy(back)).toEqual(stored);
});

test.each(["kill", "resume"] as const)("a write to the old part survives a %s", async (ending) => {
  const next = (await mixWith(before)).file(after);
  const mover = await runUntil(["serve", next], ({ kind }, isDone) => kind === "Secret" && isDone);
  await using late = await open("vol:one");
  await put(late, login, 2);
  expect((await mover[ending]()).status).toBe(ending === "kill" ? 1 : 0);
  expect(await deleteDivergedCopy((await run(["serve", next])).output)).toBe(ending === "kill");
  expect(await run(["serve", next])).toMatchObject(succeeded);
  expect(await shownBy(next)).toEqual({ ...stored, [login]: 2 });
});

test("a server answers nothing while a restore is unfinished, and then goes on", async () => {
  const { first, snapshot } = await mixWith(after);
  await using store = await open(first);
  await using face = await createKubeFace(store);
  const statuses = () =>
    Promise.all(
      ["/readyz", "/api/v1/secrets"].map(async (path) => (await fetch(face.url + path)).ok),
    );
  expect(await statuses()).toEqual([true, true]);
  const restore = ["restore", first, snapshot({ [login]: 2, [settings]: 2 }), "--replace"];
  await (await runUntil(restore, ({ kind }) => kind === "ConfigMap")).kill();
  expect(await run(["snapshot", face.url, `${first}.saved`])).toEqual(failed("has not finished"));
  await expect(put(store, login, 3)).rejects.toMatchObject({ outcome: "none", retryable: true });
  expect(await statuses()).toEqual([false, false]);
  expect(await run(restore)).toMatchObject(succeeded);
  expect(await statuses()).toEqual([true, true]);
  expect(await (await fetch(`${face.url}/api/v1/secrets`)).json()).toMatchObject({
    items: [{ value: 2 }],
  });
});

test("a watch whose own start finds a restore is refused, and does not hang", async () => {
  const { first, snapshot } = await mixWith(after);
  await using idle = await open(first);
  await idle.snapshot();
  const restore = ["restore", first, snapshot({ [login]: 2 }), "--replace"];
  await (await runUntil(restore, ({ kind }) => kind === "Secret")).kill();
  await expect(idle.watch("Secret", undefined, "json")).rejects.toThrow("has not finished");
  expect(idle.subscriberCount()).toBe(0);
});

test("a replaced restore that writes late leaves the mix refused", async () => {
  const { first, snapshot } = await mixWith(after);
  const restore = (value: number) => ["restore", first, snapshot({ [login]: value }), "--replace"];
  const slow = await runUntil(restore(2), ({ kind }) => kind === "Secret");
  expect(await run(restore(3))).toMatchObject(succeeded);
  expect(await slow.resume()).toEqual(failed("taken over this restore"));
  expect(await run(["serve", first])).toEqual(failed("vol:two has gone back in time"));
});

test("a replica joins a mix that another machine has restored", async () => {
  const { file, first, snapshot } = await mixWith(routing(["Event"], "vol:dir1"));
  volumes.delete("vol:one");
  const elsewhere = file(routing(["Event"], "vol:dir2"));
  await run(["restore", elsewhere, snapshot(stored)]);
  await using server = await open(elsewhere);
  expect(await run(["serve", first])).toMatchObject(succeeded);
  await put(server, login, 2);
});

test("a shared store of Events may be emptied under a running handle", async () => {
  const { first } = await mixWith(routing(["Event"]));
  await using server = await open(first);
  await using events = await open("vol:two");
  await events.delete({ kind: "MixRecord.engenho.dev", name: "mix" });
  await put(server, "Event default/started", 1);
  expect(await run(["serve", first])).toMatchObject(succeeded);
});

test("a replica may spell an address differently, but one file may not do both", async () => {
  const { file, first } = await mixWith(after, { [settings]: 1 });
  await using server = await open(first);
  const other = file(routing(["Lease", "Secret"], "vol:two@other"));
  expect(await run(["serve", other])).toEqual({
    status: 0,
    output: expect.not.stringContaining("warning"),
  });
  expect((await server.list("Secret", undefined, "json")).items).toEqual([]);
  const twice = file({
    ...after,
    routes: [...after.routes, { kinds: ["Pod"], store: "vol:two@x" }],
  });
  expect(await run(["forget", twice, "vol:two@x"])).toEqual(failed("are one store"));
  await put(server, login, 2);
});

test("a copy whose original is down opens with a warning, and the original is then old", async () => {
  const { file, first } = await mixWith(after);
  volumes.set("vol:copy", copyOf(volumes.get("vol:two")));
  const next = file(routing(["Lease", "Secret"], "vol:copy"));
  const output = expect.stringContaining("cannot be examined");
  expect(await run(["serve", next], { UNREACHABLE: "vol:two" })).toEqual({ status: 0, output });
  expect(await run(["serve", first])).toEqual(failed("vol:two is an old copy"));

  // The rebuilt original is a copy like any other, and not another spelling.
  await run(["copy", "vol:copy", "vol:two", "--replace"]);
  await using server = await open(next);
  await put(server, login, 2);
  expect(await run(["serve", first])).toEqual(failed("which has other content"));
});

test("replicas that spell every address differently do not disturb each other", async () => {
  const { file, first } = await mixWith(after);
  const other = file(routing(["Lease", "Secret"], "vol:two@other", "vol:one@other"));
  await run(["serve", other]);
  await using one = await open(first);
  await using two = await open(other);
  for (const [value, store] of [one, two, one, two].entries()) await put(store, login, value);
  expect(await shownBy(first)).toEqual({ ...stored, [login]: 3 });
});

test("a running handle completes a move by its own routes whose mover was killed", async () => {
  const { first } = await mixWith(after);
  await using server = await open(first);
  await using direct = await open("vol:one");
  await put(direct, "Secret default/stray", 2);
  await (await runUntil(["serve", first], ({ kind }) => kind === "Secret")).kill();
  expect((await server.list("Secret", undefined, "json")).items).toHaveLength(2);
});

test("a restore drill on a second host leaves a running original alone", async () => {
  const { file, first, snapshot } = await mixWith(routing(["Secret"], "vol:dir"));
  await using production = await open(first);
  volumes.set(onHost("vol:dir", "drill"), copyOf(volumes.get("vol:dir")));
  volumes.set("vol:dump", copyOf(volumes.get("vol:one")));
  await put(production, settings, 2);
  const drill = file(routing(["Secret"], "vol:dir", "vol:dump"));
  const args = ["restore", drill, snapshot({ [login]: 9 }), "--replace"];
  expect(await run(args, { HOST: "drill" })).toMatchObject(succeeded);
  await put(production, settings, 3);
  await production.close();
  expect(await shownBy(first)).toEqual({ [login]: 1, [settings]: 3 });
});

test("a drill whose directory is older than the last change leaves the original alone", async () => {
  const { file, snapshot } = await mixWith(routing(["Secret"], "vol:dir"));
  volumes.set(onHost("vol:dir", "drill"), copyOf(volumes.get("vol:dir")));
  const production = file(routing(["Secret", "Pod"], "vol:dir"));
  await run(["serve", production]);
  volumes.set("vol:dump", copyOf(volumes.get("vol:one")));
  const drill = file(routing(["Secret"], "vol:dir", "vol:dump"));
  const args = ["restore", drill, snapshot({ [login]: 9 }), "--replace"];
  expect(await run(args, { HOST: "drill" })).toMatchObject(succeeded);
  expect(await shownBy(production)).toEqual(stored);
});

test("a file that reverts a move on another host is told how to keep the resources", async () => {
  const { file } = await mixWith(routing(["Secret"], "vol:dir"));
  const { output } = await run(["serve", file({ otherwise: "vol:one" })]);
  const retired = JSON.parse(/retired: (\[.*?\])/.exec(output)?.[1] ?? "[]");
  const reverted = file({ otherwise: "vol:one", retired });
  expect(await run(["serve", reverted])).toMatchObject(succeeded);
  expect(contentAt("vol:one")).toEqual(stored);
});

test("a mover that shows no progress for ten seconds keeps its move", async () => {
  const { file } = await mixWith(before);
  const next = file(after);
  const mover = await runUntil(["serve", next], ({ kind }) => kind === "Secret");
  let waitedMs = 0;
  vi.mocked(systemClock.setTimeout).mockImplementation((wake, ms) => {
    if (ms > 250) return setTimeout(wake, ms);
    waitedMs += ms;
    return waitedMs < 10_000 ? setTimeout(wake) : mover.resume().then(wake);
  });
  expect(await run(["serve", next])).toMatchObject(succeeded);
  expect(await mover.resume()).toMatchObject(succeeded);
  expect(waitedMs).toBeGreaterThanOrEqual(10_000);
});
