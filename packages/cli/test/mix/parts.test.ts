/** A mix notices a part that is missing, and opens as before in every harmless case. */

import { cp, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { mix } from "@engenho/faces";
import { decodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { configMap, engenho, filled, names, temporaryDirectory } from "../support.ts";
import { backend, disks } from "./disks.ts";
import { both, secret, siteWith, split } from "./site.ts";

test("an unmounted part stops every command, until it is back", async () => {
  const site = await siteWith(split);
  await engenho("snapshot", site.file, site.path("saved"));
  await rename(site.path("secrets"), site.path("away"));
  await mkdir(site.path("secrets"));
  for (const command of [
    ["serve", site.file],
    ["doctor", site.file],
    ["delete", "cm", "settings", "-s", site.file],
    ["copy", site.file, site.path("mirror"), "--replace"],
    ["restore", site.file, site.path("saved")],
  ])
    expect(await site.refusal(...command)).toMatch(/\.\/secrets is missing.*--replace.*forget/s);
  await rename(site.path("away"), site.path("secrets"));
  expect(await site.shown()).toBe(both);
});

test.each([
  ["mistyped", { ...split, routes: [{ kinds: ["Secret"], store: "./secret" }] }],
  ["left without a route", { otherwise: "./rest", routes: [], misplaced: "move" }],
  ["dropped with the whole mix", "./rest"],
  ["replaced by memory", { ...split, routes: [{ kinds: ["Secret"], store: "memory:" }] }],
])("a part that was %s stops the start", async (_, store) => {
  const site = await siteWith(split);
  await site.route(store);
  expect(await site.refusal()).toContain("./secrets is no longer in the file");
});

test("a restore rebuilds a lost part, and the old disk is then out of date", async () => {
  const site = await siteWith(split);
  await engenho("snapshot", site.file, site.path("saved"));
  await rename(site.path("secrets"), site.path("old"));
  const preview = await engenho("restore", site.file, site.path("saved"), "--dry-run");
  expect(preview.stdout).toBe("create Secret default/login");
  expect((await engenho("restore", site.file, site.path("saved"), "--replace")).status).toBe(0);
  expect(await site.shown()).toBe(both);
  await site.route({ ...split, retired: "./old" });
  expect(await site.refusal()).toContain("has gone on without ./old");
  expect((await engenho("forget", site.file, "./old")).status).toBe(0);
  expect((await engenho("serve", site.file)).status).toBe(0);
});

test("an old copy of a part is refused after a move, until it is accepted", async () => {
  const site = await siteWith(split);
  await cp(site.path("secrets"), site.path("old"), { recursive: true });
  const routes = [{ kinds: ["Secret", "ConfigMap"], store: "./secrets" }];
  await site.route({ ...split, routes, misplaced: "move" });
  await engenho("serve", site.file);
  await rm(site.path("secrets"), { recursive: true });
  await rename(site.path("old"), site.path("secrets"));
  expect(await site.refusal()).toContain("is an old copy");
  await engenho("forget", site.file, "./secrets");
  expect(await site.shown()).toBe("secret/login");
});

test("a part's snapshot restores that part, and never the whole mix", async () => {
  const site = await siteWith(split);
  await engenho("snapshot", site.path("secrets"), site.path("saved"));
  await rm(site.path("secrets"), { recursive: true });
  expect(await site.refusal("restore", site.file, site.path("saved"), "--replace")).toContain(
    "only the part ./secrets",
  );
  await engenho("restore", site.path("secrets"), site.path("saved"));
  expect(await site.shown()).toBe(both);
});

test("a restore rebuilds a part in another directory, beside a damaged one", async () => {
  const [original, site] = [await siteWith(split), await siteWith(split, "")];
  await cp(original.path("rest"), site.path("rest"), { recursive: true });
  await site.route("./rest");
  expect(await site.refusal()).toContain("if no other mix uses it");
  await site.route(split);
  await writeFile(await site.fileOf("rest", "settings"), "");
  expect(await engenho("copy", original.file, site.file, "--replace")).toMatchObject({ status: 0 });
  expect(await site.shown()).toBe(both);
});

test("forget accepts the loss of only the part that it names", async () => {
  const site = await siteWith(split);
  await rm(site.path("secrets"), { recursive: true });
  expect(await site.refusal("forget", site.file, "./rest")).toContain("name ./secrets");
  expect((await engenho("forget", site.file, "./secrets")).status).toBe(0);
  expect((await site.apply(secret("new"))).status).toBe(0);
  expect(await site.shown()).toBe("secret/new\nconfigmap/settings");
});

test("parts without records get them at the first write, and not from a read", async () => {
  const site = await siteWith(split, "");
  await filled(site.path("secrets"), secret("login"));
  await filled(site.path("rest"), configMap("settings"));
  expect(await site.shown()).toBe(both);
  expect(await site.fileOf("rest", "mix")).toMatch(/missing$/);
  expect(await site.apply(secret("login"))).toMatchObject({ status: 0, stderr: "" });
  await rm(site.path("secrets"), { recursive: true });
  await filled(site.path("secrets"), secret("other"));
  expect(await site.refusal()).toContain("./secrets is missing, emptied or replaced");
});

test("a mix can be copied, get new and renamed parts, and start afresh", async () => {
  const site = await siteWith(split);
  const copy = await temporaryDirectory();
  await cp(site.root, copy, { recursive: true });
  await filled(join(copy, "m.yaml"), secret("copied"));

  await rename(site.path("rest"), site.path("renamed"));
  await engenho("copy", site.path("secrets"), site.path("vault"));
  const routes = [
    { kinds: ["Secret"], store: "./vault" },
    { kinds: ["Pod"], store: "./pods" },
    { kinds: ["Event"], store: "memory:" },
  ];
  await site.route({ routes, otherwise: "./renamed" });
  expect(await site.shown()).toBe(both);
  expect((await engenho("serve", site.file)).stderr).toContain("created the part ./pods");

  for (const part of ["vault", "pods", "renamed"]) await rm(site.path(part), { recursive: true });
  expect(await site.apply(secret("new"))).toMatchObject({ status: 0, stderr: "" });
});

test("the record is not an object of the mix, of a part, or of a program's mix", async () => {
  const site = await siteWith(split);
  const part = site.path("secrets");
  expect((await engenho("doctor", part)).stdout).toContain(": 1 resource,");
  expect((await engenho("copy", part, site.path("copy"))).stderr).toContain("1 resource in");
  const plain = await filled(site.path("plain"), secret("login"));
  expect((await engenho("diff", part, plain)).stderr).toBe("no differences in 1 resource");
  expect((await engenho("copy", plain, part, "--replace")).status).toBe(0);
  const inProgram = async () =>
    mix({
      routes: [{ kinds: ["Secret"], backend: await createFsBackend({ root: part }) }],
      otherwise: await createFsBackend({ root: site.path("rest") }),
    });
  for (const open of [inProgram, () => openStore(site.file)]) {
    await using store = await open();
    const snapshot = await store.snapshot();
    await store.restore(snapshot);
    expect(decodeSnapshot(snapshot)).toHaveLength(2);
    expect(await store.kinds?.()).toEqual(["ConfigMap", "Secret"]);
    expect([store.resourceCount(), store.diagnostics().counts.resources]).toEqual([2, 2]);
  }
});

test("a part is not served by itself, but its copy is", async () => {
  const site = await siteWith(split);
  expect(await site.refusal("serve", site.path("rest"), "-p", "0")).toContain("with ./secrets");
  await engenho("copy", site.path("rest"), site.path("copy"));
  expect((await engenho("serve", site.path("copy"), "-p", "0")).status).toBe(0);
});

test("a damaged record is written again, and a newer one is refused", async () => {
  const site = await siteWith(split);
  const record = await site.fileOf("secrets", "mix");
  const text = await readFile(record, "latin1");
  await writeFile(record, text.replace('"version": 2', '"version": 3'), "latin1");
  expect(await site.refusal()).toContain("version 3");
  await writeFile(record, "");
  expect((await engenho("serve", site.file)).status).toBe(0);
  expect(await readFile(record, "latin1")).toBe(text);
});

test("half a restore is reported until it is repeated or accepted", async () => {
  const source = await siteWith("./data");
  disks.mounted.clear();
  const store = { routes: [{ kinds: ["Secret"], store: "disk:a" }], otherwise: "disk:b" };
  const { file } = await siteWith(store, "");
  const run = (...args: readonly string[]) => engenho(...args, "--backend", backend);
  const restore = ["copy", source.file, file, "--replace"];
  await run("serve", file);
  for (const wayOut of [["forget", file, "--restore"], restore]) {
    disks.writesLeft = 2;
    expect((await run(...restore)).status).toBe(1);
    disks.writesLeft = Infinity;
    expect((await run("serve", file)).stderr).toContain("a restore has not finished");
    expect((await run("doctor", file)).status).toBe(3);
    expect((await run(...wayOut)).status).toBe(0);
    expect((await run("doctor", file)).status).toBe(0);
  }
});

test("a second cluster file cannot begin to share a part", async () => {
  const first = await siteWith(split);
  const sharing = { ...split, routes: [{ kinds: ["Secret"], store: first.path("secrets") }] };
  const fresh = await siteWith(sharing, "");
  const source = await siteWith("./data", configMap("one"));
  expect(await fresh.refusal("copy", source.file, fresh.file, "--replace")).toContain(
    "another cluster file",
  );
  const other = await siteWith({ ...split, routes: [{ kinds: ["Event"], store: "memory:" }] });
  await other.route({ ...sharing, misplaced: "move" });
  expect(await other.refusal()).toContain("is a part of another mix");
  expect(await first.shown()).toBe(both);
});

test("two files that shared a part before it had a record open, but cannot replace it", async () => {
  const shared = await filled(await temporaryDirectory(), secret("login"));
  const store = { ...split, routes: [{ kinds: ["Secret"], store: shared }] };
  const [first, second] = [await siteWith(store, ""), await siteWith(store, "")];
  for (const site of [first, second]) await filled(site.path("rest"), configMap("settings"));
  await engenho("serve", first.file);
  for (const site of [second, first, second]) {
    const stderr = expect.stringContaining("warning: another cluster file also uses");
    expect(await engenho("serve", site.file)).toMatchObject({ status: 0, stderr });
    await site.refusal("copy", site.path("rest"), site.file, "--replace");
  }
  expect(await names("secrets", shared)).toBe("secret/login");

  await engenho("copy", shared, second.path("secrets"));
  await second.route(split);
  await engenho("forget", second.file, "./secrets");
  await engenho("forget", first.file, shared);
  for (const site of [first, second])
    expect(await site.apply(secret("new"))).toMatchObject({ status: 0, stderr: "" });
});

test("commands warn of objects in memory, and of names that are no namespaces", async () => {
  const routes = [{ namespaces: ["default", "team_a"], store: "memory:" }];
  const site = await siteWith({ routes, otherwise: "./rest" }, "");
  const { stderr } = await site.apply(secret("login"));
  expect(stderr).toContain("warning: 1 resource routed to memory: will be lost");
  expect(stderr).toContain("team_a is not a Kubernetes namespace");
});
