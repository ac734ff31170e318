import { setTimeout as pause } from "node:timers/promises";
import { BackendError, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { requirements } from "../src/index.ts";
import { fakeSubject, runAll } from "./support/fake-backend.ts";

test.each(["CONC-006", "CONC-008"])("the readers of %s stop when the writers fail", async (id) => {
  let reads = 0;
  const open = async () => {
    const correct = await createInMemoryBackend();
    return wrapBackend(correct, {
      apply: () => Promise.reject(new BackendError("no_space", "full", { outcome: "none" })),
      list: (...args) => (reads++, correct.list(...args)),
      snapshot: (...args) => (reads++, correct.snapshot(...args)),
      close: () => Promise.resolve(), // and goes on reading
    });
  };
  const { requirements: result } = await runAll(
    requirements.filter((each) => each.id === id),
    fakeSubject({ open }),
  );
  expect(result).toMatchObject([{ id, status: "failed" }]);
  const before = reads;
  for (let turns = 0; turns < 20; turns++) await pause(1);
  expect(reads).toBe(before);
});
