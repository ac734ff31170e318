/** The first failure of a report names the bug, and one id accepts it as a known failure. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { violate } from "../src/checks/assertions.ts";
import { requirements, runSuite, type Subject } from "../src/index.ts";
import { renderBadgeEndpoint } from "../src/report/badge.ts";
import { groupFailures } from "../src/report/failure-groups.ts";
import { fakeSubject, requirement, runAll, runOne } from "./support/fake-backend.ts";
import { oneLineBugs } from "./support/one-line-bugs.ts";
import { runCommand } from "./support/run-command.ts";
import { mutants } from "../mutants/index.ts";
import { remote } from "../mutants/subjects/remote/subject.ts";
import { distorting } from "../mutants/subjects/watch-bug.ts";
import { inMemory } from "../mutants/subjects/bug.ts";
import { step } from "../src/checks/scenarios/step.ts";
import { scenario, watchAll } from "../src/checks/scenarios/index.ts";

test.each(Object.entries(oneLineBugs))(
  "a bug against %s is reported as that",
  async (id, subject) => {
    const report = await runAll(requirements, subject, {
      thoroughSeconds: 1,
      profiles: ["core", "concurrency"],
    });
    const groups = groupFailures(report.requirements);
    expect(groups[0]?.headline?.id).toBe(id);
    expect(groups[0]?.first.callCount).toBeLessThanOrEqual(10);
    expect(groups[0]?.others.length).toBeGreaterThan(3);
    expect(groups.length).toBeLessThanOrEqual(3);
  },
);

test.each([
  ["apply-merges", "CORE-042", ["CORE-041", "CORE-052", "CONC-006"]],
  ["namespace-cluster-is-none", "CORE-031", ["CORE-040", "CORE-053", "CONC-007"]],
  ["list-own-revisions", "CORE-073", ["CORE-030", "CORE-040"]],
  ["watch-mislabels-format", "WATCH-008", ["WATCH-012", "SNAP-009"]],
  ["damaged-not-counted", "DUR-016", ["DUR-012", "DUR-013", "DUR-017"]],
  ["stored-after-acknowledged", "CORE-100", ["CORE-025", "CORE-112"]],
])("%s is reported as %s, and not as a check that meets it by chance", async (name, id, others) => {
  const subject = mutantSubject(name);
  const ids = [id, ...others];
  const options = { ids, full: false, repeatFailures: false, measureSlowness: () => undefined };
  const report = await runAll(requirements, subject, options);
  expect(report.requirements.filter(({ status }) => status !== "failed")).toEqual([]);
  expect(groupFailures(report.requirements)[0]?.headline?.id).toBe(id);
});

function mutantSubject(name: string): Subject {
  const mutant = mutants.find(({ id }) => id === name);
  if (mutant === undefined) throw new Error(`there is no mutant ${name}`);
  return mutant.make(() => {});
}

test("one known id covers a precondition that the server does not check", async () => {
  const subject = {
    ...mutantSubject("theirs-deleted-by-condition"),
    knownFailures: { "EXT-008": "accepted" },
  };
  const ids = ["EXT-008", "CONC-013", "CONC-017"];
  const report = await runAll(requirements, subject, { ids, full: false });
  expect(report.requirements.map(({ status }) => status)).toEqual(ids.map(() => "known-failure"));
});

test("a known failure does not cover the more basic requirement that it relies on", async () => {
  const subject = {
    ...mutantSubject("stored-after-acknowledged"),
    knownFailures: { "CORE-025": "accepted" },
  };
  const report = await runAll(requirements, subject, { ids: ["CORE-025", "CORE-100"] });
  expect(report.requirements.map(({ status }) => status)).toEqual(["known-failure", "failed"]);
});

test.each([2, 3])("%i failures that cite one another in a circle are one cause", async (length) => {
  const suite = Array.from({ length }, (_, index) =>
    requirement(`T-${index}`, () => violate(`T-${(index + 1) % length}`, "a wrong answer")),
  );
  const report = await runAll(suite, fakeSubject());
  expect(groupFailures(report.requirements)).toHaveLength(1);
});

test("an error that several verbs pass on is one cause", async () => {
  const cause = new BackendError("internal", "positions must increase");
  const failing = (verb: "get" | "list") =>
    scenario(
      step(() => Promise.reject(new BackendError("unavailable", "no stream", { verb, cause }))),
    );
  const suite = [requirement("T-1", failing("get")), requirement("T-2", failing("list"))];
  const report = await runAll(suite, fakeSubject({ open: () => createInMemoryBackend() }));
  expect(groupFailures(report.requirements)).toMatchObject([
    { first: { message: expect.stringMatching(/^\[unavailable\]/) } },
  ]);
});

test("a property shows only the calls of its shrunk run", async () => {
  const report = await runAll(requirements, oneLineBugs["CORE-082"], { ids: ["CONC-001"] });
  expect(report.requirements[0]?.callCount).toBeLessThan(100);
  expect(report.requirements[0]?.message).not.toContain("counterexample");
});

test("a requirement whose own step was never reached is not the headline", async () => {
  const apply = (): Promise<never> => Promise.reject(new BackendError("internal", "no such table"));
  const subject = fakeSubject({
    open: async () => wrapBackend(await createInMemoryBackend(), { apply }),
  });
  const report = await runAll(requirements, subject, { ids: ["CORE-072", "WATCH-038"] });
  expect(groupFailures(report.requirements)).toMatchObject([{ headline: undefined }]);
});

describe("a change stream that loses events", () => {
  test("is described by the driver's own methods", async () => {
    const subject = remote((inner) => ({
      async *follow(from, signal) {
        for await (const event of inner.follow(from, signal)) {
          // The writes are answered first.
          await sleep(5);
          if (event.type !== "changes" || event.position !== 1n) yield event;
        }
      },
    }))(() => {});
    const report = await runAll(requirements, subject, { ids: ["CORE-070"] });
    const [group] = groupFailures(report.requirements);
    expect(group?.first.message).toContain(
      "changes(from: 0) never yielded position 1, which put returned",
    );
    expect(group?.headline?.id).toBe("EXT-005");
  });

  test("is not taken for a slow machine once later events have arrived", async () => {
    const dropsFirstAdd = distorting(async function* (events) {
      let adds = 0;
      for await (const event of events) if (event.type !== "added" || adds++ > 0) yield event;
    });
    const writeTwo = step(async (run, random) => {
      for (const name of ["lost", "later"]) {
        run.record(`apply ${name}`);
        await run.write(run.change(random, { ...run.population.places[0], name }));
      }
      for (const reader of run.watches.readers) await reader.settleAfterOutage();
    });
    const options = { timeoutMs: 5_000, measureSlowness: () => "the machine is slow" };
    const report = await runOne(
      scenario(watchAll(), writeTwo),
      inMemory(dropsFirstAdd)(() => {}),
      options,
    );
    expect(report.status).toBe("failed");
    expect(report.message).toMatch(/although it has delivered later writes$/);
  });
});

describe("--known-failure", () => {
  const args = [
    "test/fixtures/ignores-revision.ts",
    "--quick",
    "--filter",
    "/CORE-0(01|50|8[12])|CONC-004/",
  ];

  test("accepts every check that meets the bug, and the verdict stays partial", async () => {
    const { status, stdout } = await runCommand([...args, "--known-failure", "CORE-082"]);
    expect(status, stdout).toBe(0);
    expect(stdout).toContain("(same cause as CORE-082)");
    expect(stdout).toMatch(/^Partial /m);
    expect(stdout).toMatch(
      /This was a quick run. For a whole one: .*revision.ts --known-failure CORE-082\n$/,
    );
  });

  test("does not accept an entry that passes, but says that a quick run can miss its bug", async () => {
    expect(await runCommand([...args, "--known-failure", "CORE-082,CORE-001"])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("remove it if it also passes without --quick"),
    });
  });

  test.each([
    ["another bug", "CORE-072", 1],
    ["an unknown id", "CORE-82", 2],
  ])("does not accept %s", async (_, ids, status) => {
    expect(await runCommand([...args, "--known-failure", ids])).toMatchObject({ status });
  });
});

test("the badge of a quick run says so", async () => {
  const report = await runSuite([fakeSubject()], [requirement("T-1", () => {})], { quick: true });
  expect(JSON.parse(renderBadgeEndpoint(report))).toMatchObject({
    message: "conformant (quick run)",
    color: "yellow",
  });
});

test("a known failure does not cover another verb's error from the same line", async () => {
  const failing = (verb: "delete" | "snapshot") => (): never => {
    throw new BackendError("unavailable", "broken", { verb });
  };
  const suite = [requirement("T-1", failing("delete")), requirement("T-2", failing("snapshot"))];
  const report = await runAll(suite, fakeSubject({ knownFailures: { "T-1": "accepted" } }));
  expect(report.requirements.map(({ status }) => status)).toEqual(["known-failure", "failed"]);
});
