/** Scenarios: shrinking, repeating, variations, and steps that a backend cannot run. */

import {
  BackendError,
  createBackend,
  referenceKey,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { diskStore } from "../mutants/subjects/disk-store.ts";
import { rejection } from "../src/checks/assertions.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import {
  applyMany,
  corruptAndRepair,
  crashAndRecover,
  deleteOne,
  optional,
  rewriteOne,
  scenario,
  stressScenarios,
  verifyAll,
  writeExternally,
} from "../src/checks/scenarios/index.ts";
import { discardStore } from "../src/checks/scenarios/lifecycle.ts";
import { snapshotOf } from "../src/checks/scenarios/model.ts";
import { Random } from "../src/checks/scenarios/random.ts";
import { describeReference } from "../src/checks/scenarios/references.ts";
import { Scenario } from "../src/checks/scenarios/scenario.ts";
import { variation } from "../src/checks/scenarios/scripts.ts";
import { requirements, type StoreContext, wrapSubject } from "../src/index.ts";
import { nextTurn } from "../src/stores/timing/next-turn.ts";
import { afterTimeJump } from "../src/stores/timing/time-jump.ts";
import { requirement, runAll } from "./support/fake-backend.ts";
import { laggingHandles } from "./support/unusual/lagging-handles.ts";
import inMemory from "../subjects/in-memory.ts";

/** Drops the last byte of a resource that was deleted and recreated. */
function forgetful(backend: StoreBackend): StoreBackend {
  const deleted = new Set<string>();
  return wrapBackend(backend, {
    delete: async (ref, ...rest) => {
      await backend.delete(ref, ...rest);
      deleted.add(JSON.stringify(ref));
    },
    get: async (ref, ...rest) => {
      const read = await backend.get(ref, ...rest);
      const isCut = deleted.has(JSON.stringify(ref));
      return isCut ? { ...read, body: read.body.slice(0, -1) } : read;
    },
  });
}

test("a failing scenario is shrunk to a few steps, and its selector repeats it", async () => {
  const subject = wrapSubject(inMemory, forgetful);
  const suite = [
    requirement(
      "T-1",
      stressScenarios({
        scripts: [
          [
            applyMany({ count: 2 }),
            rewriteOne(),
            verifyAll(),
            deleteOne(),
            rewriteOne(),
            rewriteOne(),
          ],
        ],
        stepPool: [],
      }),
    ),
  ];
  const { requirements: found } = await runAll(suite, subject);
  expect(found).toMatchObject([{ status: "failed", life: expect.any(String) }]);
  const [{ story = [], life, message } = {}] = found;
  expect(story.length).toBeLessThan(6);
  const again = await runAll(suite, subject, { life });
  expect(again.requirements).toMatchObject([
    { status: "failed", message, story: [...story.slice(0, -1), expect.any(String)] },
  ]);
});

