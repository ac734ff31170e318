/** `snapshot`, `restore` and `copy`: atomic files, previews, kept resources and interruptions. */

import { spawnSync } from "node:child_process";
import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { BackendError, createInMemoryBackend, decodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { runRestore } from "../src/restore/run-restore.ts";
import { writeNewFile } from "../src/files/write-new-file.ts";
import {
  bin,
  configMap,
  definition,
  engenho,
  fileWith,
  filled,
  names,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const namespace = (name: string): string =>
  `{ apiVersion: v1, kind: Namespace, metadata: { name: ${name} } }\n---\n`;
const widget =
  "{ apiVersion: example.com/v1, kind: Widget, metadata: { name: w, namespace: shop } }";

/** A cluster file whose ConfigMaps go to one directory and everything else to another. */
function mixOfDirectories(): Promise<string> {
  const store = { routes: [{ kinds: "ConfigMap", store: "./a" }], otherwise: "./b" };
  const faces = [{ name: "shop", protocol: "kubernetes", store }];
  return fileWith("cluster.yaml", JSON.stringify({ faces }));
}

test("a snapshot that cannot be written in full leaves no file, and the error names it", async () => {
  const store = await storeWith(configMap("big", "x".repeat(100_000)));
  const file = join(await temporaryDirectory(), "backup");
  // The file size limit makes the write fail partway through, as a full disk does.
  const limited = ["-c", 'ulimit -f 16; exec "$@"', "bash", process.execPath];
  const { status, stderr } = spawnSync("bash", [...limited, bin, "snapshot", store, file]);
  expect(status).toBe(1);
  expect(stderr.toString()).toContain(`cannot write ${file}`);
  expect(await readdir(dirname(file))).toEqual([]);
  expect((await engenho("snapshot", store, file)).status).toBe(0);
  expect(await readdir(dirname(file))).toEqual(["backup"]);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
});

test("a snapshot does not replace a file that appears while it is taken", async () => {
  const file = await fileWith("backup", "older");
  await expect(writeNewFile(file, [Buffer.from("newer")])).rejects.toMatchObject({
    code: "conflict",
  });
  expect(await readFile(file, "utf8")).toBe("older");
  expect(await readdir(dirname(file))).toEqual(["backup"]);
});

test("snapshot writes to standard output for -", async () => {
  const store = await storeWith(configMap("one"));
  const cwd = await temporaryDirectory();
  const { stdout } = spawnSync(process.execPath, [bin, "snapshot", store, "-"], { cwd });
  expect(decodeSnapshot(stdout)).toMatchObject([{ ref: { name: "one" } }]);
  expect(await readdir(cwd)).toEqual([]);
});

test("--dry-run lists what the real run then does, and writes nothing", async () => {
  const to = await storeWith(namespace("shop") + configMap("old") + configMap("both"));
  const from = await temporaryDirectory();
  await engenho("copy", to, from);
  await engenho("delete", "cm/old", "ns/shop", "-s", from);
  await filled(from, configMap("both", "red") + configMap("new, namespace: shop"));
  const before = join(await temporaryDirectory(), "before");
  await engenho("snapshot", to, before);

  const preview = await engenho("copy", from, to, "--dry-run");
  expect(preview.status).toBe(0);
  expect(preview.stdout.split("\n")).toEqual([
    expect.stringMatching(/^change ConfigMap default\/both: .*data.colour/),
    "delete ConfigMap default/old",
    "create ConfigMap shop/new",
    "keep   Namespace shop: it still holds ConfigMap shop/new",
  ]);
  expect(preview.stderr).toContain("requires --replace");
  expect((await engenho("diff", before, to, "--exact")).status).toBe(0);

  await engenho("copy", from, to, "--replace");
  expect((await engenho("diff", from, to, "--exact")).stdout).toBe("+ Namespace shop");
});

test("--dry-run creates no directory, also for the parts of a mix", async () => {
  const from = await storeWith(configMap("one"));
  const file = await mixOfDirectories();
  for (const to of [join(dirname(file), "new"), file]) {
    const result = await engenho("copy", from, to, "--dry-run");
    expect(result).toMatchObject({ status: 0, stdout: "create ConfigMap default/one" });
  }
  expect(await readdir(dirname(file))).toEqual(["cluster.yaml"]);
});

test("a store with a damaged entry can be previewed and replaced", async () => {
  const from = await storeWith(configMap("new, namespace: shop"));
  const to = await storeWith(namespace("shop") + configMap("torn"));
  await writeFile(join(to, "ConfigMap/default/torn.envelope"), "torn");
  expect((await engenho("copy", from, to, "--dry-run")).stderr).toContain("list is incomplete");
  expect((await engenho("copy", from, to, "--replace")).stderr).toContain("kept Namespace shop");
  expect(await names("cm", to)).toBe("configmap/new");
});

test.each([
  ["a directory", temporaryDirectory],
  ["a mix", mixOfDirectories],
])("--replace in %s keeps only the Namespaces and definitions in use", async (_, target) => {
  const to = await filled(
    await target(),
    namespace("shop") + namespace("empty") + definition("Widget") + definition("Unused"),
  );
  const from = await storeWith(configMap("mine, namespace: shop"));
  {
    await using source = await openStore(from);
    await source.apply("yaml", Buffer.from(widget));
  }
  const { status, stderr } = await engenho("copy", from, to, "--replace");
  expect(status).toBe(0);
  expect(stderr).toContain("kept Namespace shop: it still holds ConfigMap shop/mine");
  expect(stderr).toContain("kept CustomResourceDefinition widgets.example.com");
  expect((await engenho("diff", from, to)).stdout).toBe(
    "+ CustomResourceDefinition widgets.example.com\n+ Namespace shop",
  );
});

test("--replace cancels the unfinished deletion of a Namespace and a definition that it keeps", async () => {
  const from = await temporaryDirectory();
  const to = await temporaryDirectory();
  {
    await using source = await openStore(from);
    await source.apply("yaml", Buffer.from(widget));
    await using target = await openStore(to);
    const mark = 'metadata: { deletionTimestamp: "2026-01-01T00:00:00Z",';
    for (const container of [namespace("shop"), definition("Widget")])
      await target.apply("yaml", Buffer.from(container.replace("metadata: {", mark)));
  }
  const { status, stderr } = await engenho("copy", from, to, "--replace");
  expect(status).toBe(0);
  await using target = await openStore(to);
  expect(target.resourceCount()).toBe(3);
  expect(Buffer.from(await target.snapshot()).toString()).not.toContain("deletionTimestamp");
  expect(stderr.match(/its unfinished deletion is cancelled/g)).toHaveLength(2);
});

test("Ctrl-C lets a restore into a mix finish, and says what a second one would leave", async () => {
  const from = await storeWith(namespace("new") + configMap("new"));
  const to = await filled(await mixOfDirectories(), namespace("old") + configMap("old"));
  const { status, stderr } = await start(["copy", from, to, "--replace"]).stop();
  expect(status).toBe(0);
  expect(stderr).toMatch(/Another Ctrl-C .* partly restored/);
  expect((await engenho("diff", from, to)).status).toBe(0);
});

test.each([
  ["unknown", true],
  ["none", false],
] as const)(
  "a failed restore with outcome %s says whether to repeat it",
  async (outcome, repeat) => {
    await using store = await createInMemoryBackend();
    const failing = Object.assign(store, {
      capabilities: { ...store.capabilities, restore: "resumable" },
      restore: () => Promise.reject(new BackendError("no_space", "the disk is full", { outcome })),
    });
    const never = new Promise<void>(() => {});
    const terminal = { print() {}, log() {}, environment: {}, untilInterrupted: () => never };
    const snapshot = { bytes: await store.snapshot(), entries: [], facts: {} };
    const error = await runRestore(failing, "./data", snapshot, {}, terminal).catch(String);
    expect(error).toContain("the disk is full");
    expect(error?.includes("./data may be partly restored")).toBe(repeat);
  },
);
