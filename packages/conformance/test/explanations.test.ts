/** A failure is explained by the author's own calls. The bugs are model-written. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  createBackend,
  type Driver,
  referenceKey,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { protectAddress } from "@engenho/sdk/internal";
import { fail } from "../src/checks/assertions.ts";
import { runSuite, type Subject } from "../src/index.ts";
import { renderReport } from "../src/report/formats.ts";
import { groupFailures } from "../src/report/failure-groups.ts";
import { explanationLines } from "../src/report/trace-lines.ts";
import type { Context } from "../src/stores/context.ts";
import { requirement, runOne } from "./support/fake-backend.ts";

type Entries = Map<string, StoredEntry>;

/** A durable store on a map. `vary` replaces some methods of its driver. */
function onMap(vary: (entries: Entries, inner: Driver) => Partial<Driver> = () => ({})): Subject {
  const stores = new Map<string, Entries>();
  const open: Subject["open"] = ({ directory }) => {
    const entries = stores.get(directory) ?? new Map();
    stores.set(directory, entries);
    const inner: Driver = {
      load: async () => ({ entries: entries.values() }),
      put: async (entry) => void entries.set(referenceKey(entry.ref), entry),
      remove: async (ref) => void entries.delete(referenceKey(ref)),
      close: async () => {},
    };
    const capabilities = { durability: "process", sharing: "exclusive" } as const;
    return createBackend(Object.freeze({ ...inner, ...vary(entries, inner) }), {
      name: "map",
      capabilities,
    });
  };
  return {
    name: "map",
    open,
    reopen: open,
    crash({ directory }, survivor) {
      stores.set(survivor.directory, new Map(stores.get(directory)));
      return open(survivor);
    },
    damage: { truncate: async ({ directory }) => stores.get(directory)?.clear() },
  };
}

let counter = 1_000;

function apply(backend: StoreBackend, name: string): Promise<unknown> {
  const manifest = { apiVersion: "v1", kind: "Node", metadata: { name }, value: counter++ };
  return backend.apply("json", Buffer.from(JSON.stringify(manifest)));
}

/** Writes these names, takes a crash image, and fails whatever it holds. */
function crashAfter(...names: string[]) {
  return async (context: Context) => {
    for (const name of names) await apply(context.backend, name).catch(() => {});
    await context.crash();
    fail("the check's own message");
  };
}

/** Takes a crash image while these names are written, if each `put` takes one turn. */
async function crashDuring(context: Context, ...names: string[]) {
  const copying = nextTurn().then(() => context.left("crash"));
  await Promise.all(names.map((name) => apply(context.backend, name)));
  const image = await copying;
  // A failure is explained by the store that was used last.
  await image.backend.list("Node", undefined, "json");
  return image;
}

async function explained(check: (context: Context) => Promise<void>, subject: Subject) {
  const lines = explanationLines(await runOne(check, subject));
  return lines.map((line) =>
    line.trim().replaceAll(/(, )?\d+ bytes, revision "[^-]*-(\d+)"/g, "$1v$2"),
  );
}

const ignoresExisting = onMap((entries, inner) => ({
  put: async (...args) => (entries.has(referenceKey(args[0].ref)) ? undefined : inner.put(...args)),
}));

