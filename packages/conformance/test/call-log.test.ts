import { createInMemoryBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { StoreHistory } from "../src/stores/history/call-history.ts";
import { CallLog } from "../src/stores/timing/call-log.ts";
import { fakeBackend, fakeSubject, requirement, runAll } from "./support/fake-backend.ts";

const never = (): Promise<never> => new Promise(() => {});
const manifest = (name: string): Uint8Array =>
  new TextEncoder().encode(
    JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "a" } }),
  );
const limit = { timeoutMs: 1_000 };

/** The failure message of a check against a backend with these members. */
async function messageOf(
  parts: Parameters<typeof fakeBackend>[0],
  check: Parameters<typeof requirement>[1],
): Promise<string | undefined> {
  const subject = fakeSubject({ open: async () => fakeBackend(parts) });
  return (await runAll([requirement("T-1", check)], subject, limit)).requirements[0]?.message;
}

describe("a check that times out", () => {
  test("names the call that hangs, and does not blame the close that waits for it", async () => {
    let pending: Promise<unknown> = Promise.resolve();
    const apply = (): Promise<never> => {
      const call = never();
      pending = call;
      return call;
    };
    const close = async (): Promise<void> => void (await pending);
    const message = await messageOf({ apply, close }, async ({ backend }) => {
      await backend.apply("json", manifest("x"));
    });
    expect(message).toMatch(
      /^timed out after 1 s without progress: apply ConfigMap a\/x has been pending for \d.*s$/,
    );
  });

  test("reports its progress, and not the errors caused by closing its stores", async () => {
    let closes = 0;
    const { promise: closed, reject: end } = Promise.withResolvers<never>();
    // The first close comes from reading the subject's capabilities.
    const close = async (): Promise<void> => {
      if (++closes === 2) end(new Error("the backend is closed"));
    };
    const get = async (): Promise<never> => undefined as never;
    const message = await messageOf({ get, close }, async ({ backend }) => {
      for (let i = 0; i < 3; i++) await backend.get({ kind: "ConfigMap", name: "x" }, "json");
      await closed;
    });
    expect(message).toMatch(
      /^timed out after 1 s without progress, after 3 calls of get \(\d+ ms each\)$/,
    );
    expect(message).not.toMatch(/closed/);
  });
});

test("a close that waits for a call names that call", async () => {
  const message = await messageOf({ list: never, close: never }, ({ backend }) => {
    backend.list("ConfigMap", undefined, "json").catch(() => {});
  });
  // Opening a subject for the first time closes it, too.
  expect(message).toMatch(
    /^close\(\) did not settle within 1 s: list of ConfigMap has been pending for \d.*s$/,
  );
});

test("observing a backend changes neither its promises nor its errors, even if it is frozen", async () => {
  const backend = Object.freeze(await createInMemoryBackend());
  const log = new CallLog();
  const store = new StoreHistory(log.history, "directory");
  const observed = log.observe(backend, store, store.start("open", "open", []));
  expect(observed.capabilities).toBe(backend.capabilities);
  expect(observed.apply).toBe(observed.apply);
  await observed.apply("json", manifest("x"));
  expect(observed.resourceCount()).toBe(1);
  await expect(observed.get({ kind: "ConfigMap", name: "y" }, "json")).rejects.toMatchObject({
    code: "not_found",
  });
  await observed[Symbol.asyncDispose]();
  expect(backend.diagnostics().state).toBe("closed");
});
