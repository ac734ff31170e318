/** The commands that must work on a directory on every platform. */

import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { CommandResult } from "../run-command.ts";

/** Runs `engenho` in the directory that the test gave it. */
export type Engenho = (...args: readonly string[]) => Promise<CommandResult>;

/** Leaves the store `./data` with the shop example in it. */
export async function expectCommandsToWork(engenho: Engenho, directory: string): Promise<void> {
  const run = async (...args: readonly string[]): Promise<string> => {
    const { code, output } = await engenho(...args);
    expect(code, `engenho ${args.join(" ")}\n${output}`).toBe(0);
    return output;
  };
  cpSync(join(import.meta.dirname, "../../examples/shop"), join(directory, "shop"), {
    recursive: true,
  });
  expect(await run("apply", "-f", "shop", "--store", "./first")).toContain("service/web created");
  await run("snapshot", "./first", "shop.snapshot");
  await run("restore", "./data", "shop.snapshot");
  expect(await run("get", "deployments", "-n", "shop", "--store", "./data")).toMatch(/^web /m);
  expect(await run("doctor", "./data")).toMatch(/^ok +\.\/data: /m);
}
