/**
 * A stub is tested like any backend. It is not conformant, and each failure says that it is a stub.
 */

import { raftStub } from "@engenho/sdk/stub";
import { expect, test } from "vitest";
import { defineSubject, isConformant, requirements, runSuite } from "../src/index.ts";

/** The requirements that a backend without verbs can meet: how it closes, refuses and fails. */
const kept = ["003", "005", "006", "007", "011", "091", "092"].map((id) => `CORE-${id}`);

test("a stub fails core and concurrency with its name in the message, passes what needs no verb, and is not tested on undeclared capabilities", async () => {
  const subject = defineSubject({ name: "stub", open: async () => raftStub() });
  const report = await runSuite([subject], requirements, { seed: 1, full: false });
  expect(isConformant(report)).toBe(false);
  const [tested] = report.subjects;
  expect(tested?.profiles).toEqual({
    core: expect.objectContaining({ result: "not-conformant", skipped: 0 }),
    concurrency: expect.objectContaining({ result: "not-conformant", passed: 0, skipped: 0 }),
  });
  expect(tested?.errors).toEqual([]);
  const passed = tested?.requirements.filter(({ status }) => status === "passed") ?? [];
  expect(passed.map(({ id }) => id)).toEqual(expect.arrayContaining(kept));
  const failures = tested?.requirements.filter(({ status }) => status === "failed") ?? [];
  const otherwise = failures.filter(
    ({ message }) => !/etcd-raft: \w+: this is a stub/.test(message ?? ""),
  );
  expect(otherwise.map(({ id }) => id)).toEqual(["CORE-010"]); // it declares no verbs and no formats
});
