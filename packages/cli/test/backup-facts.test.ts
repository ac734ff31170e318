/** How the facts of a backup travel through files, URLs and stores that only keep data. */

import { mkdir, readFile, rename, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  createInMemoryBackend,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type SnapshotFacts,
} from "@engenho/sdk";
import { encodeSnapshotFile, snapshotWithFacts, withFactsNoted } from "@engenho/sdk/internal";
import { loadSnapshot, saveSnapshot } from "@engenho/sdk/sealed";
import { describe, expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { siteWith, split } from "./mix/site.ts";
import {
  configMap,
  definition,
  engenho,
  filled,
  fileWith,
  names,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const inA = (name: string) => configMap(`${name}, namespace: a`);
const inB = (name: string) => configMap(`${name}, namespace: b`);
const onlyA: SnapshotFacts = { scope: [{ namespaces: ["a"] }] };
const newPath = async () => join(await temporaryDirectory(), "new");

const job = (image: string, labels = "") => `apiVersion: batch/v1
kind: Job
metadata: { name: seed, namespace: a, labels: { ${labels} } }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: ${image} }] } } }
---
`;
const seed = { kind: "Job", name: "seed", namespace: "a" };

async function bytesOf(address: string): Promise<Uint8Array> {
  await using store = await openStore(address);
  return await store.snapshot();
}

async function factsOf(address: string): Promise<SnapshotFacts> {
  await using store = await openStore(address);
  return (await snapshotWithFacts(store)).facts;
}

async function backupWith(manifests: string, facts: SnapshotFacts): Promise<string> {
  const pieces = encodeSnapshotFile(await bytesOf(await storeWith(manifests)), facts);
  return fileWith("backup", Buffer.concat(pieces));
}

async function restored(backup: string, address?: string): Promise<string> {
  const target = address ?? (await newPath());
  const result = await engenho("restore", target, backup, "--replace");
  expect(result.status, result.stderr).toBe(0);
  return target;
}

/** Checks that the source replaces the namespace a of a store, and nothing else. */
async function expectConfined(command: "restore" | "copy", source: string): Promise<void> {
  const target = await storeWith(inA("old") + inB("theirs"));
  const args = command === "copy" ? [source, target] : [target, source];
  const { status, stderr } = await engenho(command, ...args, "--replace");
  expect(status, stderr).toBe(0);
  expect(stderr).toContain("kept ConfigMap b/theirs: it is outside the source's scope");
  expect(stderr).toContain("deleted ConfigMap a/old");
  expect(await names("cm", target)).toBe("configmap/mine\nconfigmap/theirs");
  expect(await factsOf(target), "a whole store stays whole").toEqual({});
}

describe("a scope", () => {
  test("passes through a directory, which shows only its resources", async () => {
    const backup = await backupWith(inA("mine"), onlyA);
    await expectConfined("restore", backup);
    const directory = await newPath();
    expect((await engenho("restore", directory, backup)).stderr).toBe(`1 resource in ${directory}`);
    expect(decodeSnapshot(await bytesOf(directory))).toHaveLength(1);
    expect(await engenho("diff", backup, directory, "--exact")).toMatchObject({ status: 0 });
    expect(await engenho("doctor", directory)).toMatchObject({ status: 0 });
    await expectConfined("copy", directory);
    const again = await newPath();
    expect((await engenho("snapshot", directory, again)).stderr).toContain("the namespace a");
    expect(await readFile(again)).toEqual(await readFile(backup));
  });

  test.for(["kubernetes", "etcd"])("passes through the URL of a %s face", async (protocol) => {
    const directory = await restored(await backupWith(inA("mine"), onlyA));
    const server = start(["serve", directory, "--port", "0", "--protocol", protocol]);
    const url = await server.shows(/(http:\/\/127\.0\.0\.1:\d+)/);
    const target = await storeWith(inA("old") + inB("theirs"));
    expect(await engenho("copy", url, target, "--replace")).toMatchObject({ status: 0 });
    expect(await names("cm", target)).toBe("configmap/mine\nconfigmap/theirs");
    const download = await (await fetch(`${url}/engenho/v1/snapshot`)).bytes();
    expect(await factsOf(await restored(await fileWith("download", download)))).toEqual(onlyA);
  });

  test("passes through a mix of directories", async () => {
    const site = await siteWith(split, "");
    await restored(await backupWith(inA("mine"), onlyA), site.file);
    expect(await factsOf(site.file)).toEqual(onlyA);
    await expectConfined("copy", site.file);
  });

  test("passes through a backend that knows no facts", async () => {
    const sdk = JSON.stringify(new URL("../../sdk/src/index.ts", import.meta.url));
    const source = `import { createInMemoryBackend, wrapBackend } from ${sdk};
const inner = await createInMemoryBackend();
let bytes = await inner.snapshot();
const store = wrapBackend(inner, {
  snapshot: async () => bytes,
  restore: async (given) => void (await inner.restore(given), (bytes = given)),
  close: async () => {},
});
export const plugin = { version: 1, parse: (key) => ({ key, open: async () => store }) };`;
    const backend = `--backend=plain=${await fileWith("plugin.mjs", source)}`;
    const backup = await backupWith(inA("mine"), onlyA);
    const passed = await newPath();
    await engenho("restore", "plain:a", backup, backend);
    await engenho("snapshot", "plain:a", passed, backend);
    await expectConfined("restore", passed);

    await engenho("copy", await storeWith(inB("theirs")), "plain:a", "--replace", backend);
    const { stderr } = await engenho("restore", "plain:a", backup, "--replace", backend);
    expect(stderr).toMatch(/^kept ConfigMap b\/theirs.*\n.*--whole\n2 resources in/);
  });

  test("reaches a program through a sealed file, and through the command's file", async () => {
    const backup = await backupWith(inA("mine"), onlyA);
    const sealed = await newPath();
    await using source = await openStore(await restored(backup));
    await saveSnapshot(source, sealed);
    await expectConfined("restore", sealed);
    await using target = await openStore(await storeWith(inB("theirs")));
    await loadSnapshot(target, sealed);
    await target.restore(await readFile(backup));
    expect(target.resourceCount()).toBe(2);
  });

  test("is refused by a store that cannot hold it, before any write", async () => {
    const kinds = [{ kind: "ConfigMap", scope: "namespaced" }] as const;
    await using store = await createInMemoryBackend({ capabilities: { kinds } });
    const bytes = await bytesOf(await storeWith(inA("mine")));
    await expect(store.restore(bytes, { facts: onlyA })).rejects.toMatchObject({
      code: "unsupported",
      outcome: "none",
      message: expect.stringContaining("engenho snapshot"),
    });
    expect(store.resourceCount()).toBe(0);
    await store.restore(bytes, { facts: { finished: [], volumes: [] } });
    expect(store.resourceCount()).toBe(1);
  });

  test("ends with --whole, or with the restore of a whole store", async () => {
    const backup = await backupWith(inA("mine"), onlyA);
    const [first, second] = [await restored(backup), await restored(backup)];
    await filled(first, inB("added"));
    await engenho("restore", first, backup, "--replace", "--whole");
    await engenho("copy", first, second, "--replace");
    expect([await factsOf(first), await factsOf(second)]).toEqual([{}, {}]);
    expect(await names("cm", first)).toBe("configmap/mine");
  });

  test("is what a file with only skipped kinds has resources in", async () => {
    const plain = await bytesOf(await storeWith(inA("mine")));
    const facts = { scope: [{ kinds: ["Secret"], namespaces: [] }] };
    const noted = Buffer.from(withFactsNoted({ bytes: plain, facts })).toString("latin1");
    const old = await fileWith("old", Buffer.from(noted.replace("facts", "other"), "latin1"));
    await expectConfined("restore", old);
    const secret = "{ apiVersion: v1, kind: Secret, metadata: { name: key, namespace: a } }\n---\n";
    const target = await restored(old, await storeWith(secret + definition("Widget")));
    expect(await names("secrets,crds", target)).toMatch(/secret\/key\n.*widgets/);
    await restored(await fileWith("older", plain), target);
    expect(await names("secrets,crds", target)).toBe("");
  });

  test("keeps diff from calling unseen resources different, or the stores equal", async () => {
    const backup = await backupWith(inA("mine"), onlyA);
    const whole = await storeWith(inA("mine") + inB("theirs"));
    for (const sides of [
      [backup, whole],
      [whole, backup],
    ]) {
      const stderr = expect.stringMatching(/1 resource not compared, .* only the namespace a$/);
      expect(await engenho("diff", ...sides)).toEqual({ status: 3, stdout: "", stderr });
    }
  });

  test("that is damaged lets a restore delete nothing", async () => {
    const bytes = await readFile(await backupWith(inA("mine"), onlyA), "latin1");
    const damaged = await fileWith(
      "damaged",
      Buffer.from(bytes.replace('"scope"', '"scope!'), "latin1"),
    );
    const target = await storeWith(inA("old"));
    await engenho("restore", target, damaged, "--replace", "--skip-hash-check");
    expect(await names("cm", target)).toBe("configmap/mine\nconfigmap/old");
  });
});

test("--replace names a screenful of what it deletes", async () => {
  const many = Array.from({ length: 25 }, (_, index) => configMap(`old${index}`));
  const target = await storeWith(many.join(""));
  const { stderr } = await engenho("copy", await storeWith(inA("new")), target, "--replace");
  expect(stderr.match(/^deleted ConfigMap default\/old/gm)).toHaveLength(20);
  expect(stderr).toContain("\ndeleted 5 more\n");
});

describe("finished work in a directory", () => {
  test("stays finished after a new label or limit, but not after a new image", async () => {
    const directory = await restored(await backupWith(job("one"), { finished: [seed] }));
    await filled(directory, job("one", "team: a").replace("spec: { ", "spec: { backoffLimit: 1, "));
    expect(await factsOf(directory)).toEqual({ finished: [seed] });
    await engenho("delete", "job", "seed", "-n", "a", "-s", directory);
    await filled(directory, job("two"));
    expect(await factsOf(directory)).toEqual({ finished: [] });
  });

  test.for([
    (version: string) => `"echo \\"step #1\\" && ${version}"`,
    (version: string) => `<<-END\n  [ $# = 0 ] && ${version}\n  END`,
  ])("stays finished after a comment in HCL, but not after a new command (%#)", async (script) => {
    const directory = await newPath();
    const apply = async (command: string, comment = "") => {
      const text = `${comment}\njob "seed" {\n  namespace = "a" ${comment}\n  run = ${script(command)}\n}\n`;
      await engenho("apply", "-f", await fileWith("job.hcl", text), "-s", directory);
    };
    await apply("one");
    const pieces = encodeSnapshotFile(await bytesOf(directory), { finished: [seed] });
    await restored(await fileWith("backup", Buffer.concat(pieces)), directory);
    await apply("one", "# note");
    expect(await factsOf(directory)).toEqual({ finished: [seed] });
    await apply("two");
    expect(await factsOf(directory)).toEqual({ finished: [] });
  });

  test("counts as new work after --run-finished", async () => {
    const [directory, backup] = [
      await newPath(),
      await backupWith(job("one"), { finished: [seed] }),
    ];
    await engenho("restore", directory, backup, "--run-finished");
    expect(await factsOf(directory)).toEqual({});
  });

  test("is not moved to another part, which would forget that", async () => {
    const site = await siteWith(split, "");
    await restored(await backupWith(job("one"), { finished: [seed] }), site.file);
    const routes = [{ kinds: ["Secret", "Job"], store: "./secrets" }];
    await site.route({ ...split, routes, misplaced: "move" });
    expect(await site.refusal()).toMatch(/Job a\/seed has finished.*engenho delete/);
    await engenho("delete", "job", "seed", "-n", "a", "-s", site.path("rest"));
    expect(await site.apply(inA("next"))).toMatchObject({ status: 0 });
  });
});

describe("a symbolic link", () => {
  const secret = "{ apiVersion: v1, kind: Secret, metadata: { name: key } }\n---\n";

  test.for(["Secret", "Secret/default", "Secret/default/key.envelope"])(
    "at %s fails the reads that it would falsify",
    async (place) => {
      const source = await storeWith(configMap("a") + secret);
      const mirror = await newPath();
      await engenho("copy", source, mirror);
      const elsewhere = await newPath();
      await rename(join(source, place), elsewhere);
      await symlink(elsewhere, join(source, place));
      for (const args of [
        ["get", "secrets", "-s", source],
        ["get", "secret", "key", "-s", source],
        ["snapshot", source, await newPath()],
        ["copy", source, mirror, "--replace"],
      ]) {
        const stderr = expect.stringContaining("symbolic link");
        expect(await engenho(...args), args.join(" ")).toMatchObject({ status: 1, stderr });
      }
      expect(await names("secrets", mirror)).toBe("secret/key");
      expect(await names("cm", source)).toBe("configmap/a");
    },
  );

  test("that hides no resource, or is the root, does not disturb a backup", async () => {
    const source = await storeWith(configMap("a"));
    const [pages, root] = [await temporaryDirectory(), await newPath()];
    await mkdir(join(pages, "images"));
    await writeFile(join(pages, "index.md"), "");
    await symlink(pages, join(source, "Docs"));
    await symlink(join(pages, "index.md"), join(source, "LICENSE"));
    await symlink(join(pages, "missing"), join(source, "README.md"));
    await symlink(source, root);
    const file = await newPath();
    const expected = { status: 0, stderr: `1 resource in ${file}` };
    expect(await engenho("snapshot", root, file)).toMatchObject(expected);
  });
});

test("a manifest that does not parse is backed up with status 0", async () => {
  const ref = { kind: "ConfigMap", name: "torn", namespace: "a" };
  const envelope = encodeEnvelope({ ref, format: "yaml", payload: Buffer.from("{ torn") });
  const directory = await restored(await fileWith("torn", encodeSnapshot([{ ref, envelope }])));
  expect(await engenho("snapshot", directory, await newPath())).toMatchObject({ status: 0 });
});
