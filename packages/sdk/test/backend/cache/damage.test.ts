/** How the SDK handles corrupt entries and a failed store. */

import {
  BackendError,
  type Driver,
  encodeSnapshot,
  StoreFailedError,
  type StoreBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";

describe("a store that has failed", () => {
  test("is unavailable in every verb, and ends its watches with the error", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    const events = (await backend.watch("Job", undefined, "native"))[Symbol.asyncIterator]();
    for (let i = 0; i < 2; i++) await events.next();
    const cause = new StoreFailedError("fsync failed: EIO");
    driver.before = () => {
      throw cause;
    };
    const next = failure(events.next());
    expect(await failure(backend.apply("native", body("b")))).toMatchObject({
      code: "unavailable",
      outcome: "unknown",
      cause,
    });
    expect(await next).toMatchObject({ code: "unavailable", backend: "test", verb: "watch" });
    driver.before = () => {};
    for (const call of [
      backend.apply("native", body("b")),
      backend.get(ref("a"), "native"),
      backend.list("Job", undefined, "native"),
      backend.delete(ref("a")),
      backend.watch("Job", undefined, "native"),
      backend.snapshot(),
      backend.restore(Uint8Array.of(0x80)),
    ]) {
      expect(await failure(call)).toMatchObject({
        code: "unavailable",
        outcome: "none",
        retryable: false,
        cause,
      });
    }
    expect(backend.diagnostics()).toMatchObject({ state: "failed", counts: { subscribers: 0 } });
  });

  test("reports each write in flight with the outcome that the driver gave", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    const first = new StoreFailedError("fsync failed: EIO");
    const later = new StoreFailedError("fsync failed: EIO", { outcome: "none" });
    driver.before = async ({ ref: { name } }) => {
      if (name === "a") throw first;
      await settle();
      throw later;
    };
    const [met, waited] = ["a", "b"].map((name) => failure(backend.apply("native", body(name))));
    expect(await met).toMatchObject({ code: "unavailable", outcome: "unknown", cause: first });
    expect(await waited).toMatchObject({ code: "unavailable", outcome: "none", cause: first });
  });
});

describe("a corrupt entry", () => {
  const damage = {
    where: "Job/default/bad",
    reason: "it is torn",
    known: { kind: "Job", namespace: "default", name: "bad" },
  };

  test("fails only the operations that would include it", async () => {
    const driver = new MapDriver();
    driver.damaged = [damage];
    await using backend = await open(driver);
    await backend.apply("native", body("good"));
    await backend.get(ref("good"), "native");
    await backend.list("Job", "elsewhere", "native");
    await backend.list("Pod", undefined, "native");
    for (const call of [
      backend.get(ref("bad"), "native"),
      backend.list("Job", undefined, "native"),
      backend.list("Job", "default", "native"),
      backend.watch("Job", undefined, "native"),
      backend.snapshot(),
    ]) {
      const error = await failure(call);
      expect(error.code).toBe("corrupt");
      expect(error.message).toContain("Job/default/bad");
    }
    expect(backend.diagnostics()).toMatchObject({
      counts: { damaged: 1 },
      damaged: [{ where: "Job/default/bad" }],
    });
  });

  test.each([
    ["apply", (backend: StoreBackend): Promise<unknown> => backend.apply("native", body("bad"))],
    ["delete", (backend: StoreBackend): Promise<unknown> => backend.delete(ref("bad"))],
    ["restore", (backend: StoreBackend): Promise<unknown> => backend.restore(Uint8Array.of(0x80))],
  ])("%s repairs it", async (verb, repair) => {
    const driver = new MapDriver();
    driver.damaged = [damage];
    await using backend = await open(driver);
    await repair(backend);
    expect((await backend.list("Job", undefined, "native")).items).toHaveLength(
      verb === "apply" ? 1 : 0,
    );
    await backend.snapshot();
    expect(driver.steps.map((step) => step.ref)).toEqual([ref("bad")]);
  });

  test("is detected by the SDK if the bytes are not the entry's envelope", async () => {
    const driver = new MapDriver();
    driver.stored.set("a", { ref: ref("a"), envelope: Uint8Array.of(1, 2, 3) });
    driver.stored.set("b", { ref: ref("b"), envelope: body("another") });
    await using backend = await open(driver);
    expect(await failure(backend.get(ref("a"), "native"))).toMatchObject({ code: "corrupt" });
    expect((await failure(backend.get(ref("b"), "native"))).message).toContain(
      "Job default/another",
    );
    expect(backend.resourceCount()).toBe(0);
  });

  test("does not count as absent for a conditional write", async () => {
    const driver = new MapDriver();
    driver.damaged = [damage];
    await using backend = await open(driver);
    expect(
      await failure(backend.apply("native", body("bad"), { ifRevision: "absent" })),
    ).toMatchObject({ code: "conflict" });
  });
});

