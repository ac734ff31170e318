/** The journal's format, its recovery after a crash, and when its files are written. */

import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import { encodeEnvelope } from "@engenho/sdk";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Change } from "../src/commit/commit-batch.ts";
import { DurableTree } from "../src/durable-tree.ts";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { Journal } from "../src/journal/journal.ts";
import {
  beginSegment,
  decodeSegment,
  encodeAppend,
  recordOf,
} from "../src/journal/journal-record.ts";
import { readJournal } from "../src/journal/replay-journal.ts";
import { directOperations } from "./direct-operations.ts";
import { ObservedOperations } from "./observed-operations.ts";
import {
  diskOver,
  failureOf,
  makeDirectory,
  open,
  openOver,
  podManifest,
  podRef,
  stateOf,
} from "./support.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";

const pathOf = (name: string): string => `Pod/default/${name}.envelope`;

function putting(name: string, note = ""): Change {
  const ref = podRef(name);
  const bytes = encodeEnvelope({ ref, format: "yaml", payload: podManifest(name, note) });
  return { put: { path: pathOf(name), bytes, modified: 1_800_000_000_000_000 }, removes: [] };
}

const removing = (name: string): Change => ({ removes: [pathOf(name)] });

/** A segment's bytes after its header and after each append. */
function appended(appends: readonly (readonly Change[])[]): readonly Buffer[] {
  const { mark, header } = beginSegment();
  const stages = [Buffer.from(header)];
  for (const changes of appends) {
    const before = stages.at(-1) ?? Buffer.alloc(0);
    const append = encodeAppend(changes.map(recordOf), mark, before.length);
    stages.push(Buffer.concat([before, append]));
  }
  return stages;
}

/** A segment with one append for each change. */
function segmentOf(...changes: readonly Change[]): Buffer {
  return appended(changes.map((change) => [change])).at(-1) ?? Buffer.alloc(0);
}

/** A closed store with the resource `old` and these journal segments. */
async function leftBehind(...segments: readonly Uint8Array[]): Promise<string> {
  // A path that leads out of this root stays inside the test's directory.
  const root = join(makeDirectory(), "parent/store");
  const backend = await open(root);
  await backend.apply("yaml", podManifest("old"));
  await backend.close();
  mkdirSync(join(root, "_journal"));
  for (const [index, bytes] of segments.entries())
    writeFileSync(join(root, "_journal", String(index + 1)), bytes);
  return root;
}

async function namesIn(root: string): Promise<readonly string[]> {
  const backend = await open(root);
  const { items } = await backend.list("Pod", undefined, "yaml");
  await backend.close();
  return items.map(({ ref }) => ref.name);
}

describe("a segment", () => {
  const change = fc
    .record({
      name: fc.string({ minLength: 1, maxLength: 3, unit: fc.constantFrom("a", "b", "ü") }),
      bytes: fc.uint8Array({ maxLength: 40 }),
      modified: fc.nat(),
      isRemoval: fc.boolean(),
    })
    .map(({ name, bytes, modified, isRemoval }): Change =>
      isRemoval ? removing(name) : { put: { path: pathOf(name), bytes, modified }, removes: [] },
    );
  const appends = fc.array(fc.array(change, { minLength: 1, maxLength: 3 }), { maxLength: 4 });

  test("decodes to what was encoded", async () => {
    await fc.assert(
      fc.property(appends, (drawn) => {
        const whole = appended(drawn).at(-1) ?? Buffer.alloc(0);
        const read = { changes: drawn.flat(), brokenAt: undefined, isTorn: false };
        expect(decodeSegment(whole)).toEqual(read);
      }),
    );
  });

  test("that is truncated is torn, and its complete records are read", async () => {
    await fc.assert(
      fc.property(appends, fc.nat(), (drawn, place) => {
        const whole = appended(drawn).at(-1) ?? Buffer.alloc(0);
        const { changes, brokenAt, isTorn } = decodeSegment(
          whole.subarray(0, place % whole.length),
        );
        expect(changes).toEqual(drawn.flat().slice(0, changes.length));
        expect(isTorn).toBe(brokenAt !== undefined);
      }),
    );
  });

  test("with a flipped bit is torn in the last append and corrupt before it", async () => {
    await fc.assert(
      fc.property(appends, fc.nat(), fc.integer({ min: 0, max: 7 }), (drawn, at, bit) => {
        const stages = appended(drawn);
        const harmed = Buffer.from(stages.at(-1) ?? []);
        const place = at % harmed.length;
        harmed[place] = (harmed[place] ?? 0) ^ (1 << bit);
        const struck = stages.findIndex(({ length }) => place < length);
        const { changes, brokenAt, isTorn } = decodeSegment(harmed);
        expect(isTorn).toBe(struck === drawn.length);
        expect(brokenAt).toBeLessThanOrEqual(place);
        expect(brokenAt).toBeGreaterThanOrEqual(stages[struck - 1]?.length ?? 0);
        expect(changes.length).toBeGreaterThanOrEqual(
          drawn.slice(0, Math.max(0, struck - 1)).flat().length,
        );
        expect(changes).toEqual(drawn.flat().slice(0, changes.length));
      }),
    );
  });

  test("is torn if its last append exposes stale records of an earlier segment", () => {
    const foreign = segmentOf(putting("x"), putting("y"));
    const put = { path: pathOf("b"), bytes: foreign };
    const bytes = segmentOf(putting("a"), { put, removes: [] });
    bytes[segmentOf(putting("a")).length] = 0;
    expect(decodeSegment(bytes)).toMatchObject({ isTorn: true });
  });
});

