/** What CORE-029 accepts, and the warning about a forgotten `durability`. */

import { resolve } from "node:path";
import { createInMemoryBackend, invalidAddress, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { durableMemory } from "../mutants/subjects/durable-memory.ts";
import { filePlugin, type Parse } from "../mutants/subjects/file-plugin.ts";
import { isConformant, requirements, runSuite, wrapSubject } from "../src/index.ts";
import { baseMistake } from "../src/subject/base-mistake.ts";
import type { PluginAccess } from "../src/subject/plugin-access.ts";
import { runAll } from "./support/fake-backend.ts";

const ids = ["CORE-029"];

const absoluteOnly =
  (inner: Parse): Parse =>
  (address, base) => {
    if (address.startsWith("file:.")) throw invalidAddress("write an absolute path");
    return inner(address, base);
  };

test.each([
  ["resolves relative paths", filePlugin()],
  ["refuses relative paths", filePlugin(absoluteOnly)],
])("a plugin passes that %s", async (_, subject) => {
  const report = await runAll(requirements, subject, { ids });
  expect(report.requirements).toMatchObject([{ status: "passed" }]);
});

test("a name in a fixed directory is no path, even in the working directory", async () => {
  const locate = async (address: string) => ({ key: resolve(address.slice("db:".length)) });
  const plugin = { locate } as unknown as PluginAccess;
  expect(await baseMistake(plugin, "db:shop", process.cwd())).toBeUndefined();
  expect(await baseMistake(plugin, "db:./shop", process.cwd())).toContain("every `base`");
});

test("a mistake in a plugin leaves the verdict alone", async () => {
  const subject = filePlugin((inner) => (address) => inner(address, "."));
  const report = await runSuite([subject], requirements, { ids: [...ids, "CORE-001"] });
  expect(report.subjects[0]?.requirements.at(-1)).toMatchObject({ status: "failed" });
  expect(isConformant(report)).toBe(true);
});

test("a subject with its own `open` is not taken for its plugin", async () => {
  const subject = { ...filePlugin(), open: () => createInMemoryBackend() };
  const { notApplicableReasons } = await runAll(requirements, subject, {
    ids: [...ids, "CORE-001"],
  });
  expect(notApplicableReasons?.["CORE-029"]).toContain("comes from a plugin");
});

const forgetful = wrapSubject(durableMemory(), (store) =>
  wrapBackend(store, { capabilities: { ...store.capabilities, durability: "none" } }),
);
const { crash: _crash, damage: _damage, ...withoutHooks } = forgetful;
const inMemory = () => createInMemoryBackend();

test.each([
  ["hooks and lasting data", forgetful, [expect.stringContaining("no crash was tested")]],
  ["no hooks", withoutHooks, undefined],
  ["no lasting data", { ...forgetful, open: inMemory, reopen: inMemory }, undefined],
])("the warning about `durability`, with %s", async (_, subject, warnings) => {
  const [result] = (await runAll(requirements, subject, { ids: ["CORE-016"] })).requirements;
  expect([result?.status, result?.warnings]).toEqual(["passed", warnings]);
});
