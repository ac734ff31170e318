/** A mutant's result does not depend on the machine's speed, and its waits are bounded. */

import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { judgeMutant, type Mutant, mutants } from "../../mutants/index.ts";
import { requirements, runSuite } from "../../src/index.ts";

function mutantNamed(id: string): Mutant {
  const mutant = mutants.find((each) => each.id === id);
  if (mutant === undefined) throw new Error(`there is no mutant ${id}`);
  return mutant;
}

/** Stands in for another check that computes, or for a process that waits for a core. */
function blockProcess(milliseconds = 120): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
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

test("a stream that gives up is found although a blocked process shifts the SDK's idle sync", async () => {
  let blocks = 0;
  const blocking = setInterval(() => blockProcess((blocks++ * 137) % 500), 600);
  onTestFinished(() => clearInterval(blocking));
  const runs = Array.from({ length: 12 }, async (_, index) => {
    await sleep(index * 430);
    return await faultsOf(mutantNamed("reconnects-only-once"));
  });
  expect((await Promise.all(runs)).flat()).toEqual([]);
});

test("a known failure does not pass because a quick run is out of time", async () => {
  const subject = mutantNamed("deleted-by-emptying").make(() => {});
  // The sequences of one write use up the time limit, and the bug needs two writes.
  const open: typeof subject.open = (context) => sleep(1_100).then(() => subject.open(context));
  const slow = { ...subject, open, maxHandles: 8, knownFailures: { "DUR-008": "torn deletes" } };
  const report = await runSuite([slow], requirements, { ids: ["DUR-008"], quick: true });
  expect(report.subjects[0]?.requirements).toMatchObject([{ status: "known-failure" }]);
  expect(report.exitStatus).toBe(0);
});
