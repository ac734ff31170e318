import { defaultCapabilities } from "@engenho/sdk";
import { expect, test } from "vitest";
import { notJudged } from "../src/runner/not-judged.ts";
import type { Subject } from "../src/runner/subject.ts";
import { requirements } from "../src/requirements/index.ts";
import { fakeSubject } from "./support/fake-backend.ts";

const prepared = (subject: Subject) => ({
  subject,
  backend: subject.name,
  capabilities: { ...defaultCapabilities, durability: "process" as const },
});

test("what a subject has no means for is said, one line for each", () => {
  const lines = notJudged(prepared(fakeSubject()), requirements);
  expect(lines).toContain("what happens after a failure of the system (the subject has no fail())");
  expect(new Set(lines).size).toBe(lines.length);
});

test("nothing is said of what a subject has, or of what is not selected", () => {
  const able = fakeSubject({ fail: async () => {} });
  expect(notJudged(prepared(able), requirements).join()).not.toContain("fail()");
  const others = requirements.filter(({ id }) => id === "CORE-001");
  expect(notJudged(prepared(fakeSubject()), others)).toEqual([]);
});

test("a subject with every means leaves nothing open", () => {
  const never = (): Promise<never> => Promise.reject(new Error("nothing is opened here"));
  const all: Partial<Subject> = {
    ...{ reopen: never, crash: never, cutPower: never, outside: never, fail: never },
    steps: true,
  };
  const damage = {
    truncate: async () => {},
    block: async () => {},
    alter: async () => {},
    outdate: async () => {},
  };
  expect(notJudged(prepared(fakeSubject({ ...all, damage })), requirements)).toEqual([]);
});
