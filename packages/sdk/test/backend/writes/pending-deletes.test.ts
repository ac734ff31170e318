/** Slow deletes: what the caller, reads, watches and later writes see until they finish. */

import { BackendError, encodeSnapshot, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "../changes/shared-system.ts";
import { broken, eventsOf, gap, until } from "../changes/support.ts";
import { Gate } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { StrictDriver } from "./strict-system.ts";

const pending = { code: "timeout", outcome: "pending" };
const refused = { code: "conflict", outcome: "none", retryable: true };

function snapshotOf(...names: readonly string[]): Uint8Array {
  return encodeSnapshot(names.map((name) => ({ ref: ref(name), envelope: body(name) })));
}

/** The error for any write to a resource that is being deleted. */
async function expectRefusals(backend: StoreBackend, name: string): Promise<void> {
  expect(await failure(backend.apply("native", body(name, "2")))).toMatchObject(refused);
  expect(await failure(backend.apply("native", body(name)))).toMatchObject(refused);
  expect(await failure(backend.delete(ref(name)))).toMatchObject(refused);
}

describe("without changes", () => {
  /** A store with these resources, in which deleting `a` blocks. */
  async function opened(options: { readonly hasRead?: boolean }, ...names: readonly string[]) {
    const driver = new StrictDriver(options);
    driver.held.add("a");
    const clock = new ManualClock();
    const backend = await open(driver, clock);
    await backend.restore(snapshotOf(...names));
    driver.steps();
    return { driver, backend, pass: (ms: number) => clock.move(ms) };
  }

  test("the resource stays visible until a poll finds it gone, and then watches see the delete", async () => {
    const { driver, backend, pass } = await opened({}, "a");
    const next = await eventsOf(backend);
    for (let i = 0; i < 2; i++) await next();
    expect(await failure(backend.delete(ref("a")))).toMatchObject({ ...pending, ref: ref("a") });
    await pass(1_000);
    expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
    expect((await backend.list("Job", undefined, "native")).items).toHaveLength(1);
    driver.release(ref("a"));
    await pass(1_000);
    expect(await next()).toMatchObject({ type: "deleted", resource: { ref: ref("a") } });
    expect(await failure(backend.get(ref("a"), "native"))).toMatchObject({ code: "not_found" });
    driver.steps();
    await pass(60_000);
    expect(driver.steps()).toEqual([]);
    await backend.close();
  });

  test("polls with growing intervals, and stops at close", async () => {
    const { driver, backend, pass } = await opened({}, "a");
    await failure(backend.delete(ref("a")));
    const asked = async (ms: number): Promise<number> => {
      driver.steps();
      await pass(ms);
      return driver.steps().filter((step) => step === "read a").length;
    };
    // After 50, 150, 350 and 750 ms; and in the end every ten seconds.
    expect(await asked(1_000)).toBe(4);
    await pass(60_000);
    expect(await asked(60_000)).toBe(6);
    await backend.close();
    expect(await asked(60_000)).toBe(0);
  });

  test("later writes are refused, and go through as soon as it is gone", async () => {
    const { driver, backend } = await opened({}, "a");
    await failure(backend.delete(ref("a")));
    await expectRefusals(backend, "a");
    driver.release(ref("a"));
    expect(await backend.apply("native", body("a"))).toMatchObject({ operation: "created" });
    expect(await backend.apply("native", body("a", "2"))).toMatchObject({ operation: "replaced" });
    await backend.close();
  });

  test("failed polls change nothing", async () => {
    const { driver, backend, pass } = await opened({}, "a");
    await failure(backend.delete(ref("a")));
    driver.before = () => {
      throw new BackendError("unavailable", "no connection");
    };
    await pass(1_000);
    expect(await failure(backend.apply("native", body("a")))).toMatchObject(refused);
    driver.before = () => {};
    driver.release(ref("a"));
    await pass(10_000);
    expect(backend.resourceCount()).toBe(0);
    await backend.close();
  });

  test("several share a load where the driver has no read", async () => {
    const names = Array.from({ length: 100 }, (_, i) => `n${i}`);
    const { driver, backend, pass } = await opened({ hasRead: false }, ...names);
    for (const name of names) driver.held.add(name);
    await Promise.all(names.map((name) => failure(backend.delete(ref(name)))));
    driver.steps();
    const gate = new Gate();
    driver.before = () => gate.passed;
    await pass(50);
    expect(driver.steps()).toEqual(["load"]);
    for (const name of names) driver.release(ref(name));
    gate.open();
    while (backend.resourceCount() > 0) await settle();
    expect(driver.steps()).toEqual(["load"]);
    await backend.close();
  });

  test("a restore that removes it completes the rest and reports it as pending", async () => {
    const { driver, backend } = await opened({}, "a", "b");
    for (let i = 0; i < 2; i++) {
      const error = await failure(backend.restore(snapshotOf("c")));
      expect(error).toMatchObject({ ...pending, retryable: true });
      expect(error.reason).toContain("Job default/a");
      expect([...driver.steps()].filter((step) => step === "remove a")).toHaveLength(1 - i);
    }
    expect(backend.resourceCount()).toBe(2);
    driver.release(ref("a"));
    await backend.restore(snapshotOf("c"));
    expect(await backend.snapshot()).toEqual(snapshotOf("c"));
    await backend.close();
  });

  test("a restore that contains it completes the rest and reports it, even if its bytes are unchanged", async () => {
    const { driver, backend } = await opened({}, "a", "b");
    await failure(backend.delete(ref("a")));
    const error = await failure(backend.restore(snapshotOf("a", "c")));
    expect(error).toMatchObject({ code: "conflict", outcome: "unknown", retryable: true });
    expect(error.reason).toContain("Job default/a: the resource is being deleted");
    driver.release(ref("a"));
    await backend.restore(snapshotOf("a", "c"));
    expect(await backend.snapshot()).toEqual(snapshotOf("a", "c"));
    await backend.close();
  });
});

describe("with changes", () => {
  /** A system in which deletes never finish on their own. */
  class SlowDriver extends SystemDriver {
    override async remove(_: ResourceRef): Promise<never> {
      throw new BackendError("timeout", "a finalizer holds it", { outcome: "pending" });
    }
  }

  test.each([true, false])(
    "the stream reports that the delete has finished (sync: %s)",
    async (hasSync) => {
      const driver = new SlowDriver(new SharedSystem(), { hasSync });
      await using backend = await open(driver);
      await backend.apply("native", body("a"));
      const next = await eventsOf(backend);
      for (let i = 0; i < 2; i++) await next();
      expect(await failure(backend.delete(ref("a")))).toMatchObject(pending);
      await expectRefusals(backend, "a");
      expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
      const { loads } = driver;
      driver.system.remove(ref("a"));
      expect(await next()).toMatchObject({ type: "deleted", resource: { ref: ref("a") } });
      expect(await backend.apply("native", body("a"))).toMatchObject({ operation: "created" });
      expect(driver.loads).toBe(loads);
    },
  );

  test("syncResource can report that it is gone before the stream does", async () => {
    const driver = new SlowDriver(new SharedSystem(), { hasSyncResource: true });
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    expect(await failure(backend.delete(ref("a")))).toMatchObject(pending);
    await expectRefusals(backend, "a");
    const stream = new Gate();
    driver.at = (stage) => (stage === "event" ? stream.passed : undefined);
    driver.system.remove(ref("a"));
    const creation = backend.apply("native", body("a"));
    await settle();
    stream.open();
    expect(await creation).toMatchObject({ operation: "created" });
  });

  test("a system may change the revision of what it is deleting", async () => {
    const driver = new SlowDriver(new SharedSystem());
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    await failure(backend.delete(ref("a")));
    driver.system.put(ref("a"), body("a"));
    await expectRefusals(backend, "a");
    driver.system.remove(ref("a"));
    driver.system.put(ref("a"), body("a"));
    expect(await backend.apply("native", body("a", "2"))).toMatchObject({ operation: "replaced" });
  });

  test("a resource that another client recreated can be written", async () => {
    const driver = new SlowDriver(new SharedSystem());
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    await failure(backend.delete(ref("a")));
    const position = driver.system.put(ref("a"), body("a", "theirs"));
    expect(position).toBe(2);
    expect(await backend.apply("native", body("a"))).toMatchObject({ operation: "replaced" });
    expect(await backend.apply("native", body("a", "2"))).toMatchObject({ operation: "replaced" });
  });

  test("a resource that was recreated during a gap can be written", async () => {
    const driver = new SlowDriver(new SharedSystem());
    const clock = new ManualClock();
    await using backend = await open(driver, clock);
    await backend.apply("native", body("a"));
    await failure(backend.delete(ref("a")));
    const { system, loads } = driver;
    const repair = broken(driver, "event");
    system.remove(ref("a"));
    system.compacted = system.put(ref("a"), body("a"));
    await settle();
    repair();
    await clock.move(5_000);
    expect(driver.loads).toBe(loads + 1);
    expect(await backend.apply("native", body("a", "2"))).toMatchObject({ operation: "replaced" });
  });

  test("it is still being deleted after changes were lost", async () => {
    const driver = new SlowDriver(new SharedSystem());
    const { changes } = driver;
    driver.changes = async () => gap("compacted");
    await using backend = await open(driver);
    driver.changes = changes;
    await until(() => driver.loads > 1);
    await backend.apply("native", body("a"));
    await failure(backend.delete(ref("a")));
    expect(await failure(backend.apply("native", body("a", "2")))).toMatchObject(refused);
  });
});
