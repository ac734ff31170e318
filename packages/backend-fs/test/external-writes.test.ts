/** Reads and watches follow files that other programs add, change and remove. */

import { cpSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { encodeEnvelope, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type * as nodeFs from "node:fs";
import { createFsBackend, openFsReadOnly } from "../src/index.ts";
import { givenSeed, numbers } from "./random.ts";
import { failureOf, makeDirectory, open, podManifest, podRef, stateOf } from "./support.ts";

const kernel = vi.hoisted(() => ({ isDeaf: false }));

vi.mock("node:fs", async (importOriginal) => {
  const original = await importOriginal<typeof nodeFs>();
  const watch = (...args: Parameters<typeof original.watch>): nodeFs.FSWatcher => {
    if (kernel.isDeaf) throw Object.assign(new Error("no watches left"), { code: "ENOSPC" });
    return original.watch(...args);
  };
  return { ...original, watch };
});

afterEach(() => {
  kernel.isDeaf = false;
});

/** Longer than any test, so that changes can be seen only through inotify. */
const never = 3_600_000;

function openExternal(root: string, rescanMs: number = never): Promise<StoreBackend> {
  return open(root, { externalWrites: { rescanMs } });
}

function pathOf(root: string, name: string): string {
  return join(root, `Pod/default/${name}.envelope`);
}

/** Writes a resource atomically, as another program would. */
function putFile(root: string, name: string, note: string, at: string = name): void {
  const path = pathOf(root, at);
  mkdirSync(dirname(path), { recursive: true });
  const payload = podManifest(name, note);
  const temporary = join(root, `.${at}.tmp`);
  writeFileSync(temporary, encodeEnvelope({ ref: podRef(name), format: "yaml", payload }));
  renameSync(temporary, path);
}

/** Waits until an assertion holds. The test's timeout limits the wait. */
function eventually(assertion: () => Promise<void> | void): Promise<void> {
  return vi.waitFor(assertion, { timeout: 15_000, interval: 10 });
}

/** The events of a watch after its initial state, as `type name`. */
async function follow(backend: StoreBackend): Promise<string[]> {
  const watch = await backend.watch("Pod", undefined, "yaml");
  onTestFinished(() => watch.close());
  const received: string[] = [];
  const named = (event: WatchEvent): string =>
    "resource" in event ? `${event.type} ${event.resource.ref.name}` : event.type;
  void (async () => {
    for await (const event of watch) received.push(named(event));
  })();
  await eventually(() => expect(received).toContain("bookmark"));
  received.length = 0;
  return received;
}

/** The names of the Pods that a list shows. */
async function namesIn(backend: StoreBackend): Promise<readonly string[]> {
  return (await backend.list("Pod", undefined, "yaml")).items.map(({ ref }) => ref.name);
}

describe.each([
  ["as the kernel tells", false, never],
  ["by full scans, without inotify events", true, 50],
])("%s", (_, isDeaf, rescanMs) => {
  test("external additions, changes and removals become events", async () => {
    kernel.isDeaf = isDeaf;
    const root = makeDirectory();
    const backend = await openExternal(root, rescanMs);
    const received = await follow(backend);
    putFile(root, "a", "1");
    await eventually(() => expect(received).toEqual(["added a"]));
    const first = await backend.get(podRef("a"), "yaml");
    expect(first.body).toEqual(podManifest("a", "1"));
    putFile(root, "a", "2");
    await eventually(() => expect(received).toEqual(["added a", "modified a"]));
    const second = await backend.get(podRef("a"), "yaml");
    expect(second.body).toEqual(podManifest("a", "2"));
    expect(second.revision).not.toBe(first.revision);
    rmSync(pathOf(root, "a"));
    await eventually(() => expect(received).toEqual(["added a", "modified a", "deleted a"]));
    expect((await failureOf(backend.get(podRef("a"), "yaml"))).code).toBe("not_found");
  });

  test("directories moved in or out add or remove all their resources", async () => {
    kernel.isDeaf = isDeaf;
    const root = makeDirectory();
    const aside = makeDirectory();
    for (const name of ["a", "b"]) putFile(aside, name, "1");
    const backend = await openExternal(root, rescanMs);
    renameSync(join(aside, "Pod"), join(root, "Pod"));
    await eventually(async () => expect(await namesIn(backend)).toEqual(["a", "b"]));
    putFile(root, "c", "1");
    await eventually(async () => expect(await namesIn(backend)).toEqual(["a", "b", "c"]));
    renameSync(join(root, "Pod"), join(aside, "Pod"));
    await eventually(async () => expect(await namesIn(backend)).toEqual([]));
  });
});

test("a directory that replaces one of the same name is watched too", async () => {
  const root = makeDirectory();
  const aside = makeDirectory();
  putFile(root, "a", "1");
  const backend = await openExternal(root);
  renameSync(join(root, "Pod"), join(aside, "Pod"));
  putFile(root, "b", "1");
  await eventually(async () => expect(await namesIn(backend)).toEqual(["b"]));
  putFile(root, "c", "1");
  await eventually(async () => expect(await namesIn(backend)).toEqual(["b", "c"]));
});

test("changes during the open are not missed, and the store's own writes are not emitted twice", async () => {
  const root = makeDirectory();
  const backend = await openExternal(root);
  const received = await follow(backend);
  await backend.apply("yaml", podManifest("own", "1"));
  await backend.apply("yaml", podManifest("own", "2"));
  putFile(root, "other", "1");
  await backend.delete(podRef("own"));
  await eventually(() => expect(received).toContain("added other"));
  expect(received.filter((event) => event.endsWith(" own"))).toEqual([
    "added own",
    "modified own",
    "deleted own",
  ]);
});

describe("a file that cannot be read", () => {
  test("is reported as corrupt, hides no other file, and recovers when it is rewritten", async () => {
    const root = makeDirectory();
    const backend = await openExternal(root);
    for (const name of ["a", "b"]) await backend.apply("yaml", podManifest(name));
    writeFileSync(pathOf(root, "a"), "torn");
    await eventually(async () => {
      const failure = await failureOf(backend.get(podRef("a"), "yaml"));
      expect(failure.code).toBe("corrupt");
      expect(failure.message).toContain(pathOf(root, "a"));
    });
    expect(backend.diagnostics().damaged.map(({ where }) => where)).toEqual([pathOf(root, "a")]);
    expect((await backend.get(podRef("b"), "yaml")).body).toEqual(podManifest("b"));
    putFile(root, "a", "repaired");
    await eventually(async () => {
      const { body } = await backend.get(podRef("a"), "yaml");
      expect(body).toEqual(podManifest("a", "repaired"));
    });
    expect(backend.diagnostics().damaged).toEqual([]);
  });

  test("is no longer reported once it is removed", async () => {
    const root = makeDirectory();
    const backend = await openExternal(root);
    putFile(root, "a", "1");
    writeFileSync(pathOf(root, "b"), "torn");
    await eventually(() => expect(backend.diagnostics().counts.damaged).toBe(1));
    rmSync(pathOf(root, "b"));
    await eventually(async () => expect(await namesIn(backend)).toEqual(["a"]));
  });

  test("is repaired by apply", async () => {
    const root = makeDirectory();
    const backend = await openExternal(root);
    putFile(root, "a", "1");
    writeFileSync(pathOf(root, "a"), "torn");
    await eventually(() => expect(backend.diagnostics().counts.damaged).toBe(1));
    await backend.apply("yaml", podManifest("a", "2"));
    expect((await backend.get(podRef("a"), "yaml")).body).toEqual(podManifest("a", "2"));
  });
});

test("a copy of a resource under another name is a duplicate until one file is removed", async () => {
  const root = makeDirectory();
  const backend = await openExternal(root);
  await backend.apply("yaml", podManifest("a"));
  cpSync(pathOf(root, "a"), pathOf(root, "copy"));
  await eventually(async () => {
    const failure = await failureOf(backend.get(podRef("a"), "yaml"));
    expect(failure.reason).toContain("several files hold this resource");
  });
  rmSync(pathOf(root, "copy"));
  await eventually(async () => expect(await namesIn(backend)).toEqual(["a"]));
});

test("a file overwritten with another resource is a deletion and an addition", async () => {
  const root = makeDirectory();
  const backend = await openExternal(root);
  await backend.apply("yaml", podManifest("a"));
  putFile(root, "b", "1", "a");
  await eventually(async () => expect(await namesIn(backend)).toEqual(["b"]));
});

test("a symbolic link that replaces a directory is not followed", async () => {
  const root = makeDirectory();
  const outside = makeDirectory();
  const backend = await openExternal(root);
  await backend.apply("yaml", podManifest("a"));
  renameSync(join(root, "Pod"), join(outside, "Pod"));
  putFile(outside, "secret", "1");
  symlinkSync(join(outside, "Pod"), join(root, "Pod"));
  await eventually(async () => expect(await namesIn(backend)).toEqual([]));
  expect(backend.resourceCount()).toBe(0);
});

test("declares no preconditions, and refuses them", async () => {
  const backend = await openExternal(makeDirectory());
  expect(backend.capabilities).toMatchObject({
    externalWrites: true,
    preconditions: [],
    reads: "read-your-writes",
    sharing: "exclusive",
  });
  const create = backend.apply("yaml", podManifest("a"), { ifRevision: "absent" });
  expect((await failureOf(create)).code).toBe("unsupported");
});

test("a restore replaces externally written files", async () => {
  const root = makeDirectory();
  const backend = await openExternal(root);
  await backend.apply("yaml", podManifest("kept"));
  const snapshot = await backend.snapshot();
  putFile(root, "other", "1");
  await eventually(async () => expect(await namesIn(backend)).toEqual(["kept", "other"]));
  await backend.restore(snapshot);
  expect(await namesIn(backend)).toEqual(["kept"]);
  await backend.close();
  expect(await namesIn(await open(root))).toEqual(["kept"]);
});

const slow = { timeout: 120_000 };
const rounds = process.env["SOAK"] === "true" ? 30 : 4;

// One test for each seed, so that the time limit does not depend on their number.
test.for(Array.from({ length: rounds }, (_, round) => givenSeed() + round))(
  "after concurrent internal and external writes, the store and its watch match the files (seed %i)",
  slow,
  async (seed) => {
    const pick = numbers(seed);
    const root = makeDirectory();
    const backend = await createFsBackend({ root, externalWrites: { rescanMs: never } });
    const copy = new Map<string, string>();
    const watch = await backend.watch("Pod", undefined, "yaml");
    void (async () => {
      for await (const event of watch) {
        if (event.type === "reset") copy.clear();
        if (!("resource" in event)) continue;
        const { ref, body } = event.resource;
        if (event.type === "deleted") copy.delete(ref.name);
        else copy.set(ref.name, new TextDecoder().decode(body));
      }
    })();
    const own: Promise<unknown>[] = [];
    for (let step = 0; step < 60; step++) {
      const name = `n${pick(4)}`;
      const action = pick(6);
      if (action < 2) own.push(backend.apply("yaml", podManifest(name, `own ${step}`)));
      else if (action === 2) own.push(backend.delete(podRef(name)).catch(() => undefined));
      else if (action < 5) putFile(root, name, `other ${step}`);
      else rmSync(pathOf(root, name), { force: true });
      if (pick(3) === 0) await new Promise((resolve) => setTimeout(resolve, pick(30)));
    }
    await Promise.all(own);
    await eventually(async () => {
      await using files = await openFsReadOnly({ root });
      expect(await stateOf(backend)).toBe(await stateOf(files));
      const { items } = await backend.list("Pod", undefined, "yaml");
      const listed = items.map(({ ref, body }) => [ref.name, new TextDecoder().decode(body)]);
      expect(copy).toEqual(new Map(listed as [string, string][]));
    });
    await backend.close();
  },
);

test("a new file whose reference has a traversal is damage, and not a resource", async () => {
  const root = join(makeDirectory(), "store");
  const backend = await openExternal(root);
  putFile(root, "../a", "foreign", "a");
  await eventually(() => {
    expect(backend.diagnostics().counts).toMatchObject({ resources: 0, damaged: 1 });
  });
});
