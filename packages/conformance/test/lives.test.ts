/** Random lives of a store: what goes wrong in one is told shortly, and can be repeated. */

import { BackendError, createBackend, referenceKey, type StoreBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import {
  climb,
  compare,
  damage,
  fall,
  kill,
  living,
  load,
  outside,
  scripted,
} from "../src/scenarios/index.ts";
import { variation, withSize } from "../src/scenarios/scripts.ts";
import { afterTimeJump } from "../src/runner/time-jump.ts";
import { applyNamed } from "../src/fixtures/apply-manifests.ts";
import { rejection } from "../src/checkers/assertions.ts";
import { nextTurn } from "../src/runner/next-turn.ts";
import { tellReference } from "../src/scenarios/references.ts";
import { Life } from "../src/scenarios/life.ts";
import { snapshotOf } from "../src/scenarios/model.ts";
import { Random } from "../src/scenarios/random.ts";
import { assertLiving } from "../src/runner/check-context.ts";
import { requirements, type StoreContext, wrapSubject } from "../src/index.ts";
import inMemory from "../subjects/in-memory.ts";
import { delegate } from "./support/delegate.ts";
import { judge, requirement } from "./support/fake-backend.ts";
import { laggingHandles } from "./support/unusual/lagging-handles.ts";

/** Loses the last byte of what was deleted and created again. */
function forgetful(backend: StoreBackend): StoreBackend {
  const deleted = new Set<string>();
  return delegate(backend, {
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

test("a life that goes wrong is told in a few steps, and its name repeats it", async () => {
  const subject = wrapSubject(inMemory, forgetful);
  const suite = [requirement("T-1", living([[[load, 2], climb, compare, fall, climb, climb]], []))];
  const { requirements: found } = await judge(suite, subject);
  expect(found).toMatchObject([{ status: "failed", life: expect.any(String) }]);
  const [{ story = [], life, message } = {}] = found;
  expect(story.length).toBeLessThan(6);
  const again = await judge(suite, subject, { life });
  expect(again.requirements).toMatchObject([
    { status: "failed", message, story: [...story.slice(0, -1), expect.any(String)] },
  ]);
});

test("the same seed makes the same choices, and another one others", () => {
  const choices = (seed: number): readonly number[] => {
    const random = new Random(seed);
    return Array.from({ length: 20 }, () => random.below(1_000));
  };
  expect(choices(7)).toEqual(choices(7));
  expect(choices(7)).not.toEqual(choices(8));
  expect(new Random(7).some([1, 2, 3], 5).toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
});

test("a reader is owed nothing that looks like what it has", async () => {
  const check = requirement("WATCH-034", async (context) => {
    assertLiving(context);
    const random = new Random(1);
    const life = await Life.begin(context, random);
    const ref = life.ref(random);
    const draft = () => new Map([[referenceKey(ref), life.drafts.draft(random, ref, "small")]]);
    const [one, other] = [draft(), draft()];
    // Nobody asks between the restores, so that the first revision of the first body is never told.
    for (const entries of [one, other, one]) {
      await life.backend.restore(snapshotOf(entries.values()));
      life.model.restore(entries);
    }
    const request = { kind: ref.kind, namespace: undefined, format: "yaml" };
    const reader = await life.watches.open(request);
    await reader.settle();
    await life.delete(ref);
    await reader.settle();
    await life.end();
  });
  const { requirements: found } = await judge([check], inMemory, { timeoutMs: 2_000 });
  expect(found).toMatchObject([{ status: "passed" }]);
});

test("a failure names the least size that goes wrong, and the writes of its resource", async () => {
  const subject = wrapSubject(inMemory, (backend) =>
    delegate(backend, {
      list: async (...args) => {
        const list = await backend.list(...args);
        return { ...list, items: list.items.slice(0, 5) };
      },
    }),
  );
  const check = requirement("T-1", living([[[load, 9]]], []));
  const [{ story } = {}] = (await judge([check], subject)).requirements;
  expect(story).toEqual([
    expect.stringMatching(/^apply 6 resources/),
    expect.stringMatching(/r-5: in step 1 revision/),
  ]);
});

test("later rounds put other steps between those of a script, or make its large ones larger", () => {
  const script = [climb, [load, 1_100], fall, climb, fall, compare] as const;
  const round = (number: number) => variation(script, number, new Random(number)).map(withSize);
  const own = new Set([climb, load, fall, compare]);
  expect(round(0)).toEqual(script.map(withSize));
  expect(round(1).filter(([act]) => own.has(act))).toEqual(round(0).with(1, [load, 300]));
  expect(round(1).length).toBeGreaterThan(script.length);
  expect(round(2)).toEqual(round(0).with(1, [load, 5_500]));
  expect(variation([climb, fall], 2, new Random(2))).toEqual([]);
});

test("a jump of the clocks fires the timers of its own requirement, and no other's", async () => {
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
  const { requirements: found } = await judge([own, other], inMemory);
  expect(found).toMatchObject([{ status: "passed" }, { status: "passed" }]);
  expect(fired).toEqual(["own"]);
  expect(Date.now).toBe(now);
});

test("watches may reject after a long silence while reads go on", async () => {
  const subject = wrapSubject(inMemory, (backend) => {
    const idle = new AbortController();
    const timer = setTimeout(() => idle.abort(), 300_000);
    return delegate(backend, {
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
  const { requirements: found } = await judge(
    requirements.filter(({ id }) => id === "WATCH-038"),
    subject,
  );
  expect(found.map(({ status, message }) => message ?? status)).toEqual(["passed"]);
});

test("no power is cut over what another client wrote, and nothing is damaged under its handle", async () => {
  const refuse = () => Promise.reject(new Error("it was called"));
  const shared = laggingHandles();
  const claiming = wrapSubject(shared, (backend) =>
    delegate(backend, { capabilities: { ...backend.capabilities, durability: "power-loss" } }),
  );
  const subject = {
    ...claiming,
    crash: (context: StoreContext) => claiming.open(context),
    cutPower: refuse,
    damage: { truncate: refuse },
  };
  const check = requirement("T-1", scripted(outside, damage("apply"), kill));
  const { requirements: found } = await judge([check], subject);
  expect(found.map(({ status, message }) => message ?? status)).toEqual(["passed"]);
});

test("a store may stay locked until a write has ended that its close has given up on", async () => {
  const locked = new Set<string>();
  async function open({ directory }: StoreContext): Promise<StoreBackend> {
    if (locked.has(directory)) throw new BackendError("locked", "a write is under way");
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
  expect((await judge(suite, { name: "slow", open, reopen: open })).requirements).toMatchObject([
    { status: "passed" },
    { status: "failed", message: expect.stringContaining("[locked]") },
  ]);
});

test("a long name is shortened between its letters", () => {
  const name = `a${"\u{1f600}".repeat(30)}`;
  expect(tellReference({ kind: "A", name })).toBe("A a😀😀😀…😀 (31 letters)");
});