describe("the calls that are shown", () => {
  test("leave out other keys, and a crash that the failure does not need", async () => {
    expect(await explained(crashAfter("a", "b", "a", "c"), ignoresExisting)).toEqual([
      "`load` returned an old version of Node a, although a later `put` had resolved",
      "#1 handle 1: put(Node a, v1) → ok",
      "#2 handle 1: put(Node a, v2) → ok",
      "#3 handle 1: close() → ok",
      "#4 handle 2: load() → [Node a (v1)]   ← wrong",
      "(these calls alone show it, without the check's crash or fault)",
    ]);
  });

  test("include a crash that it needs", async () => {
    const subject = onMap((entries) => {
      const buffered: StoredEntry[] = [];
      return {
        put: async (entry) => void buffered.push(entry),
        close: async () => buffered.forEach((each) => entries.set(referenceKey(each.ref), each)),
      };
    });
    expect(await explained(crashAfter("a"), subject)).toEqual([
      "`load` did not return Node a, which `put` had stored",
      "#1 handle 1: put(Node a, v1) → ok",
      "(the store is copied, as a crash would leave it)",
      "#2 handle 2: load() → []   ← wrong",
      "(the same writes are stored correctly in a new store that is closed normally, without any fault)",
    ]);
  });

  test("include the one other key that explains it, however unlike", async () => {
    const subject = onMap((entries) => ({
      put: async (entry) => void entries.set(String(entry.ref.name.length), entry),
    }));
    const check = crashAfter("aaa", "a", "aa", "xyz", "aaaa", "aaaaa", "aaaaaa");
    expect((await explained(check, subject)).filter((line) => line.includes("put("))).toEqual([
      "#1 handle 1: put(Node aaa, v1) → ok",
      "#2 handle 1: put(Node xyz, v2) → ok",
    ]);
  });

  test("overlap if the failure needs that", async () => {
    const subject = onMap((_, inner) => {
      let running = 0;
      return {
        async put(...args) {
          if (running++ > 0) throw new Error("the file is busy");
          await nextTurn();
          running--;
          await inner.put(...args);
        },
      };
    });
    const lines = await explained(async ({ backend }) => {
      await Promise.all(["a", "b", "c"].map((name) => apply(backend, name)));
    }, subject);
    expect(lines[0]).toMatch(
      /^`put` of Node b threw the file is busy \(at .*explanations\.test\.ts/,
    );
    expect(lines.at(-1)).toMatch(/^#2 .*\(overlaps #1\) {3}← wrong$/);
  });
});

describe("a write that is lost while it overlaps another", () => {
  /** Loses the first of two overlapping writes in the stores with these numbers. */
  function racesIn(...numbers: number[]): Subject {
    const racy = new Set<Entries>();
    const seen = new Set<Entries>();
    return onMap((entries, inner) => {
      if (!seen.has(entries) && numbers.includes(seen.add(entries).size)) racy.add(entries);
      let running = 0;
      return {
        async put(...args) {
          running++;
          await nextTurn();
          if (running-- === 1 || !racy.has(entries)) await inner.put(...args);
        },
      };
    });
  }

  async function crashAfterRace(context: Context): Promise<void> {
    await Promise.all(["a", "b"].map((name) => apply(context.backend, name)));
    await crashAfter()(context);
  }

  // The first store is the suite's probe, and the second the check's.
  test("is replayed several times", async () => {
    const lines = await explained(crashAfterRace, racesIn(2, 12));
    expect(lines.at(-1)).toBe("(these calls alone show it, without the check's crash or fault)");
  });

  test("is not blamed on the crash if no replay shows it", async () => {
    const lines = await explained(crashAfterRace, racesIn(2));
    expect(lines.at(-1)).toMatch(/overlapped `put` of Node b, so a race is a possible cause/);
  });

  test("is still one if the crash cuts short a write of another key", async () => {
    const lines = await explained(async (context) => {
      await Promise.all(["a", "b"].map((name) => apply(context.backend, name)));
      await crashDuring(context, "c");
      fail("the check's own message");
    }, racesIn(2));
    expect(lines.at(-1)).toContain("a race is a possible cause");
  });

  test("is still one in an image whose crash cut short an earlier write of the key", async () => {
    const lines = await explained(async (context) => {
      const image = await crashDuring(context, "a");
      await Promise.all(["a", "b"].map((name) => apply(image.backend, name)));
      await image.reopen();
      fail("the check's own message");
    }, racesIn(3));
    expect(lines.join("\n")).toContain("in the middle of #1");
    expect(lines.at(-1)).toContain("a race is a possible cause");
  });

  test("is not suspected of a write that is not atomic", async () => {
    const subject = onMap((entries, inner) => ({
      async put(...args) {
        entries.delete(referenceKey(args[0].ref));
        await nextTurn();
        await inner.put(...args);
      },
    }));
    const lines = await explained(async (context) => {
      await apply(context.backend, "a");
      await crashDuring(context, "a", "b");
      fail("the check's own message");
    }, subject);
    expect(lines).toContain(
      "(the store is copied, as a crash would leave it, in the middle of #2, #3)",
    );
    expect(lines.join("\n")).not.toContain("race");
  });
});

test("damage that the suite did not cause is a wrong result", async () => {
  const damaged = [{ where: "a.tmp", reason: "it is not an envelope", known: {} }];
  const subject = onMap((entries) => ({
    load: async () => ({ entries: entries.values(), damaged: entries.size > 0 ? damaged : [] }),
  }));
  const [summary] = await explained(crashAfter("a"), subject);
  expect(summary).toMatch(/^`load` reported an object as damaged, although no entry .* a\.tmp: /);
});

function storesAndThrows(outcome: "none" | "unknown"): Subject {
  return onMap((_, inner) => ({
    async put(...args) {
      await inner.put(...args);
      throw new BackendError("unavailable", "no reply", { outcome });
    },
  }));
}

test("a write that took effect is wrong only if its error denied that", async () => {
  const [summary] = await explained(crashAfter("a"), storesAndThrows("none"));
  expect(summary).toMatch(/^`put` threw an error with outcome `none`, but stored Node a/);
  expect(await explained(crashAfter("a"), storesAndThrows("unknown"))).toEqual([]);
});

test("deliberate damage is not blamed on the driver", async () => {
  const report = await runOne(async (context) => {
    await apply(context.backend, "a");
    await context.damage("truncate", { kind: "Node", name: "a" });
    await context.reopen();
    fail("the check's own message");
  }, onMap());
  expect(report.message).toBe("the check's own message");
  expect(report.explanation).toBeUndefined();
});

test("a call that hangs is named", async () => {
  let loads = 0;
  const subject = onMap((entries, inner) => ({
    load: () => (entries.size > 0 && ++loads ? new Promise(() => {}) : inner.load()),
  }));
  const report = await runOne(crashAfter("a"), subject, { timeoutMs: 500, repeatFailures: false });
  expect(report.explanation?.summary).toBe("`load` did not settle");
  expect(loads).toBe(1);
});

test("replays stop at a store that cannot be removed", async () => {
  // In the usual cache, the next run of a subject with this name would find these stores' notes.
  const cache = mkdtempSync(join(tmpdir(), "engenho-notes-"));
  vi.stubEnv("XDG_CACHE_HOME", cache);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
  });
  const cleanup = vi.fn<() => Promise<void>>(() => Promise.reject(new Error("permission denied")));
  await runOne(
    crashAfter("a", "a", "a", "a"),
    { ...ignoresExisting, cleanup },
    { repeatFailures: false },
  );
  // The first open, the check's store, its image and one replay.
  expect(cleanup).toHaveBeenCalledTimes(4);
});