test("random choices depend only on the seed", () => {
  const choices = (seed: number): readonly number[] => {
    const random = new Random(seed);
    return Array.from({ length: 20 }, () => random.below(1_000));
  };
  expect(choices(7)).toEqual(choices(7));
  expect(choices(7)).not.toEqual(choices(8));
  expect(new Random(7).some([1, 2, 3], 5).toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
});

test("a reader expects no event for a version that is identical to the one it has", async () => {
  const check = requirement("WATCH-034", async (context) => {
    const random = new Random(1);
    const life = await Scenario.begin(context, random);
    const ref = life.ref(random);
    const draft = () =>
      new Map([[referenceKey(ref), life.bodies.randomEntry(random, ref, "small")]]);
    const [one, other] = [draft(), draft()];
    // Do not read between the restores, so that the first body's first revision stays unknown.
    for (const entries of [one, other, one]) {
      await life.backend.restore(snapshotOf(entries.values()));
      life.model.restore(entries);
    }
    const request = { kind: ref.kind, namespace: undefined, format: "yaml" };
    const reader = await life.watches.open(request);
    await reader.settle();
    await life.delete(ref);
    await reader.settle();
    await discardStore(life);
  });
  const { requirements: found } = await runAll([check], inMemory, { timeoutMs: 2_000 });
  expect(found).toMatchObject([{ status: "passed" }]);
});

test("a failure names the smallest failing size, and the writes of its resource", async () => {
  const subject = wrapSubject(inMemory, (backend) =>
    wrapBackend(backend, {
      list: async (...args) => {
        const list = await backend.list(...args);
        return { ...list, items: list.items.slice(0, 5) };
      },
    }),
  );
  const check = requirement(
    "T-1",
    stressScenarios({ scripts: [[applyMany({ count: 9 })]], stepPool: [] }),
  );
  const [{ story } = {}] = (await runAll([check], subject)).requirements;
  expect(story).toEqual([
    expect.stringMatching(/^apply 6 resources/),
    expect.stringMatching(/r-5: step 1 wrote revision/),
  ]);
});

test("later rounds insert steps into a script, or enlarge its large steps", () => {
  const large = applyMany({ count: 1_100 });
  const script = [rewriteOne(), large, deleteOne(), rewriteOne(), deleteOne(), verifyAll()];
  const round = (number: number) => variation(script, number, new Random(number));
  const own = new Set(script.map(({ run }) => run));
  expect(round(0)).toEqual(script);
  expect(round(1).filter(({ run }) => own.has(run))).toEqual(
    script.with(1, { ...large, size: 300 }),
  );
  expect(round(1).length).toBeGreaterThan(script.length);
  expect(round(2)).toEqual(script.with(1, { ...large, size: 5_500 }));
  expect(variation([rewriteOne(), deleteOne()], 2, new Random(2))).toEqual([]);
});

test("a requirement is not applicable if the backend cannot run one of its steps", async () => {
  const withoutKinds = wrapSubject(
    inMemory,
    (backend) =>
      new Proxy(wrapBackend(backend, {}), {
        get: (inner, key): unknown => (key === "kinds" ? undefined : Reflect.get(inner, key)),
      }),
  );
  const suite = requirements.filter(({ id }) => ["CORE-002", "CORE-077"].includes(id));
  const report = await runAll(suite, withoutKinds);
  expect(report.requirements).toMatchObject([{ id: "CORE-002", status: "passed" }]);
  expect(report.notApplicableReasons).toEqual({ "CORE-077": expect.stringContaining("kinds()") });
});

test("an optional step that cannot run is noted, and the requirement still passes", async () => {
  const check = requirement("T-1", scenario(rewriteOne(), optional(crashAndRecover())));
  expect((await runAll([check], inMemory)).requirements).toMatchObject([
    { status: "passed", notes: [expect.stringContaining("crash()")] },
  ]);
});

test("a step that cannot run hides no failure of the other steps", async () => {
  const script = [crashAndRecover(), rewriteOne(), deleteOne(), rewriteOne(), rewriteOne()];
  const report = await runAll(
    [requirement("T-1", scenario(...script))],
    wrapSubject(inMemory, forgetful),
  );
  expect(report.requirements).toMatchObject([{ status: "failed" }]);
});

test("CORE-105 is skipped, not passed, if the subject has cutPower but no crash", async () => {
  const { crash: _, ...subject } = diskStore();
  const report = await runAll(
    requirements.filter(({ id }) => id === "CORE-105"),
    subject,
  );
  expect(report.requirements).toMatchObject([{ status: "skipped" }]);
});

test("quick mode reports how many scenarios it ran", async () => {
  const check = requirement(
    "T-1",
    stressScenarios({ scripts: [[rewriteOne()]], stepPool: [deleteOne()] }),
  );
  const [{ notes } = {}] = (await runAll([check], inMemory, { thoroughSeconds: 1 })).requirements;
  expect(notes).toContainEqual(expect.stringContaining("ran 1 of 3 scenarios"));
});

test("a time jump fires only its own requirement's timers", async () => {
  const fired: string[] = [];
  const [ready, jumped, seen] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<number>(),
    Promise.withResolvers<void>(),
  ];
  const { now } = Date;
  const own = requirement("T-1", async () => {
    setTimeout(() => fired.push("own"), 600_000);
    await ready.promise;
    await afterTimeJump(1, 3_600_000, () => (jumped.resolve(Date.now()), seen.promise));
  });
  const other = requirement("T-2", async () => {
    using _ = setTimeout(() => fired.push("other"), 600_000);
    ready.resolve();
    const ahead = (await jumped.promise) - Date.now();
    seen.resolve();
    expect(ahead).toBeGreaterThan(3_000_000);
  });
  const { requirements: found } = await runAll([own, other], inMemory);
  expect(found).toMatchObject([{ status: "passed" }, { status: "passed" }]);
  expect(fired).toEqual(["own"]);
  expect(Date.now).toBe(now);
});

