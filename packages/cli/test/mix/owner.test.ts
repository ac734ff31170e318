/** Root works on the directories of another user's mix. */

import { execFileSync } from "node:child_process";
import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { bin, engenho, fileWith, temporaryDirectory } from "../support.ts";
import { both, secret, siteWith, split } from "./site.ts";

const user = 65_534;

function pathsIn(root: string): readonly string[] {
  const below = readdirSync(root, { recursive: true, encoding: "utf8" });
  return [root, ...below.map((path) => join(root, path))];
}

const ownersIn = (root: string) => [...new Set(pathsIn(root).map((path) => lstatSync(path).uid))];

async function usersSite(store: unknown) {
  const site = await siteWith(store);
  for (const path of pathsIn(site.root)) chownSync(path, user, user);
  return site;
}

describe.runIf(process.getuid?.() === 0)("as root", () => {
  test("a move to a new part leaves everything with the owner", async () => {
    const site = await usersSite("./rest");
    await site.route({ ...split, misplaced: "move" });
    expect(await site.apply(secret("new"))).toMatchObject({ status: 0 });
    expect(ownersIn(site.root)).toEqual([user]);
    expect(lstatSync(site.path("secrets")).mode & 0o777).toBe(0o700);
  });

  test("a lost part is restored for the owner, and the snapshot stays with root", async () => {
    const site = await usersSite(split);
    await engenho("snapshot", site.file, site.path("backup"));
    rmSync(site.path("secrets"), { recursive: true });
    await engenho("restore", site.file, site.path("backup"), "--replace");
    expect(await site.shown()).toBe(both);
    const ofRoot = pathsIn(site.root).filter((path) => lstatSync(path).uid !== user);
    expect(ofRoot).toEqual([site.path("backup")]);
  });

  test("a part that the owner could not have created stays with root", async () => {
    const site = await usersSite("./rest");
    mkdirSync(site.path("closed"), { mode: 0o755 });
    const routes = [{ kinds: ["Secret"], store: "./closed/secrets" }];
    await site.route({ ...split, routes, misplaced: "move" });
    expect(await site.apply(secret("new"))).toMatchObject({ status: 0 });
    expect(ownersIn(site.path("closed"))).toEqual([0]);
  });

  test.each(["fowner", "dac_override"])(
    "without the capability %s, root keeps its new store",
    async (name) => {
      const store = await temporaryDirectory();
      chownSync(store, user, user);
      chmodSync(store, 0o777);
      const apply = ["apply", "-f", await fileWith("m.yaml", secret("a")), "--store", store];
      execFileSync("setpriv", [`--bounding-set=-${name}`, process.execPath, bin, ...apply]);
      expect(ownersIn(join(store, "Secret"))).toEqual([0]);
    },
  );

  test("another user's leftover of an interrupted open is named", async () => {
    const site = await siteWith("./rest");
    const leftover = site.path("rest/.engenho-probe");
    mkdirSync(leftover, { mode: 0o700 });
    chownSync(leftover, user, user);
    const asOrdinaryUser = ["--bounding-set=-all", process.execPath, bin];
    const args = [...asOrdinaryUser, "delete", "secret", "login", "--store", site.file];
    expect(() => execFileSync("setpriv", args, { stdio: "pipe" })).toThrow(leftover);
  });

  test.each(["rest", "secrets"])("a new part stays with root if root owns %s", async (part) => {
    const site = await usersSite(split);
    chownSync(site.path(`${part}/_meta.json`), 0, 0);
    await site.route({ ...split, routes: [...split.routes, { kinds: ["Pod"], store: "./pods" }] });
    expect(await site.apply(secret("new"))).toMatchObject({ status: 0 });
    expect(ownersIn(site.path("pods"))).toEqual([0]);
  });
});
