/** Reading a resource's runtime state with `live`. */

import { BackendError, type Driver, type LiveState, StoreFailedError } from "@engenho/sdk";
import { traceBackend } from "@engenho/sdk/tracing";
import { expect, test } from "vitest";
import { Gate, MapDriver } from "./map-driver.ts";
import { body, failure, open, ref } from "./support.ts";

/** A driver over a system that runs what it holds. */
function running(live: NonNullable<Driver["live"]>): Driver {
  return Object.assign(new MapDriver(), { live });
}

const crashing: Omit<LiveState, "ref"> = {
  ready: false,
  reason: "the last run ended with status 1",
  object: { ActiveState: "failed", Result: "exit-code" },
};

test("returns the system's state with the full reference", async () => {
  await using backend = await open(running(async () => crashing));
  await backend.apply("native", body("a"));
  expect(await backend.live?.(ref("a"))).toEqual({ ref: ref("a"), ...crashing });
});

test("a backend has no live method if its driver has none, and the same capabilities", async () => {
  await using without = await open(new MapDriver());
  await using having = await open(running(async () => crashing));
  expect("live" in without).toBe(false);
  expect("live" in traceBackend(without)).toBe(false);
  expect(having.capabilities).toEqual(without.capabilities);
});

test("a traced backend forwards live", async () => {
  await using backend = traceBackend(await open(running(async () => crashing)));
  await backend.apply("native", body("a"));
  expect(await backend.live?.(ref("a"))).toEqual({ ref: ref("a"), ...crashing });
});

test("a resource that is not in the store is not found, even if the system has it", async () => {
  const asked: string[] = [];
  const driver = running(async ({ name }) => {
    asked.push(name);
    return name === "gone" ? undefined : crashing;
  });
  await using backend = await open(driver);
  await backend.apply("native", body("gone"));
  for (const name of ["other", "gone"]) {
    expect(await failure(request(backend, name))).toMatchObject({
      code: "not_found",
      backend: "test",
      ref: ref(name),
      verb: undefined,
      outcome: "none",
      reason: expect.stringMatching(`^test: live Job default/${name}: `),
    });
  }
  expect(asked).toEqual(["gone"]);
});

test.each([
  [new BackendError("permission_denied", "no"), { code: "permission_denied", retryable: false }],
  [new BackendError("timeout", "too late"), { code: "timeout", retryable: true }],
  [new Error("odd"), { code: "internal" }],
])("a driver's %s has outcome none", async (error, expected) => {
  const driver = running(async () => {
    throw error;
  });
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  expect(await failure(request(backend, "a"))).toMatchObject({ ...expected, outcome: "none" });
  await backend.get(ref("a"), "native");
});

test("a StoreFailedError from live fails the store", async () => {
  const driver = running(async () => {
    throw new StoreFailedError("the disk is gone");
  });
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  expect((await failure(request(backend, "a"))).code).toBe("unavailable");
  expect((await failure(backend.get(ref("a"), "native"))).code).toBe("unavailable");
});

test("aborting the call also aborts the driver's signal", async () => {
  const [asked, signals] = [new Gate(), [] as AbortSignal[]];
  const driver = running((_, signal) => {
    signals.push(signal);
    asked.open();
    return new Promise(() => {});
  });
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  const controller = new AbortController();
  const aborted = failure(request(backend, "a", controller.signal));
  await asked.passed;
  controller.abort();
  expect(await aborted).toMatchObject({ code: "aborted", outcome: "none" });
  expect(signals.map((signal) => signal.aborted)).toEqual([true]);
  expect((await failure(request(backend, "a", controller.signal))).code).toBe("aborted");
  expect(signals).toHaveLength(1);
});

test("close rejects pending and later calls", async () => {
  const asked = new Gate();
  const signals: AbortSignal[] = [];
  const driver = running((_, signal) => {
    signals.push(signal);
    asked.open();
    return new Promise(() => {});
  });
  const backend = await open(driver);
  await backend.apply("native", body("a"));
  const closed = failure(request(backend, "a"));
  await asked.passed;
  await backend.close();
  expect(await closed).toMatchObject({ code: "closed", outcome: "none" });
  expect(signals.map((signal) => signal.aborted)).toEqual([true]);
  expect((await failure(request(backend, "a"))).code).toBe("closed");
});

test("a reference and options of the wrong type are refused as by get", async () => {
  await using backend = await open(running(async () => crashing));
  expect((await failure(request(backend, "../a"))).code).toBe("invalid_reference");
  // @ts-expect-error: a number is not a signal
  await expect(backend.live?.(ref("a"), { signal: 1 })).rejects.toThrow(TypeError);
});

/** If the backend has no `live`, this throws an error that no test expects. */
async function request(
  backend: Awaited<ReturnType<typeof open>>,
  name: string,
  signal?: AbortSignal,
): Promise<unknown> {
  return await backend.live?.(ref(name), signal === undefined ? {} : { signal });
}
