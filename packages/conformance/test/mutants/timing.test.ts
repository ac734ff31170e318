/** A mutant's result does not depend on the machine's speed, and its waits are bounded. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { BackendError, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { judgeMutant, type Mutant, mutants } from "../../mutants/index.ts";
import { requirements, runSuite, wrapSubject } from "../../src/index.ts";
import { currentScope } from "../../src/stores/leaks/requirement-scope.ts";
import { durableMemory } from "../support/durable-memory.ts";
import { runOne } from "../support/fake-backend.ts";

function mutantNamed(id: string): Mutant {
  const mutant = mutants.find((each) => each.id === id);
  if (mutant === undefined) throw new Error(`there is no mutant ${id}`);
  return mutant;
}

/** Stands in for another check that computes, or for a process that waits for a core. */
function blockProcess(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
}

async function faultsOf(mutant: Mutant): Promise<readonly string[]> {
  return (await judgeMutant(mutant, requirements, { extent: "named" })).faults;
}

test("a missed early abort is found if the process is blocked while the store opens", async () => {
  const mutant = mutantNamed("early-abort-missed");
  const make: Mutant["make"] = (reached) => {
    const subject = mutant.make(reached);
    return {
      ...subject,
      async open(context) {
        // The block follows the start of the change stream in the same turn.
        const turn = nextTurn();
        setImmediate(blockProcess);
        await turn;
        return await subject.open(context);
      },
    };
  };
  expect(await faultsOf({ ...mutant, make })).toEqual([]);
});

test("writing behind is found if the process is blocked in every turn", async () => {
  let blocking = setImmediate(function blockAgain() {
    blockProcess();
    blocking = setImmediate(blockAgain);
  });
  onTestFinished(() => clearImmediate(blocking));
  const mutant = mutantNamed("outside-write-behind");
  expect(await faultsOf({ ...mutant, breaks: ["DUR-001"] })).toEqual([]);
});

test("a lost subscription does not make a sweep wait after every fault", async () => {
  let losses = 0;
  const subject = mutantNamed("subscription-not-renewed").make(() => losses++);
  await runSuite([subject], requirements, { ids: ["CORE-121"], quick: true });
  expect(losses).toBeGreaterThan(0);
  // The check disconnects two handles, about 25 times in all.
  expect(losses).toBeLessThanOrEqual(8);
});

test("a stream that has given up stays dead if the SDK restarts it as an outage ends", async () => {
  let givenUp = Promise.withResolvers<void>();
  const subject = mutantNamed("reconnects-only-once").make(() => givenUp.resolve());
  const report = await runOne(async (context) => {
    const calls = currentScope()?.history?.position.store?.driverCalls.calls ?? [];
    await context.backend.watch("ConfigMap", "default", "yaml");
    const reconnect = await context.disconnect();
    await givenUp.promise;
    givenUp = Promise.withResolvers();
    // The SDK restarts the stream once its idle `sync` has failed.
    const since = calls.length;
    while (!calls.slice(since).some(({ method }) => method === "changes")) await nextTurn();
    await reconnect?.();
    await givenUp.promise;
  }, subject);
  expect(report.message ?? report.status).toBe("passed");
});

test("a quick run looks for a known failure in every write sequence", async () => {
  // Only the third write of a sequence has this value.
  const subject = wrapSubject(durableMemory(), (inner) =>
    wrapBackend(inner, {
      async apply(format, body) {
        if (Buffer.from(body).includes("v3")) throw new BackendError("internal", "the log is full");
        return await inner.apply(format, body);
      },
    }),
  );
  const options = { ids: ["DUR-008"], quick: true, knownFailures: { "DUR-008": "a short log" } };
  const report = await runSuite([subject], requirements, options);
  expect(report.subjects[0]?.requirements).toMatchObject([{ status: "known-failure" }]);
  expect(report.exitStatus).toBe(0);
});
