/** Twenty sound backends, each as odd as the contract allows in one or two things: the suite refuses none of them. */

import { globSync } from "node:fs";
import { expect, test } from "vitest";
import { requirements, type Subject } from "../src/index.ts";
import { judge } from "./support/fake-backend.ts";

const files = globSync("[0-9]*.ts", { cwd: `${import.meta.dirname}/sound` }).toSorted();

test("there are twenty", () => {
  expect(files).toHaveLength(20);
});

test.for(files)("%s", async (file) => {
  const module = (await import(`${import.meta.dirname}/sound/${file}`)) as {
    readonly default: Subject;
  };
  const thoroughSeconds = process.env["SOAK"] === "true" ? undefined : 0.3;
  const lives = { seed: Number(process.env["SEED"]), thoroughSeconds, full: false };
  const options = { ...lives, timeoutMs: 120_000 };
  const { errors, requirements: judged } = await judge(requirements, module.default, options);
  const failures = judged.filter(({ status }) => status === "failed");
  expect([...errors, ...failures.map(({ id, message }) => `${id} ${message}`)]).toEqual([]);
  expect(judged.filter(({ status }) => status === "passed").length).toBeGreaterThan(50);
});
