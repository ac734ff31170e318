/** A path in a command for pasting is one word. */

import { shellQuote } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { commandAsRun } from "../src/cli/command-as-run.ts";
import { loadTargets } from "../src/cli/targets.ts";

test("the command's own path is quoted", () => {
  expect(commandAsRun("my bin.ts")).toContain(` ${shellQuote("my bin.ts")}`);
});

test("a cluster file's path is quoted", async () => {
  const path = "my mix.yaml";
  await expect(loadTargets([path], [])).rejects.toThrow(`engenho test ${shellQuote(path)}`);
});
