/**
 * Jobs in HCL: which backends the requirements apply to, and the manifests that the suite
 * generates.
 */

import { createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { suiteManifest } from "../src/subject/default-manifests.ts";
import { requirements } from "../src/requirements/index.ts";
import { runAll } from "./support/fake-backend.ts";

test("the job requirements do not apply to a backend without hcl", async () => {
  const filter = "/^CORE-0(02|38|39|69)$/";
  const without = () => createInMemoryBackend({ capabilities: { formats: ["yaml", "json"] } });
  const report = await runAll(requirements, { name: "without", open: without }, { filter });
  expect(report.requirements.map(({ id }) => id)).toEqual(["CORE-002"]);
});

test("what the suite writes in HCL is a job with that name, namespace and value", async () => {
  await using backend = await createInMemoryBackend();
  for (const text of ["plain", 'a "b" \\b', "${x} %{y} $${z}", "\b\f\n\u007f", "é \u{1f600}"]) {
    const ref = { kind: "Job", name: text, namespace: text };
    const body = suiteManifest({ ...ref, value: text, format: "hcl" });
    expect((await backend.apply("hcl", body)).ref).toEqual(ref);
  }
  const pod = { kind: "Pod", name: "a", value: "1", format: "hcl" };
  expect(() => suiteManifest(pod)).toThrow(TypeError);
});