test("watches may reject after a long idle period while reads keep working", async () => {
  const subject = wrapSubject(inMemory, (backend) => {
    const idle = new AbortController();
    const timer = setTimeout(() => idle.abort(), 300_000);
    return wrapBackend(backend, {
      watch: async (...args) => {
        const watch = await backend.watch(...args);
        const close = () => watch.close();
        idle.signal.addEventListener("abort", () => void close());
        async function* events() {
          yield* watch;
          if (idle.signal.aborted) throw new BackendError("unavailable", "the connection was idle");
        }
        return { close, [Symbol.asyncDispose]: close, [Symbol.asyncIterator]: events };
      },
      close: () => backend.close().finally(() => clearTimeout(timer)),
    });
  });
  const { requirements: found } = await runAll(
    requirements.filter(({ id }) => id === "WATCH-038"),
    subject,
  );
  expect(found.map(({ status, message }) => message ?? status)).toEqual(["passed"]);
});

test("cutPower and damage are not used on a store that another handle has written", async () => {
  const refuse = () => Promise.reject(new Error("it was called"));
  const shared = laggingHandles();
  const declaring = wrapSubject(shared, (backend) =>
    wrapBackend(backend, { capabilities: { ...backend.capabilities, durability: "power-loss" } }),
  );
  const subject = {
    ...declaring,
    crash: (context: StoreContext) => declaring.open(context),
    cutPower: refuse,
    damage: { truncate: refuse },
  };
  const check = requirement(
    "T-1",
    scenario(writeExternally(), optional(corruptAndRepair({ repair: "apply" })), crashAndRecover()),
  );
  const { requirements: found } = await runAll([check], subject);
  expect(found.map(({ status, message }) => message ?? status)).toEqual(["passed"]);
});

test("a store may stay locked until a write that close abandoned has ended", async () => {
  const locked = new Set<string>();
  async function open({ directory }: StoreContext): Promise<StoreBackend> {
    if (locked.has(directory)) throw new BackendError("locked", "a write is in flight");
    locked.add(directory);
    const ending = Promise.withResolvers<void>();
    const driver = {
      load: async () => ({ entries: [] }),
      put: () => ending.promise,
      remove: async () => {},
      close: async () => void release(),
    };
    const release = () => setImmediate(() => (ending.resolve(), locked.delete(directory)));
    return await createBackend(driver, { name: "slow", closeTimeoutMs: 1 });
  }
  const reopening = (id: string, writes: boolean) =>
    requirement(id, async (context) => {
      const writing = writes && rejection(applyNamed(context.backend, "slow"));
      await nextTurn();
      await Promise.all([writing, context.reopen()]);
    });
  const suite = [reopening("T-1", true), reopening("T-2", false)];
  expect((await runAll(suite, { name: "slow", open, reopen: open })).requirements).toMatchObject([
    { status: "passed" },
    { status: "failed", message: expect.stringContaining("[locked]") },
  ]);
});

test("a long name is shortened without splitting a character", () => {
  const name = `a${"\u{1f600}".repeat(30)}`;
  expect(describeReference({ kind: "A", name })).toBe("A a😀😀😀…😀 (31 characters)");
});
