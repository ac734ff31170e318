/** A message about a missing hook says what this author must write. */

import type { PluginTesting } from "@engenho/sdk";
import { expect, test } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { scenario } from "../src/checks/scenarios/checks.ts";
import { corruptAndRepair } from "../src/checks/scenarios/steps/corruption.ts";
import { crashAtAcknowledgements } from "../src/checks/scenarios/steps/reopening.ts";
import { createPaint } from "../src/cli/paint.ts";
import { summaryLines } from "../src/cli/summary.ts";
import {
  pluginSubject,
  requirements,
  runSuite,
  type StoreContext,
  type Subject,
} from "../src/index.ts";
import { rememberSource } from "../src/subject/subject-source.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { requirement, runAll, runOne } from "./support/fake-backend.ts";

/** A run needs one requirement that applies. */
const always = "CORE-001";

const never = (): Promise<never> => Promise.reject(new Error("the hook was called"));

function withoutHooks(): Subject {
  const { name, open } = durableMemory();
  return { name, open, reopen: open };
}

function ofPlugin(hooks: Partial<PluginTesting> = {}): Promise<Subject> {
  const { open } = durableMemory();
  return pluginSubject(
    {
      version: 1,
      help: [],
      parse: (key) => ({ key, open: () => open({ directory: key } as StoreContext) }),
      testing: { scratch: (address, name) => address + name, destroy: async () => {}, ...hooks },
    },
    "mine:",
  );
}

async function messageOf(id: string, subject: Subject): Promise<string | undefined> {
  const options = { ids: [id, always], quick: true, repeatFailures: false };
  const report = await runAll(requirements, subject, options);
  return (
    report.notApplicableReasons?.[id] ?? report.requirements.find((each) => each.id === id)?.message
  );
}

test.each([
  ["copy", "CORE-102"],
  ["truncate", "DUR-012"],
  ["compact", "DUR-025"],
  ["restart", "CORE-122"],
])("a plugin is asked for testing.%s, which %s then calls", async (hook, id) => {
  expect(await messageOf(id, await ofPlugin())).toContain(`its plugin has no testing.${hook}()`);
  expect(await messageOf(id, await ofPlugin({ [hook]: never }))).toContain("the hook was called");
});

test("a plugin is asked for testing.outdate, which DUR-023 then calls", async () => {
  const messageWith = async (hooks: Partial<PluginTesting>) =>
    await messageOf("DUR-023", await ofPlugin(hooks));
  expect(await messageWith({ truncate: never })).toContain("has no testing.outdate()");
  expect(await messageWith({ outdate: never })).toContain("needs both testing.truncate()");
  expect(await messageWith({ truncate: never, outdate: never })).toContain("the hook was called");
});

test.each([
  ["CORE-121", "parse() returns no endpoint"],
  ["CORE-114", "only pluginSubject() can add"],
  ["DUR-009", "only pluginSubject() can add"],
  ["DUR-021", "only pluginSubject() can add"],
])("%s does not ask a plugin for a member of testing", async (id, cause) => {
  const report = await runAll(requirements, await ofPlugin({ truncate: never }), {
    ids: [id, always],
  });
  expect(report.notApplicableReasons?.[id]).toContain(cause);
  expect(report.notJudged).toContainEqual(expect.stringContaining(cause));
});

test.each([
  ["copy", crashAtAcknowledgements({ writes: 1 })],
  ["truncate", corruptAndRepair({ repair: "apply" })],
])("a step that is left out names testing.%s", async (hook, step) => {
  const report = await runAll(
    [requirement("T-1", scenario(step)), requirement("T-2", () => {})],
    await ofPlugin(),
  );
  expect(report.notApplicableReasons?.["T-1"]).toContain(`testing.${hook}()`);
});

test("a check that calls the hook itself names it too", async () => {
  const result = await runOne(async (context) => void (await context.crash()), await ofPlugin());
  expect(result.message).toContain("testing.copy()");
});

test("a subject is asked for its own hook", async () => {
  expect(await messageOf("CORE-102", withoutHooks())).toBe("the subject has no crash()");
});

test("a driver program is asked for a method, if the protocol has one", async () => {
  const subject = withoutHooks();
  rememberSource(subject, { exec: "./driver", template: "mine:{store}" });
  expect(await messageOf("CORE-102", subject)).toContain('does not list "copy" in methods');
  expect(await messageOf("DUR-025", subject)).toContain("--exec cannot supply");
});

test.each([
  [{ module: "subject.ts" }, "Add the hook restart():"],
  [{ address: "mine:" }, "Add the hook testing.restart() to the plugin:"],
  [{ program: ["--exec", "./driver"] }, "--exec cannot test them."],
])("the summary's advice fits %j", async (label, advice) => {
  const { restart: _, ...subject } = remoteSubject();
  const report = await runSuite([subject], requirements, { ids: ["CORE-122", always] });
  const subjects = report.subjects.map((each) => ({ ...each, ...label }));
  const options = { paint: createPaint(false), reportPath: undefined };
  expect(summaryLines({ ...report, subjects }, options).join("\n")).toContain(advice);
});
