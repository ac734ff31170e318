/**
 * The root or one of the store's own files is moved, removed or replaced while the store is open.
 */

import { execFileSync } from "node:child_process";
import { cpSync, linkSync, mkdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { StoreFailedError } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { DurableTree } from "../src/durable-tree.ts";
import { ObservedOperations } from "./observed-operations.ts";
import { failureOf, makeDirectory, open, openOver, podManifest, podRef } from "./support.ts";
import { threadlessDisk } from "./threadless-disk.ts";

const harms: Readonly<Record<string, (root: string) => void>> = {
  "was moved away and copied back": (root) => {
    renameSync(root, `${root}.bak`);
    cpSync(`${root}.bak`, root, { recursive: true, preserveTimestamps: true });
  },
  "was removed": (root) => rmSync(root, { recursive: true }),
  "was removed and recreated": (root) => {
    rmSync(root, { recursive: true });
    mkdirSync(root);
  },
};

test.each(Object.keys(harms))("no write goes to a root that %s", async (how) => {
  const root = join(makeDirectory(), "root");
  const backend = await open(root);
  await backend.apply("yaml", podManifest("nginx"));
  harms[how]?.(root);
  for (const write of [
    () => backend.apply("yaml", podManifest("nginx", "late")),
    () => backend.delete(podRef("nginx")),
  ]) {
    const failure = await failureOf(write());
    expect(failure.code).toBe("unavailable");
    expect(failure.message).toContain(`the root ${root} is gone`);
  }
});

test("no write goes to a root that lost its _meta.json during the open", async () => {
  const sentinel = { path: "_meta.json", identity: undefined };
  const tree = new DurableTree(makeDirectory(), threadlessDisk, false, sentinel);
  const put = { path: "Pod/default/nginx.envelope", bytes: podManifest("nginx") };
  await expect(tree.commit({ put, removes: [] })).rejects.toThrow(StoreFailedError);
});

test("two handles never write to one path", async () => {
  const root = join(makeDirectory(), "root");
  const first = await open(root);
  await first.apply("yaml", podManifest("nginx"));
  harms["was moved away and copied back"]?.(root);
  const second = await open(root);
  const { revision } = await second.apply("yaml", podManifest("nginx", "second"));
  expect((await failureOf(first.apply("yaml", podManifest("nginx", "first")))).code).toBe(
    "unavailable",
  );
  await second.close();
  const { items } = await (await open(root)).list("Pod", undefined, "yaml");
  expect(items.map((item) => item.revision)).toEqual([revision]);
});

test("closing the handle of a moved root leaves the journal of the new store", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const root = join(makeDirectory(), "root");
  const first = await open(root, { journal: true });
  renameSync(root, `${root}.bak`);
  const second = await open(root, { journal: true });
  await second.apply("yaml", podManifest("nginx"));
  await first.close();
  cpSync(root, `${root}.crashed`, { recursive: true });
  expect((await open(`${root}.crashed`)).resourceCount()).toBe(1);
});

const replacements: Readonly<Record<string, (path: string, victim: string) => void>> = {
  nothing: () => {},
  "a fifo": (path) => void execFileSync("mkfifo", [path]),
  "another name of a file outside": (path, victim) => linkSync(victim, path),
};

test.each(Object.keys(replacements))(
  "a _meta.json replaced by %s is not written to",
  async (what) => {
    const directory = makeDirectory();
    const root = join(directory, "root");
    const victim = join(directory, "victim");
    writeFileSync(victim, "");
    const before = statSync(victim, { bigint: true }).mtimeNs;
    const backend = await open(root);
    rmSync(join(root, "_meta.json"));
    replacements[what]?.(join(root, "_meta.json"), victim);
    const failure = await failureOf(backend.apply("yaml", podManifest("nginx")));
    expect(failure.code).toBe("unavailable");
    expect(failure.message).toContain("_meta.json was removed or replaced");
    await backend.close();
    expect(statSync(victim, { bigint: true }).mtimeNs).toBe(before);
  },
);

test("a root whose _meta.json belongs to another user is refused with advice", async () => {
  const root = makeDirectory();
  await (await open(root)).close();
  const observed = new ObservedOperations();
  observed.arm({ at: "setModified", errno: "EPERM" }); // as for a file that another user owns
  const failure = await failureOf(openOver(root, observed.operations));
  expect(failure).toMatchObject({ code: "permission_denied", outcome: "none" });
  expect(failure.message).toContain(`${join(root, "_meta.json")} belongs to another user`);
  await openOver(root, observed.operations);
});
