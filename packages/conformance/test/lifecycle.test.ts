/** Requirements about failed stores apply only to subjects with a `fail` hook. */

import { expect, test } from "vitest";
import { requirements } from "../src/requirements/index.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { runAll } from "./support/fake-backend.ts";

test("a subject without fail() is conformant, and the failure requirements do not apply", async () => {
  const subject = durableMemory();
  expect(subject.fail).toBeUndefined();
  const requested = requirements.filter(
    ({ id }) => process.env["SOAK"] === "true" || /^CORE-11|^WATCH-036/.test(id),
  );
  const {
    profiles,
    requirements: tested,
    notApplicable,
  } = await runAll(requested, subject, { thoroughSeconds: 0.3 });
  const ids = new Set(tested.map(({ id }) => id));
  for (const id of ["CORE-114", "CORE-115", "CORE-116", "WATCH-036"]) expect(ids).not.toContain(id);
  expect(notApplicable).toBe(requested.length - tested.length);
  expect(profiles).toMatchObject({ core: { result: "conformant", skipped: 0 } });
});
