/** Comparisons under `semantic` fidelity. */

import { defaultCapabilities } from "@engenho/sdk";
import { expect, test } from "vitest";
import { Fixtures } from "../src/checks/fixtures/fixtures.ts";
import { suiteFormats } from "../src/checks/fixtures/suite-manifest.ts";
import { assertManifestKept } from "../src/checks/kept-fields.ts";
import { fakeBackend } from "./support/fake-backend.ts";

const capabilities = {
  ...defaultCapabilities,
  formats: suiteFormats,
  fidelity: "semantic",
} as const;
const backend = fakeBackend({ capabilities });

test.each(suiteFormats)("a different value in %s is detected", (format) => {
  const [applied, other] = [1, 2].map((value) =>
    new Fixtures(capabilities).manifest({ name: "a", kind: "Job", value, format }),
  );
  if (applied === undefined || other === undefined) throw new Error("there are two");
  const { ref, body } = applied;
  const compare = (read: Uint8Array): void => {
    const revision = "1" as Parameters<typeof assertManifestKept>[2]["revision"];
    assertManifestKept(backend, applied, { ref, format, body: read, revision }, "it");
  };
  expect(() => compare(body)).not.toThrow();
  expect(() => compare(other.body)).toThrow(/value/);
});