describe("a leftover journal", () => {
  test("with many changes yields to the event loop and reports progress", async () => {
    const changes = Array.from({ length: 2_500 }, (_, at) => putting(`n${at}`));
    const root = await leftBehind(appended([changes]).at(-1) ?? Buffer.alloc(0));
    const received: unknown[] = [];
    let turns = 0;
    const count = setInterval(() => turns++, 0);
    const tree = new DurableTree(root, diskOver(fileOperations), false);
    const journal = await readJournal(tree);
    clearInterval(count);
    expect(journal?.changes).toHaveLength(2_500);
    expect(turns).toBeGreaterThanOrEqual(4);
    await (await open(root, { onProgress: (progress) => received.push(progress) })).close();
    const replaying = (left: number) => ({ found: 0, read: 0, replaying: left });
    expect(received.slice(0, 4)).toEqual([2_500, 2_000, 1_000, 0].map(replaying));
  });

  test("is replayed before anything is served, and the last change wins", async () => {
    const root = await leftBehind(
      segmentOf(putting("a", "1"), putting("b")),
      segmentOf(putting("a", "2"), removing("b"), removing("old")),
    );
    const backend = await open(root);
    const { body, revision } = await backend.get(podRef("a"), "yaml");
    expect(body).toEqual(podManifest("a", "2"));
    expect(Number.parseInt(revision, 36)).toBe(1_800_000_000_000_000);
    expect(backend.resourceCount()).toBe(1);
    expect(existsSync(join(root, "_journal"))).toBe(false);
  });

  test.each([3, 30, segmentOf(putting("b")).length - 8])(
    "may end in an append truncated by %i bytes",
    async (missing) => {
      const whole = segmentOf(putting("a"), putting("b"));
      const root = await leftBehind(whole.subarray(0, whole.length - missing));
      const names = missing > 100 ? ["old"] : ["a", "old"];
      expect(await namesIn(root)).toEqual(names);
    },
  );

  test("may end in a segment that was torn before its first append", async () => {
    const { header } = beginSegment();
    const root = await leftBehind(segmentOf(putting("a")), header.subarray(0, 20));
    expect(await namesIn(root)).toEqual(["a", "old"]);
  });

  /** A segment of three appends, with one byte of the second changed. */
  function damagedSegment(): { readonly bytes: Buffer; readonly at: number } {
    const bytes = segmentOf(putting("a"), putting("b"), putting("c"));
    const at = segmentOf(putting("a")).length;
    bytes[at + 60] = (bytes[at + 60] ?? 0) ^ 1;
    return { bytes, at };
  }

  test("that is corrupt before its last append fails the open, names the offset, and is kept", async () => {
    const { bytes, at } = damagedSegment();
    const root = await leftBehind(bytes);
    const failure = await failureOf(open(root));
    expect(failure.code).toBe("corrupt");
    expect(failure.reason).toContain(
      `${join(root, "_journal/1")} has a corrupt record at byte ${at}`,
    );
    expect(readFileSync(join(root, "_journal/1"))).toEqual(bytes);
    expect(readdirSync(join(root, "Pod/default"))).toEqual(["old.envelope"]);
    // Follow the message's advice.
    renameSync(join(root, "_journal"), join(makeDirectory(), "journal"));
    expect(await namesIn(root)).toEqual(["old"]);
  });

  test("in another format is not treated as torn", async () => {
    const root = await leftBehind(Buffer.from("\0\0\0\x50".padEnd(100, "record")));
    expect((await failureOf(open(root))).code).toBe("corrupt");
  });

  test.each([
    ["has a corrupt record before the last segment", damagedSegment().bytes.subarray(0, 200)],
    ["leads out of the root", segmentOf({ removes: ["../../x.envelope"] })],
    ["names the store's own files", segmentOf({ removes: ["_restore/x.envelope"] })],
  ])("that %s fails the open and is kept", async (_, segment) => {
    const root = await leftBehind(segment, segmentOf(putting("b")));
    expect((await failureOf(open(root))).code).toBe("corrupt");
    expect(readdirSync(join(root, "_journal"))).toEqual(["1", "2"]);
  });

  test("whose last record points outside the root fails the open", async () => {
    const root = await leftBehind(segmentOf(putting("b"), { removes: ["../../x.envelope"] }));
    const outside = join(root, "../../x.envelope");
    writeFileSync(outside, "kept");
    expect((await failureOf(open(root))).code).toBe("corrupt");
    expect(readFileSync(outside, "utf8")).toBe("kept");
  });

  test("removes each segment durably before the next", async () => {
    const root = await leftBehind(segmentOf(putting("a", "1")), segmentOf(putting("a", "2")));
    const observed = new ObservedOperations();
    await openOver(root, observed.operations);
    const steps = observed.steps.map(
      ({ operation, path }) => `${operation} ${relative(root, path)}`,
    );
    const [first, second] = ["1", "2"].map((name) => steps.indexOf(`unlink _journal/${name}`));
    expect(steps.slice(first, second)).toContain("sync _journal");
  });

  test("is fsynced to files before its removal, even with durability process", async () => {
    const root = await leftBehind(segmentOf(putting("a")));
    const observed = new ObservedOperations();
    const disk = diskOver(observed.operations);
    const backend = await openFsBackend({ root, durability: "process" }, disk);
    const steps = observed.steps.map(
      ({ operation, path }) => `${operation} ${relative(root, path)}`,
    );
    const synced = steps.slice(0, steps.indexOf("unlink _journal/1"));
    expect(synced).toEqual(expect.arrayContaining(["sync _tmp/0", "sync Pod/default"]));
    observed.arm();
    await backend.apply("yaml", podManifest("b"));
    expect(observed.steps.map(({ operation }) => operation)).not.toContain("sync");
    expect(observed.steps.map(({ operation }) => operation)).not.toContain("syncData");
    await backend.close();
  });

  test("that cannot be replayed leaves nothing in flight after the open fails", async () => {
    const names = Array.from({ length: 300 }, (_, index) => `n${index}`);
    const root = await leftBehind(segmentOf(...names.map((name) => putting(name))));
    const observed = new ObservedOperations();
    observed.arm({ at: "rename", errno: "ENOSPC" });
    expect((await failureOf(openOver(root, observed.operations))).code).toBe("no_space");
    const files = readdirSync(join(root, "Pod/default"));
    expect(files.filter((file) => file.startsWith("n"))).toHaveLength(299);
    expect(readdirSync(join(root, "_journal"))).toEqual(["1"]);
  });

  test("applies removals first, to free space on a full disk", async () => {
    const root = await leftBehind(segmentOf(putting("a"), removing("old")));
    let isFull = true;
    const operations: FileOperations = {
      ...fileOperations,
      async create(path, mode) {
        if (isFull && path.includes("/_tmp/"))
          throw Object.assign(new Error("injected"), { code: "ENOSPC" });
        return fileOperations.create(path, mode);
      },
      async unlink(path) {
        await fileOperations.unlink(path);
        if (path.endsWith(pathOf("old"))) isFull = false;
      },
    };
    const backend = await openOver(root, operations);
    expect(backend.resourceCount()).toBe(1);
    expect(existsSync(join(root, pathOf("a")))).toBe(true);
  });

  test("that cannot be replayed is named in the error", async () => {
    const root = await leftBehind(segmentOf(putting("a")));
    const observed = new ObservedOperations();
    observed.arm({ at: "rename", errno: "ENOSPC" });
    const failure = await failureOf(openOver(root, observed.operations));
    expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
    expect(failure.reason).toContain(
      `cannot replay the acknowledged writes in ${join(root, "_journal")}: cannot write `,
    );
    expect(failure.reason).toMatch(/; free space outside the store and open it again$/);
  });

  test("that contains a foreign file fails the open", async () => {
    const root = await leftBehind(segmentOf(putting("a")));
    appendFileSync(join(root, "_journal/notes"), "mine");
    expect((await failureOf(open(root))).code).toBe("conflict");
  });
});