test("a disagreement does not fail a check", async () => {
  const report = await runOne(
    (context) => crashAfter("a", "a")(context).catch(() => {}),
    ignoresExisting,
  );
  expect(report.status).toBe("passed");
});

test("an uncaught error has its place, and the last fault", async () => {
  const subject = onMap(() => ({ put: async () => void Promise.reject(new Error("too late")) }));
  const report = await runOne(async (context) => {
    context.recordFault("the reply is lost");
    await apply(context.backend, "a");
  }, subject);
  expect(report.remarks).toEqual([
    expect.stringMatching(/^thrown at .*explanations\.test\.ts:\d+:\d+$/),
    "the last fault: network fault: the reply is lost",
  ]);
});

test("one mistake is one group, which comes first in every format", async () => {
  const report = await runSuite(
    [ignoresExisting],
    [
      requirement("T-1", () => fail("something else")),
      requirement("T-2", crashAfter("a", "a")),
      requirement("T-3", (context) =>
        crashAfter("a", "a")(context).catch(() => fail("another message")),
      ),
    ],
  );
  const groups = groupFailures(report.subjects[0]?.requirements ?? []);
  expect(groups.map(({ others }) => 1 + others.length)).toEqual([2, 1]);
  for (const format of ["json", "html", "markdown", "junit"] as const)
    expect(JSON.stringify(renderReport(report, format))).toMatch(
      /returned an old version of Node a.*← wrong/s,
    );
});

test("a secret in the driver's error is masked", async () => {
  const subject = onMap(() => ({
    put: () => Promise.reject(new Error(`hunter2secret is wrong${" hunter2secret".repeat(20)}`)),
  }));
  protectAddress("map://shop:hunter2secret@localhost/shop");
  const check = requirement("T-1", async ({ backend }) => void (await apply(backend, "a")));
  const json = JSON.stringify(await runSuite([subject], [check]));
  expect(json).toContain("`put` of Node a threw *** is wrong");
  expect(json).not.toContain("hunter");
});
