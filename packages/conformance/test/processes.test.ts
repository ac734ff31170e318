/** CONC-018 finds mistakes in each phase of a shared store's life, and only mistakes. */

import { afterEach, expect, test, vi } from "vitest";
import { requirements } from "../src/index.ts";
import { selectRequirements } from "../src/run/select-requirements.ts";
import subject from "./fixtures/killed/shared-file.ts";
import { runAll } from "./support/fake-backend.ts";

const suite = selectRequirements(requirements, { filter: "CONC-018" });
const options = {
  quick: true,
  timeoutMs: 30_000,
  repeatFailures: false,
  measureSlowness: () => undefined,
};

afterEach(() => void vi.unstubAllEnvs());

test.each([
  ["makes no mistake", /^passed$/],
  ["creates what it has seen missing", /opened a new store.*open rejected with .*EEXIST/],
  ["checks the revision in its own process", /two processes both raised a counter/],
  ["caches what it has read", /did not see the other processes' writes/],
  ["removes a common file when it closes", /closed it, close rejected with .*ENOENT/],
])("a store that %s", async (mistake, result) => {
  vi.stubEnv("MISTAKE", mistake);
  const [report] = (await runAll(suite, subject, options)).requirements;
  expect(report?.message ?? report?.status).toMatch(result);
});