test("a write is acknowledged after one append, and its file is written later", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const root = makeDirectory();
  const segmentGone = Promise.withResolvers<void>();
  const observed = new ObservedOperations({
    ...directOperations,
    async unlink(path) {
      await directOperations.unlink(path);
      if (dirname(path) === join(root, "_journal")) segmentGone.resolve();
    },
  });
  const backend = await openFsBackend({ root, journal: true }, diskOver(observed.operations));
  await backend.apply("yaml", podManifest("first"));
  observed.arm();
  await backend.apply("yaml", podManifest("nginx"));
  const steps = observed.steps.map(({ operation }) => operation);
  expect(steps).toEqual(["openToWrite", "writeAt", "syncData", "close"]);
  vi.advanceTimersByTime(1_000); // the pause that the journal waits for
  await segmentGone.promise;
  expect(existsSync(join(root, pathOf("nginx")))).toBe(true);
  const written = { pending: 0, pendingBytes: 0, problem: null };
  expect(backend.diagnostics()["journal"]).toEqual(written);
  const commits = { batches: 2, changes: 2, largestBatch: 1 };
  expect(backend.diagnostics()["commits"]).toMatchObject(commits);
  await backend.close();
  expect(existsSync(join(root, "_journal"))).toBe(false);
});

test("an append that runs out of space is truncated, and later appends are kept", async () => {
  const root = makeDirectory();
  const observed = new ObservedOperations();
  const backend = await openFsBackend({ root, journal: true }, diskOver(observed.operations));
  await backend.apply("yaml", podManifest("a"));
  observed.arm({ at: "writeAt", errno: "ENOSPC", isDone: true });
  const failure = await failureOf(backend.apply("yaml", podManifest("b")));
  expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
  // The truncation must be durable, or a power loss would restore the refused write.
  const steps = observed.steps.map(({ operation }) => operation);
  expect(steps).toEqual(["openToWrite", "writeAt", "truncate", "sync", "close"]);
  await backend.apply("yaml", podManifest("c"));
  const state = await stateOf(backend);
  const copy = join(makeDirectory(), "copy");
  cpSync(root, copy, { recursive: true });
  expect(await stateOf(await open(copy))).toBe(state);
  await backend.close();
});

