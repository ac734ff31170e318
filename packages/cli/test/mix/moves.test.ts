/** A move is checked before anything changes, and reported. */

import { rm, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { configMap, definition, engenho, filled, names } from "../support.ts";
import { run, runUntil, shownBy, workspace } from "./processes.ts";
import { both, secret, siteWith, split } from "./site.ts";
import { volumes } from "./volumes.ts";

const moving = { ...split, misplaced: "move" };
const withEvents = { routes: [{ kinds: ["Event"], store: "memory:" }], otherwise: "./rest" };

test("doctor previews a move, and the move reports the same line", async () => {
  const site = await siteWith("./rest", secret("a") + secret("b") + configMap("c"));
  await site.route(split);
  expect(await site.refusal()).toContain("Secret default/a is in ./rest, not ./secrets");
  await site.route(moving);
  expect(await site.refusal("doctor", site.file)).toContain(
    "Secret: would move 2 from ./rest to ./secrets",
  );
  expect((await engenho("serve", site.file)).stderr).toContain(
    "Secret: moved 2 from ./rest to ./secrets",
  );
});

test.each([
  ["into memory", [{ namespaces: ["default"], store: "memory:" }, ...split.routes], "not durable"],
  ["for a mistyped kind", [{ kinds: ["Secrets"], store: "./secrets" }], "write Secret"],
])("nothing moves %s, and no error advises it", async (_, routes, reason) => {
  const site = await siteWith(split);
  for (const misplaced of ["move", "refuse"]) {
    await site.route({ ...split, routes, misplaced });
    const output = await site.refusal();
    expect(output).toContain(reason);
    expect(output).not.toContain("misplaced");
  }
});

test("a restore that is refused moves nothing", async () => {
  const site = await siteWith("./rest");
  await engenho("snapshot", site.file, site.path("saved"));
  await site.route(moving);
  expect(await site.refusal("restore", site.file, site.path("saved"))).toContain("add --replace");
});

test.each([["./rest"], [withEvents]])(
  "another store's objects are not taken into %j",
  async (store) => {
    const site = await siteWith(store);
    await filled(site.path("secrets"), configMap("theirs"));
    await site.route(moving);
    expect(await site.refusal()).toContain("may be another store");
  },
);

test("a conflict in the last object stops the move before the first", async () => {
  const site = await siteWith("./rest", secret("a") + secret("z"));
  await filled(site.path("secrets"), secret("z", 9));
  await site.route(moving);
  expect(await site.refusal()).toContain("default/z cannot be moved from ./rest to ./secrets");
});

test("a damaged file stops a move, which would hide the healthy objects", async () => {
  const site = await siteWith("./rest");
  await writeFile(await site.fileOf("rest", "settings"), "");
  await site.route(moving);
  expect(await site.refusal()).toMatch(/settings\S+ is damaged/);
  await filled(site.path("rest"), configMap("settings"));
  expect((await engenho("serve", site.file)).status).toBe(0);
  expect(await site.shown()).toBe(both);
});

test.each([["./rest"], [withEvents]])(
  "damage in %j does not hide a custom kind that no route names",
  async (store) => {
    const widget =
      "{ apiVersion: example.com/v1, kind: Widget, metadata: { name: w, namespace: ci } }";
    const site = await siteWith(store, configMap("settings") + definition("Widget") + widget);
    await writeFile(await site.fileOf("rest", "settings"), "");
    expect((await engenho("serve", site.file)).status).toBe(0);
    await site.route({ ...moving, routes: [{ namespaces: ["ci"], store: "./ci" }] });
    expect(await site.refusal()).toContain("is damaged");
  },
);

test("a retired part is emptied, and can then be deleted", async () => {
  const site = await siteWith(split);
  await site.route({ ...split, retired: ["./secrets"] });
  expect(await site.refusal()).toContain("is still in use");
  await site.route({ otherwise: "./rest", retired: ["./secrets"] });
  expect((await engenho("serve", site.file)).stderr).toContain(
    "Secret: moved 1 from ./secrets to ./rest",
  );
  await rm(site.path("secrets"), { recursive: true });
  expect(await site.shown()).toBe(both);
  await site.route("./rest");
  expect(await site.apply(secret("login"))).toMatchObject({ status: 0, stderr: "" });
  expect((await engenho("serve", site.path("rest"), "-p", "0")).status).toBe(0);
});

test("only a writer frees a retired part that was empty already", async () => {
  const site = await siteWith(split, configMap("settings"));
  const advice = async () => (await engenho("get", "configmaps", "--store", site.file)).stderr;
  await site.route({ otherwise: "./rest", retired: ["./secrets"] });
  expect(await advice()).toContain("./secrets is still needed");
  expect((await site.apply(configMap("settings"))).stderr).toContain("./secrets is empty, and can");
  // Other routes that are not recorded yet do not matter.
  await site.route({ ...withEvents, retired: ["./secrets"] });
  expect(await advice()).toContain("./secrets is empty, and can be removed");
  await site.route(withEvents);
  expect(await site.apply(configMap("settings"))).toMatchObject({ status: 0, stderr: "" });
});

test("a store can be split into a part inside its own directory", async () => {
  const site = await siteWith("./rest");
  await site.route({ ...moving, routes: [{ kinds: ["Secret"], store: "./rest/secrets" }] });
  for (let start = 0; start < 2; start++)
    expect((await engenho("serve", site.file)).status).toBe(0);
  expect(await site.shown()).toBe(both);
  expect(await names("secrets", site.path("rest/secrets"))).toBe("secret/login");
});

test("wherever a move stops, the advice to remove its retired part is safe", async () => {
  const { file, snapshot } = await workspace();
  const content = { "Secret default/a": 1 };
  const before = file({
    routes: [{ kinds: ["Secret"], store: "vol:dir-a" }],
    otherwise: "vol:dir-b",
  });
  const retiring = file({ otherwise: "vol:dir-b", retired: ["vol:dir-a"] });
  for (let stop = 0, isStopped = true; isStopped; stop++) {
    volumes.clear();
    await run(["restore", before, snapshot(content)]);
    let writes = 0;
    const move = await runUntil(["serve", retiring], (_, isDone) => !isDone && writes++ === stop);
    await move.kill();
    isStopped = move.isPaused;
    const isAdvised = (await run(["doctor", retiring])).output.includes("can be removed");
    if (isStopped && !isAdvised) continue;
    expect(isAdvised).toBe(true);
    expect(await shownBy(file({ otherwise: "vol:dir-b" }))).toEqual(content);
  }
});
