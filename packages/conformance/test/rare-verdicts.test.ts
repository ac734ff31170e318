/** Verdicts that no shipped backend and no mutant reaches in a quick run. */

import {
  BackendError,
  decodeSnapshot,
  encodeSnapshot,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { durableMemory } from "../mutants/subjects/durable-memory.ts";
import { sharedMemory } from "../mutants/subjects/shared-memory.ts";
import {
  applyMany,
  askWhatRestoreKeeps,
  closeFirstHandle,
  interruptRestore,
  openHandleDuringWrites,
  scenario,
} from "../src/checks/scenarios/index.ts";
import { requirements, type Subject, wrapSubject } from "../src/index.ts";
import inMemory from "../subjects/in-memory.ts";
import { runAll, runOne } from "./support/fake-backend.ts";

const passed = { status: "passed" };
const failed = (text: string) => ({ status: "failed", message: expect.stringContaining(text) });

function overriding(methods: (inner: StoreBackend) => Partial<StoreBackend>): Subject {
  return wrapSubject(inMemory, (inner) => wrapBackend(inner, methods(inner)));
}

async function run(id: string, subject: Subject) {
  const selected = requirements.filter((each) => each.id === id);
  return (await runAll(selected, subject)).requirements[0];
}

describe("an aborted restore", () => {
  const check = scenario(interruptRestore({ by: "abort", count: 8 }));

  test.for([
    { share: 0, outcome: "unknown", verdict: passed },
    { share: 1, outcome: "unknown", verdict: passed },
    { share: 0.5, outcome: "unknown", verdict: failed("although restore is declared atomic") },
    { share: 0, outcome: "none", verdict: passed },
    { share: 1, outcome: "none", verdict: { status: "failed", failureKind: "assertion" } },
  ] as const)(
    "that writes $share of its entries, with outcome $outcome, has $verdict.status",
    async ({ share, outcome, verdict }) => {
      const subject = overriding((inner) => ({
        async restore(snapshot) {
          const entries = decodeSnapshot(snapshot);
          if (share > 0)
            await inner.restore(encodeSnapshot(entries.slice(0, share * entries.length)));
          throw new BackendError("aborted", "stopped", { outcome });
        },
      }));
      expect(await runOne(check, subject)).toMatchObject(verdict);
    },
  );

  test("fails with another code", async () => {
    const restore = () => Promise.reject(new BackendError("conflict", "stopped"));
    const subject = overriding(() => ({ restore }));
    expect(await runOne(check, subject)).toMatchObject(failed('expected "aborted"'));
  });
});

describe("closing the first handle", () => {
  const check = scenario(applyMany({ count: 2 }), openHandleDuringWrites(), closeFirstHandle());

  test("passes if the others go on", async () => {
    expect(await runOne(check, sharedMemory())).toMatchObject(passed);
  });

  test("fails if it closes a connection that the others use", async () => {
    let isConnected = true;
    const subject = wrapSubject(sharedMemory(), (inner) => {
      isConnected = true;
      return wrapBackend(inner, {
        async apply(...args) {
          if (!isConnected) throw new BackendError("internal", "the pool has ended");
          return await inner.apply(...args);
        },
        async close() {
          isConnected = false;
          await inner.close();
        },
      });
    });
    expect(await runOne(check, subject)).toMatchObject(failed("the pool has ended"));
  });
});

test.for([
  { part: "removing", verdict: passed },
  { part: "staying", verdict: failed("which the plan does not remove") },
] as const)(
  "a wouldKeep that returns plan.$part has $verdict.status",
  async ({ part, verdict }) => {
    const subject = overriding(() => ({
      wouldKeep: async (plan) => plan[part].map((ref) => ({ ref, reason: "it is in use" })),
    }));
    const check = scenario(applyMany({ count: 4 }), askWhatRestoreKeeps());
    expect(await runOne(check, subject)).toMatchObject(verdict);
  },
);

describe("a failed store", () => {
  test("passes if it ends every watch", async () => {
    expect(await run("WATCH-036", durableMemory())).toMatchObject(passed);
  });

  test("fails if it still counts a watch", async () => {
    const subject = wrapSubject(durableMemory(), (inner) =>
      wrapBackend(inner, { subscriberCount: () => Math.max(1, inner.subscriberCount()) }),
    );
    expect(await run("WATCH-036", subject)).toMatchObject(
      failed("subscriberCount of a failed store"),
    );
  });
});

test.for([
  { write: () => "{}", says: 'manifest.read() returned "1" instead of "two"' },
  { write: (): string => JSON.parse("{"), says: "manifest.write() failed" },
])(
  "a wrong manifest hook is refused, and not blamed on the backend: $says",
  async ({ write, says }) => {
    const subject = { ...inMemory, manifest: { write, read: () => "1" } };
    await expect(run("CORE-060", subject)).rejects.toThrow(says);
  },
);