describe("with timers that do not fire", () => {
  /** Five of these exceed the backlog limit. */
  const large = (name: string): Change => ({
    put: { path: pathOf(name), bytes: new Uint8Array(15 * 1024 * 1024) },
    removes: [],
  });

  /** A journal on a tree without fsync. */
  function openJournal(operations: FileOperations = fileOperations): {
    readonly root: string;
    readonly journal: Journal;
  } {
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const root = makeDirectory();
    const tree = new DurableTree(root, diskOver(operations), false);
    return { root, journal: new Journal(tree) };
  }

  test("blocked writers trigger the flush themselves, since the timer does not keep the process alive", async () => {
    const { root, journal } = openJournal();
    for (const name of ["a", "b", "c", "d", "e", "f"]) await journal.commit(large(name));
    expect(existsSync(join(root, pathOf("a")))).toBe(true);
    await journal.close();
  });

  test("blocked writers trigger another flush if the backlog has filled again", async () => {
    const gate = Promise.withResolvers<void>();
    const { journal } = openJournal({
      ...fileOperations,
      async rename(from, to) {
        if (to.endsWith(pathOf("a"))) await gate.promise;
        await fileOperations.rename(from, to);
      },
    });
    const acknowledged = ["a", "b", "c", "d", "e", "f"].map((name) => journal.commit(large(name)));
    const drained = journal.drain();
    await Promise.all(acknowledged);
    const late = journal.commit(large("g"));
    gate.resolve();
    await expect(late).resolves.toBeUndefined();
    await drained;
    await journal.close();
  });

  test("repeated writes to one name produce segments of bounded size", async () => {
    const { root, journal } = openJournal();
    for (let count = 0; count < 6; count++) await journal.commit(large("a"));
    expect(readdirSync(join(root, "_journal")).sort()).toEqual(["1", "2"]);
    await journal.close();
    expect(existsSync(join(root, "_journal"))).toBe(false);
  });
});

test("a write that depends on unwritable files is refused with outcome none", async () => {
  const root = makeDirectory();
  const observed = new ObservedOperations();
  const backend = await openFsBackend({ root, journal: true }, diskOver(observed.operations));
  await backend.apply("yaml", podManifest("a"));
  observed.arm({ at: "rename", errno: "EIO", isDone: true });
  const failure = await failureOf(backend.restore(new Uint8Array([0x80])));
  expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
  expect(failure.reason).toContain("cannot flush the journal to the resource files");
  expect(backend.resourceCount()).toBe(1);
  await backend.restore(new Uint8Array([0x80]));
  await backend.close();
  expect(await namesIn(root)).toEqual([]);
});

test("a restore is not undone by earlier journal records", async () => {
  const root = makeDirectory();
  const backend = await open(root, { journal: true });
  await backend.apply("yaml", podManifest("gone"));
  await backend.restore(new Uint8Array([0x80]));
  await backend.close();
  expect(await namesIn(root)).toEqual([]);
});

test("a journal without fsync is refused", async () => {
  await expect(open(makeDirectory(), { journal: true, durability: "process" })).rejects.toThrow(
    TypeError,
  );
});
