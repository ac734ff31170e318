/** Bugs that the suite once missed, each with the requirement that finds it. */

import inMemory from "../subjects/in-memory.ts";
import { BackendError, createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { type CheckOptions, requirements, wrapSubject } from "../src/index.ts";
import { readConcurrently, repeat, scenario } from "../src/checks/scenarios/index.ts";
import { runAll, requirement } from "./support/fake-backend.ts";
import { laggingHandles } from "./support/unusual/lagging-handles.ts";

type Bug = (inner: StoreBackend) => Partial<StoreBackend>;

async function result(id: string, bug: Bug, options: CheckOptions = {}) {
  const open = async () => {
    const inner = await createInMemoryBackend({ capabilities: { maxBodyBytes: 2 ** 19 } });
    return wrapBackend(inner, bug(inner));
  };
  const suite = requirements.filter((each) => each.id === id);
  const settings = { full: false, timeoutMs: 120_000, ...options };
  return (await runAll(suite, { name: "buggy", open }, settings)).requirements[0];
}

const reparsesLargeJson: Bug = (inner) => ({
  apply(format, body, options) {
    const text = Buffer.from(body).toString();
    const isFast = format === "json" && body.length > 65_536 && text.includes("Secret");
    return inner.apply(
      format,
      isFast ? Buffer.from(JSON.stringify(JSON.parse(text))) : body,
      options,
    );
  },
});

const closesAheadOfItsQueue: Bug = (inner) => {
  let tail: Promise<unknown> = Promise.resolve();
  return {
    apply(...given) {
      const applying = tail.then(() => inner.apply(...given));
      tail = applying.catch(() => {});
      return applying;
    },
  };
};

const sharesListsByJoinedKey: Bug = (inner) => {
  const running = new Map<string, readonly [string, string | undefined]>();
  return {
    list(kind, namespace, ...rest) {
      const key = `${kind}|${namespace}`;
      const place = running.get(key) ?? [kind, namespace];
      running.set(key, place);
      return inner.list(...place, ...rest).finally(() => running.delete(key));
    },
  };
};

const missesAnAbortWhileItOpens: Bug = (inner) => ({
  async watch(kind, namespace, format, { signal, ...rest } = {}) {
    if (signal?.aborted) return await inner.watch(kind, namespace, format, { signal });
    const watch = await inner.watch(kind, namespace, format, rest);
    signal?.addEventListener("abort", () => void watch.close());
    return watch;
  },
});

const sharesSnapshots: Bug = (inner) => {
  let running: Promise<Uint8Array> | undefined;
  return {
    snapshot(options) {
      queueMicrotask(() => (running = undefined));
      return options?.signal ? inner.snapshot(options) : (running ??= inner.snapshot());
    },
  };
};

const quotesSnapshots: Bug = (inner) => ({
  restore: (snapshot) =>
    inner.restore(snapshot).catch((error: BackendError) => {
      if (error.message.includes("twice")) throw error;
      throw new BackendError("corrupt", "unreadable", { cause: Buffer.from(snapshot).toString() });
    }),
});

test.for([
  ["CORE-049", "a duplicate key after 70 kB", reparsesLargeJson],
  ["CORE-006", "accepted writes instead of completing them", closesAheadOfItsQueue],
  ["CONC-003", "(CORE-070): A", sharesListsByJoinedKey],
  ["CONC-011", "a buffer that the caller overwrote", sharesSnapshots],
  ["CORE-092", "restore of an invalid snapshot: the message of cause 1", quotesSnapshots],
] as const)("%s finds: %s", async ([id, message, bug]) => {
  expect(await result(id, bug)).toMatchObject({
    status: "failed",
    message: expect.stringContaining(message),
  });
});

test("a watch that misses an abort while it opens is found", async () => {
  const script = scenario(...repeat(6, readConcurrently()));
  const subject = wrapSubject(inMemory, (one) => wrapBackend(one, missesAnAbortWhileItOpens(one)));
  const options = { timeoutMs: 15_000, measureSlowness: () => undefined };
  expect((await runAll([requirement("T-1", script)], subject, options)).requirements).toMatchObject(
    [{ status: "failed", message: expect.stringContaining("aborted while opening") }],
  );
});

test("a lost last event is a failure on a slow machine too", async () => {
  const losesDeletions: Bug = (inner) => ({
    async watch(...given) {
      const watch = await inner.watch(...given);
      const close = () => watch.close();
      return {
        close,
        [Symbol.asyncDispose]: close,
        async *[Symbol.asyncIterator]() {
          for await (const event of watch) if (event.type !== "deleted") yield event;
        },
      };
    },
  });
  const options = { timeoutMs: 15_000, measureSlowness: () => "a slow machine" };
  expect(await result("WATCH-004", losesDeletions, options)).toMatchObject({
    status: "failed",
    message: expect.stringContaining("the reader already has that resource"),
  });
});

test("a handle that stops following its system when it is left alone is found", async () => {
  const sleepsWhenIdle: Bug = (inner) => {
    let called = Promise.withResolvers<void>();
    let lastApply = 0;
    return {
      apply(...given) {
        called.resolve();
        [called, lastApply] = [Promise.withResolvers(), performance.now()];
        return inner.apply(...given);
      },
      async watch(...given) {
        const watch = await inner.watch(...given);
        const close = () => watch.close();
        async function* events() {
          for await (const event of watch) {
            const isTheirs = "resource" in event && event.resource.ref.name === "theirs";
            if (isTheirs && performance.now() - lastApply > 3_000) await called.promise;
            yield event;
          }
        }
        return { close, [Symbol.asyncDispose]: close, [Symbol.asyncIterator]: events };
      },
    };
  };
  const subject = wrapSubject(laggingHandles(), (inner) =>
    wrapBackend(inner, sleepsWhenIdle(inner)),
  );
  const suite = requirements.filter(({ id }) => id === "WATCH-038");
  const options = { timeoutMs: 15_000, measureSlowness: () => undefined };
  expect((await runAll(suite, subject, options)).requirements).toMatchObject([
    {
      status: "failed",
      message: expect.stringMatching(/did not deliver an event that adds .*theirs/),
    },
  ]);
});
