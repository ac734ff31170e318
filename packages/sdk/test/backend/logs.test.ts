/** The optional `logs` verb. */

import { Readable } from "node:stream";
import { BackendError, type Driver } from "@engenho/sdk";
import { traceBackend } from "@engenho/sdk/tracing";
import { expect, test } from "vitest";
import { MapDriver } from "./map-driver.ts";
import { body, failure, open, ref } from "./support.ts";

const line = new TextEncoder().encode("one\n");

async function storeWith(logs: NonNullable<Driver["logs"]>) {
  const store = await open(Object.assign(new MapDriver(), { logs }));
  await store.apply("native", body("a"));
  if (store.logs === undefined) throw new Error("the store has no logs");
  return { store, logs: store.logs };
}

/** Yields one line, and then ignores its signal. */
async function* quiet(): AsyncGenerator<Uint8Array> {
  yield line;
  await new Promise(() => {});
}

test("only a driver with logs gives a backend with logs", async () => {
  await using plain = await open(new MapDriver());
  expect("logs" in plain).toBe(false);
  expect("logs" in traceBackend(plain)).toBe(false);
});

test("the driver gets the selection, and its signal is aborted at the end", async () => {
  const calls: Parameters<NonNullable<Driver["logs"]>>[] = [];
  const { store } = await storeWith(async (...call) => {
    calls.push(call);
    return Readable.from([line, line]);
  });
  await using traced = traceBackend(store);
  const selection = { container: "web", tail: 0, since: new Date(0), timestamps: true };
  const stream = await traced.logs?.(ref("a"), {
    ...selection,
    signal: new AbortController().signal,
  });
  expect(await Array.fromAsync(stream ?? [])).toEqual([line, line]);
  expect(calls).toEqual([[ref("a"), selection, expect.objectContaining({ aborted: true })]]);
});

test.each(["stream", "signal", "store"])("closing the %s ends a pending read", async (way) => {
  let driverSignal: AbortSignal | undefined;
  const { store, logs } = await storeWith(async (_ref, _options, signal) => {
    driverSignal = signal;
    return quiet();
  });
  const caller = new AbortController();
  const stream = await logs(ref("a"), { follow: true, signal: caller.signal });
  const chunks = stream[Symbol.asyncIterator]();
  expect((await chunks.next()).value).toEqual(line);
  const pending = chunks.next();
  if (way === "signal") caller.abort();
  else await (way === "stream" ? stream : store).close();
  expect((await pending).done).toBe(true);
  expect(driverSignal?.aborted).toBe(true);
  await store.close();
});

test("closing the store rejects a call that the driver has not answered", async () => {
  const { store, logs } = await storeWith(() => new Promise(() => {}));
  const opening = failure(logs(ref("a")));
  await store.close();
  expect((await opening).code).toBe("closed");
});

test("errors name the backend and the resource, before and during the stream", async () => {
  const { store, logs } = await storeWith(async (_ref, { container }) => {
    if (container === "other") throw new BackendError("invalid_reference", "no such container");
    return (async function* () {
      yield line;
      throw new Error("the journal is gone");
    })();
  });
  const details = { backend: "test", ref: ref("a"), outcome: "none", verb: undefined };
  expect((await failure(logs(ref("b")))).code).toBe("not_found");
  expect(await failure(logs(ref("a"), { container: "other" }))).toMatchObject({
    ...details,
    code: "invalid_reference",
  });
  expect(await failure(Array.fromAsync(await logs(ref("a"))))).toMatchObject({
    ...details,
    code: "internal",
  });
  for (const options of [{ tail: -1 }, { since: new Date(Number.NaN) }, { follow: "yes" as never }])
    await expect(logs(ref("a"), options)).rejects.toThrow(TypeError);
  await store.close();
});