describe("a restore without replaceAll, and a corrupt entry whose resource is unknown", () => {
  const damage = { where: "7f3a.json", reason: "it is torn", known: {} };
  const snapshot = encodeSnapshot([{ ref: ref("a"), envelope: body("a") }]);

  test("writes the snapshot, and fails because the entry remains", async () => {
    const driver = new MapDriver();
    driver.damaged = [damage];
    await using backend = await open(driver);
    expect(await failure(backend.restore(snapshot))).toMatchObject({
      code: "corrupt",
      outcome: "unknown",
      message: expect.stringContaining(damage.where),
    });
    expect(driver.steps).toEqual([{ verb: "put", ref: ref("a") }]);

    driver.damaged = [];
    await backend.restore(snapshot);
    expect(await backend.snapshot()).toEqual(snapshot);
  });

  test("leaves a readable store if it has overwritten the entry", async () => {
    const driver = new MapDriver();
    driver.damaged = [damage];
    await using backend = await open(driver);
    driver.after = () => void (driver.damaged = []);
    await backend.restore(snapshot);
    expect(await backend.snapshot()).toEqual(snapshot);
  });

  test("succeeds if the source saw only a part, because the entry may lie outside it", async () => {
    const driver = new MapDriver();
    driver.damaged = [{ ...damage, known: { namespace: "other" } }];
    await using backend = await open(driver);
    await backend.restore(snapshot, { facts: { scope: [{ namespaces: ["default"] }] } });
    expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  });
});

describe("a write that the driver reads back as torn", () => {
  async function tornStore(): Promise<StoreBackend> {
    const read = (): Promise<never> => Promise.reject(new BackendError("corrupt", "it is torn"));
    const driver = Object.assign(new MapDriver(), { read });
    const backend = await open(driver);
    await backend.apply("native", body("a"));
    driver.after = () => {
      throw new Error("EIO");
    };
    await failure(backend.apply("native", body("a", "2")));
    driver.after = () => {};
    await settle();
    return backend;
  }

  test("is corrupt until a write repairs it", async () => {
    await using backend = await tornStore();
    expect(await failure(backend.get(ref("a"), "native"))).toMatchObject({ code: "corrupt" });
    expect(await backend.apply("native", body("a", "3"))).toMatchObject({ operation: "replaced" });
    await backend.get(ref("a"), "native");
  });

  test("is also repaired by applying the previous bytes", async () => {
    await using backend = await tornStore();
    await backend.apply("native", body("a"));
    expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  });
});

test("a torn write is corruption, not a deletion, also for a driver without read", async () => {
  const driver = new MapDriver();
  await using backend = await open(driver);
  await backend.apply("native", body("a"));
  driver.after = () => {
    driver.stored.clear();
    const known = { kind: "Job", namespace: "default", name: "a" };
    driver.damaged = [{ where: "key a", reason: "it is torn", known }];
    throw new Error("connection lost");
  };
  await failure(backend.apply("native", body("a", "2")));
  await settle();
  expect(await failure(backend.get(ref("a"), "native"))).toMatchObject({ code: "corrupt" });
});

test("repeated corruption is counted once, and cleared when the entry is readable", async () => {
  let isTorn = true;
  const driver = new MapDriver();
  const read: Driver["read"] = async () => {
    if (isTorn) throw new BackendError("corrupt", "it is torn");
    return driver.stored.values().next().value;
  };
  await using backend = await open(Object.assign(driver, { read }));
  driver.after = () => {
    throw new Error("connection lost");
  };
  for (const payload of "123") {
    isTorn = payload !== "3";
    await failure(backend.apply("native", body("a", payload)));
    await settle();
    expect(backend.diagnostics().counts.damaged).toBe(isTorn ? 1 : 0);
  }
  await backend.get(ref("a"), "native");
});
