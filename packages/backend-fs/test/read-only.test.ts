/** A read-only store works while another process has it open, and changes nothing. */

import { execFileSync } from "node:child_process";
import { cpSync, lstatSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { openFsReadOnly } from "../src/index.ts";
import { mountFilesystem } from "./mounted-filesystem.ts";
import { failureOf, makeDirectory, open, podManifest, podRef, stateOf } from "./support.ts";

async function inspect(root: string): Promise<StoreBackend> {
  const backend = await openFsReadOnly({ root });
  onTestFinished(() => backend.close());
  return backend;
}

/** Every entry below a directory, with its change times. */
function listing(root: string): readonly string[] {
  const paths = ["", ...readdirSync(root, { recursive: true, encoding: "utf8" })];
  return paths.map((path) => {
    const { ino, size, mtimeNs, ctimeNs } = lstatSync(join(root, path), { bigint: true });
    return `${path} ${ino} ${size} ${mtimeNs} ${ctimeNs}`;
  });
}

test("shows a store that is open elsewhere as it was at load time", async () => {
  const root = makeDirectory();
  const writer = await open(root, { faceName: "kubernetes" });
  for (const name of ["a", "b"]) await writer.apply("yaml", podManifest(name));
  const before = listing(root);
  const reader = await inspect(root);
  expect(await stateOf(reader)).toBe(await stateOf(writer));
  expect((await reader.get(podRef("a"), "yaml")).body).toEqual(podManifest("a"));
  expect(reader.diagnostics()).toMatchObject({
    root,
    faceName: "kubernetes",
    restoreUnderWay: false,
  });
  await reader.close();
  expect(listing(root)).toEqual(before);
  await writer.delete(podRef("a"));
});

test("refuses every verb that it does not declare, and changes nothing", async () => {
  const root = makeDirectory();
  const writer = await open(root);
  await writer.apply("yaml", podManifest("a"));
  const snapshot = await writer.snapshot();
  await writer.close();
  const before = listing(root);
  const reader = await inspect(root);
  expect(reader.capabilities.verbs).toEqual(["get", "list", "snapshot"]);
  const refused = [
    reader.apply("yaml", podManifest("b")),
    reader.delete(podRef("a")),
    reader.restore(snapshot),
    reader.watch("Pod", undefined, "yaml"),
  ];
  for (const verb of refused) expect(await failureOf(verb)).toMatchObject({ code: "unsupported" });
  await reader.close();
  expect(listing(root)).toEqual(before);
});

test("opens on a read-only filesystem", async ({ skip }) => {
  const root = await mountFilesystem("tmpfs", skip);
  const writer = await open(root, { durability: "process" });
  await writer.apply("yaml", podManifest("a"));
  await writer.close();
  execFileSync("mount", ["-o", "remount,ro", root]);
  expect((await failureOf(open(root))).code).toBe("permission_denied");
  expect((await inspect(root)).resourceCount()).toBe(1);
});

test("reports corrupt files and serves the rest", async () => {
  const root = makeDirectory();
  const writer = await open(root);
  for (const name of ["a", "b"]) await writer.apply("yaml", podManifest(name));
  await writer.close();
  const path = join(root, "Pod/default/a.envelope");
  writeFileSync(path, "torn");
  const reader = await inspect(root);
  expect(reader.diagnostics().damaged.map(({ where }) => where)).toEqual([path]);
  expect((await failureOf(reader.get(podRef("a"), "yaml"))).code).toBe("corrupt");
  expect((await reader.get(podRef("b"), "yaml")).body).toEqual(podManifest("b"));
});

test("refuses a store that is half restored", async () => {
  const root = makeDirectory();
  await (await open(root)).close();
  mkdirSync(join(root, "_restore"));
  writeFileSync(join(root, "_restore/intent.json"), '{"version":1,"put":[],"remove":[]}');
  expect(await failureOf(openFsReadOnly({ root }))).toMatchObject({ code: "unavailable" });
  await (await open(root)).close();
  expect((await inspect(root)).resourceCount()).toBe(0);
});

test("shows the writes that are only in the journal, also after a crash", async () => {
  const [root, crashed] = [makeDirectory(), makeDirectory()];
  {
    await using first = await open(root);
    for (const name of ["changed", "deleted", "same"]) await first.apply("yaml", podManifest(name));
  }
  cpSync(root, crashed, { recursive: true, preserveTimestamps: true });
  const writer = await open(root, { journal: true });
  await writer.apply("yaml", podManifest("changed", "again"));
  await writer.delete(podRef("deleted"));
  const { revision } = await writer.apply("yaml", podManifest("new"));
  cpSync(join(root, "_journal"), join(crashed, "_journal"), { recursive: true });
  const before = listing(crashed);
  for (const place of [root, crashed]) {
    const reader = await inspect(place);
    expect(await reader.snapshot()).toEqual(await writer.snapshot());
    expect(await reader.get(podRef("new"), "yaml")).toMatchObject({ revision });
  }
  expect(listing(crashed)).toEqual(before);
});

test("a directory without a store is not_found", async () => {
  const directory = makeDirectory();
  for (const root of [directory, join(directory, "missing")]) {
    expect(await failureOf(openFsReadOnly({ root }))).toMatchObject({
      code: "not_found",
      verb: "open",
    });
  }
  expect(readdirSync(directory)).toEqual([]);
  await expect(openFsReadOnly({ root: "" })).rejects.toBeInstanceOf(TypeError);
});

test("reports progress after listing, after every thousand files, and at the end", async () => {
  const root = makeDirectory();
  const writer = await open(root);
  await writer.apply("yaml", podManifest("a"));
  await writer.close();
  const directory = join(root, "ConfigMap/default");
  mkdirSync(directory, { recursive: true });
  for (let number = 0; number < 2_100; number++)
    writeFileSync(join(directory, `${number}.envelope`), "");
  const steps = [0, 1_000, 2_000, 2_101].map((read) => ({ found: 2_101, read }));
  const received: unknown[] = [];
  const onProgress = (progress: unknown): number => received.push(progress);
  await (await openFsReadOnly({ root, onProgress })).close();
  expect(received).toEqual(steps);
  await (await open(root, { onProgress })).close();
  expect(received).toEqual([...steps, ...steps]);
});
