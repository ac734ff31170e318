/**
 * Invalid references from a driver, its failure signal, the SDK's own timeouts and the audit hook.
 */

import { getEventListeners } from "node:events";
import {
  BackendError,
  createInMemoryBackend,
  type ResourceRef,
  type StoreBackend,
  type StoreChange,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "./changes/shared-system.ts";
import { broken, eventsOf, silence, yielding } from "./changes/support.ts";
import { Gate, MapDriver } from "./map-driver.ts";
import { body, closeInTime, failure, open, ref, settle } from "./support.ts";

const forever = (): Promise<never> => new Promise(() => {});

describe("a reference with namespace: null", () => {
  const node = { kind: "Node", name: "a", namespace: null } as unknown as ResourceRef;
  const entry = { ref: node, envelope: body("a"), revision: "1" as never };

  test.each<StoreChange>([
    { type: "remove", ref: node },
    { type: "put", entry },
  ])("in a $type from the stream is reported, naming the field", async (change) => {
    const driver = new SystemDriver(new SharedSystem());
    driver.changes = async (_, signal) =>
      yielding([{ type: "changes", position: 1n, changes: [change] }], signal);
    await using backend = await open(driver);
    await settle();
    const error = await failure(backend.list("Node", undefined, "native"));
    expect(error.reason).toContain("ref.namespace from driver.changes is null");
    expect(error.cause).toMatchObject({ code: "internal", field: "ref.namespace" });
  });

  test("in a load fails the opening, naming the field", async () => {
    const driver = new MapDriver();
    driver.stored.set("a", entry);
    expect(await failure(open(driver))).toMatchObject({ verb: "open", field: "ref.namespace" });
  });
});

describe.each([
  ["without changes", () => new MapDriver()],
  ["with changes", () => new SystemDriver(new SharedSystem())],
])("the failure signal of a driver %s", (_, newDriver) => {
  const failing = (controller: AbortController) =>
    Object.assign(newDriver(), { failureSignal: controller.signal });

  test("fails an idle store and its watches", async () => {
    const controller = new AbortController();
    await using backend = await open(failing(controller));
    const next = await eventsOf(backend);
    await next();
    const watching = failure(next());
    controller.abort(new Error("the lock was lost"));
    expect(await watching).toMatchObject({ code: "unavailable", retryable: false });
    expect(backend.diagnostics().state).toBe("failed");
    expect(backend.diagnostics().lastError).toContain("the lock was lost");
    expect(await failure(backend.apply("native", body("a")))).toMatchObject({
      code: "unavailable",
      outcome: "none",
    });
  });

  test.each(["before", "during"])(
    "fails the opening if it is aborted %s the load",
    async (when) => {
      const controller = new AbortController();
      const driver = failing(controller);
      const load = driver.load.bind(driver);
      driver.load = () => {
        controller.abort(new Error("the lock was lost"));
        return load();
      };
      if (when === "before") controller.abort(new Error("the lock was lost"));
      const error = await failure(open(driver));
      expect(error).toMatchObject({ code: "unavailable", verb: "open" });
      expect(error.reason).toContain("the lock was lost");
      expect(driver.isClosed).toBe(true);
    },
  );

  test("has no listener left after close", async () => {
    const controller = new AbortController();
    await (await open(failing(controller))).close();
    expect(getEventListeners(controller.signal, "abort")).toEqual([]);
  });
});

describe("timeLimit", () => {
  async function errorAfterTimeout(
    prepare: (driver: SystemDriver) => void,
    driver: SystemDriver = new SystemDriver(new SharedSystem()),
  ): Promise<BackendError> {
    const clock = new ManualClock();
    await using backend = await open(driver, clock);
    prepare(driver);
    driver.system.put(ref("a"), body("a"));
    const listing = failure(backend.list("Job", undefined, "native"));
    await clock.move(10_000);
    return await listing;
  }

  test("is feedTimeoutMs if sync does not return", async () => {
    const error = await errorAfterTimeout((driver) => (driver.sync = forever));
    expect(error).toMatchObject({ code: "timeout", timeLimit: "feedTimeoutMs" });
  });

  test("is feedTimeoutMs if the stream stalls", async () => {
    const driver = new SystemDriver(new SharedSystem());
    driver.changes = async (_, signal) => silence(signal);
    const error = await errorAfterTimeout(() => {}, driver);
    expect(error).toMatchObject({ code: "unavailable", timeLimit: "feedTimeoutMs" });
    expect(BackendError.from(error).timeLimit).toBe("feedTimeoutMs");
    expect(new BackendError("unavailable", "wrapped", { cause: error }).timeLimit).toBe(
      "feedTimeoutMs",
    );
  });

  test("is not set if the driver reported the errors", async () => {
    const error = await errorAfterTimeout((driver) => void broken(driver, "event"));
    expect(error).toMatchObject({ code: "unavailable", timeLimit: undefined });
  });

  test("is closeTimeoutMs for a write that close stopped waiting for", async () => {
    const driver = new MapDriver();
    driver.before = () => new Gate().passed;
    const clock = new ManualClock();
    const backend = await open(driver, clock);
    const applying = failure(backend.apply("native", body("a")));
    await closeInTime(backend, clock);
    expect(await applying).toMatchObject({ code: "closed", timeLimit: "closeTimeoutMs" });
  });
});

describe("the audit hook", () => {
  type Audit = (refs: readonly ResourceRef[]) => Promise<unknown>;
  const auditOf = (backend: StoreBackend): Audit | undefined =>
    Reflect.get(backend, Symbol.for("engenho.backend.auditDriver"));

  test("returns the cached and the stored envelope, and changes nothing", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    driver.stored.clear();
    await backend.apply("native", body("b"));
    expect(await auditOf(backend)?.([ref("a"), ref("b"), ref("c")])).toEqual([
      { ref: ref("a"), cached: body("a"), stored: undefined },
      { ref: ref("b"), cached: body("b"), stored: body("b") },
      { ref: ref("c"), cached: undefined, stored: undefined },
    ]);
    expect(backend.resourceCount()).toBe(2);
  });

  test("is absent in memory and for a driver with changes", async () => {
    await using memory = await createInMemoryBackend();
    await using shared = await open(new SystemDriver(new SharedSystem()));
    expect([auditOf(memory), auditOf(shared)]).toEqual([undefined, undefined]);
  });
});
