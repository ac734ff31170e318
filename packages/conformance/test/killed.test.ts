/**
 * Kill tests: the suite knows which writes a killed process acknowledged, and checks what it left.
 */

import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { BackendError, wrapBackend } from "@engenho/sdk";
import { describe, expect, test, vi } from "vitest";
import { requirements } from "../src/requirements/index.ts";
import { spawnNode } from "../src/stores/children/spawn-node.ts";
import type { Subject } from "../src/subject/subject.ts";
import { wrapSubject } from "../src/subject/wrap-subject.ts";
import hangs from "./fixtures/killed/hangs.ts";
import locksByFile from "./fixtures/killed/locks-by-file.ts";
import correct from "./fixtures/killed/correct.ts";
import writesLater from "./fixtures/killed/writes-later.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { expectFailure } from "./support/expect-failure.ts";
import { fakeSubject, runAll, runOne } from "./support/fake-backend.ts";

const killed = requirements.filter(({ id }) => ["DUR-001", "DUR-002"].includes(id));

/** Each check starts several processes, which is slow on a busy machine. */
const unhurried = { timeoutMs: 100_000 };

test("a correct store passes without a crash()", async () => {
  const { requirements: tested } = await runAll(killed, correct, unhurried);
  expect(tested.map(({ status, message }) => message ?? status)).toEqual(["passed", "passed"]);
});

test("a correct store passes if its crash() takes the copy late, as a server does", async () => {
  const store = durableMemory() as Required<Subject>;
  const crash: Subject["crash"] = async (context, survivor) => {
    // Enough for writers in memory to finish, if nothing stops them.
    for (let turn = 0; turn < 200; turn++) await nextTurn();
    return await store.crash(context, survivor);
  };
  const { requirements: tested } = await runAll(killed, { ...store, crash }, unhurried);
  expect(tested.map(({ status, message }) => message ?? status)).toEqual(["passed", "passed"]);
});

test("a store that writes later fails, because acknowledged writes are missing", async () => {
  await expectFailure(killed, "DUR-001", /writer \d's resources after kill 1/, writesLater);
});

test("a store that stays locked after its process dies fails", async () => {
  await expectFailure(killed, "DUR-002", /another process has it/, locksByFile);
});

test("the calls that were acknowledged before the kill are counted per client", async () => {
  const report = await runOne(async (context) => {
    const { format, body, ref } = podOf("a");
    const create = { verb: "apply", format, body } as const;
    const script = {
      clients: [
        [create, { verb: "delete", ref } as const, create],
        [{ ...podOf("b"), verb: "apply" } as const],
      ],
      acknowledged: 4,
      turns: 0,
    };
    const { acknowledged, open } = await context.killed(script);
    expect(acknowledged).toEqual([3, 1]);
    const { backend } = await open();
    expect(backend.resourceCount()).toBe(2);
  }, correct);
  expect(report.message).toBeUndefined();
});

test("a process that hangs is killed when the requirement times out", async () => {
  const place = await mkdtemp(join(tmpdir(), "hangs-"));
  const note = join(place, "pid");
  vi.stubEnv("HANGS_NOTE", note);
  // Time out only after the child hangs, however long it takes to start.
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  try {
    const checking = runOne(async (context) => {
      const script = { clients: [], acknowledged: 1, turns: 0 };
      await context.killed(script);
    }, hangs);
    while ((await readFile(note, "utf8").catch(() => "")) === "") await sleep(10);
    vi.advanceTimersByTime(60_000);
    vi.useRealTimers();
    expect((await checking).message).toMatch(/timed out/);
    const pid = Number(await readFile(note, "utf8"));
    expect(pid).toBeGreaterThan(0);
    expect(() => process.kill(pid, 0)).toThrow(/ESRCH/);
  } finally {
    vi.useRealTimers();
    vi.unstubAllEnvs();
    await rm(place, { recursive: true });
  }
});

test("a process whose parent is gone exits", async () => {
  const entry = new URL("../src/stores/kill/child.ts", import.meta.url);
  const child = spawnNode(
    entry,
    { stdout: "ignore", stderr: "ignore", leadsGroup: true },
    () => {},
  );
  child.disconnect();
  expect(await once(child.process, "close")).toEqual([null, "SIGKILL"]);
});

test("names of writers begin with a letter, as some systems require", async () => {
  const choosy = wrapSubject(durableMemory(), (backend) =>
    wrapBackend(backend, {
      apply: async (...args) => {
        const result = await backend.apply(...args);
        if (/^[a-z]/.test(result.ref.name)) return result;
        throw new BackendError("invalid_reference", "a name begins with a letter");
      },
    }),
  );
  const { requirements: tested } = await runAll(killed, choosy, unhurried);
  expect(tested.map(({ status, message }) => message ?? status)).toEqual(["passed", "passed"]);
});

function podOf(name: string) {
  const ref = { kind: "Pod", name };
  const text = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"${name}"}}`;
  return { ref, format: "json", body: new TextEncoder().encode(text) };
}

describe("a child process that cannot run reports why", () => {
  const never = {
    clients: [[{ verb: "apply", ...podOf("a") } as const]],
    acknowledged: 2,
    turns: 0,
  };

  test.each([
    [
      "a module that cannot be imported",
      { ...correct, module: new URL("fixtures/throws.ts", import.meta.url).href },
      /cannot be imported: broken on import/,
    ],
    ["a crash point that is never reached", correct, /the script finished before its crash point/],
    [
      "neither a module nor a crash()",
      { name: correct.name, open: correct.open },
      /the subject has no crash\(\)/,
    ],
  ])("%s", async (_, subject, message) => {
    const report = await runOne(async (context) => void (await context.killed(never)), subject);
    expect(report.message).toMatch(message);
  });
});

describe("steps", () => {
  test("are reported for every open, including that of a crash image", async () => {
    const names = new Map<string, string>();
    const steps: string[] = [];
    const open: Subject["open"] = async ({ directory, step }) => {
      names.set(directory, String(names.size));
      step();
      return await fakeSubject().open({ directory, step, seed: 1 });
    };
    const subject = fakeSubject({ open, steps: true, crash: (_, survivor) => open(survivor) });
    const report = await runOne(async (context) => {
      const store = await context.openAnother(() => void steps.push("first"));
      const survivor = await store.left("crash", () => void steps.push("survivor"));
      await survivor.left("crash");
      await survivor.discard();
    }, subject);
    expect(report).toMatchObject({ status: "passed" });
    expect(steps).toEqual(["first", "survivor"]);
  });

  test("may be absent while a store is created", async () => {
    const silent: Subject = {
      ...correct,
      crash: (_, survivor) => correct.open(survivor),
      steps: true,
    };
    const { notApplicableReasons } = await runAll(requirements, silent, { filter: "DUR-009" });
    expect(notApplicableReasons).toHaveProperty("DUR-009");
  });

  test("that a subject declares but never reports are a failure", async () => {
    const liar: Subject = {
      ...correct,
      crash: (_, survivor) => correct.open(survivor),
      steps: true,
    };
    await expectFailure(
      requirements,
      "DUR-008",
      /declares steps: true, but context\.step\(\) was never called/,
      liar,
    );
  });
});
