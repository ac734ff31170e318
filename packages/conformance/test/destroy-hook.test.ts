/** CORE-029 warns if a plugin's `destroy` leaves files. */

import { existsSync, mkdtempDisposableSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { BackendError, type BackendPlugin, createInMemoryBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { pluginSubject, requirements, type Subject } from "../src/index.ts";
import { runAll } from "./support/fake-backend.ts";

const pathOf = (address: string): string => address.slice("file:".length);

/** Each store has a file and its `-wal`. */
function pluginWith(remove: (path: string) => void, isDurable: boolean) {
  const stores = remoteSubject({ isExclusive: true, defaultNamespace: "default" });
  const destroyed = new Set<string>();
  const callsAfterDestroy: string[] = [];
  const plugin: BackendPlugin = {
    version: 1,
    parse: (address, { base }) => ({
      key: resolve(base, pathOf(address)),
      async open({ create, defaultNamespace }) {
        if (destroyed.has(address)) callsAfterDestroy.push("open");
        if (create) for (const end of ["", "-wal"]) writeFileSync(pathOf(address) + end, "");
        if (!existsSync(pathOf(address))) throw new BackendError("not_found", "no such file");
        if (!isDurable) return await createInMemoryBackend({ defaultNamespace });
        return await stores.open({ directory: address, seed: 1, step() {} });
      },
    }),
    testing: {
      scratch: (address, name) => `${address}.${name}`,
      async destroy(address) {
        if (destroyed.has(address)) callsAfterDestroy.push("destroy");
        destroyed.add(address);
        remove(pathOf(address));
      },
    },
  };
  return { plugin, callsAfterDestroy };
}

async function check(subject: Subject) {
  return (await runAll(requirements, subject, { ids: ["CORE-029"] })).requirements[0];
}

const removeBoth = (path: string) => ["", "-wal"].forEach((end) => rmSync(path + end));
const removeSoon = (path: string) => void setTimeout(removeBoth, 50, path);
const left = (file: RegExp) => [
  expect.stringMatching(new RegExp(`^\`testing.destroy\` has left ${file.source} beside`)),
];

test.each([
  ["removes nothing", () => {}, true, left(/store\.\S+/)],
  ["removes nothing, without durability", () => {}, false, left(/store\.\S+/)],
  ["forgets a side file", (path: string) => rmSync(path), true, left(/store\.\S+-wal/)],
  ["removes everything", removeBoth, true, undefined],
  ["removes everything a moment later", removeSoon, true, undefined],
])("the warning about a `destroy` that %s", async (_, remove, isDurable, warnings) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "destroy-"));
  const { plugin, callsAfterDestroy } = pluginWith(remove, isDurable);
  const result = await check(await pluginSubject(plugin, `file:${folder.path}/store`));
  expect([result?.status, result?.warnings]).toEqual(["passed", warnings]);
  expect(callsAfterDestroy).toEqual([]);
});

test("a `destroy` that throws is reported as that, and is not called again", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "destroy-"));
  // The suite notes such a store for its next run.
  vi.stubEnv("XDG_CACHE_HOME", folder.path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { plugin, callsAfterDestroy } = pluginWith(() => {
    throw new Error("refused");
  }, true);
  const result = await check(await pluginSubject(plugin, `file:${folder.path}/store`));
  expect([result?.message, result?.warnings]).toEqual(["cleanup() failed: refused", undefined]);
  expect(callsAfterDestroy).toEqual([]);
});

test("`destroy` is not blamed if the subject has its own `cleanup`", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "destroy-"));
  const { plugin } = pluginWith(removeBoth, true);
  const hooks = { cleanup: async () => {} };
  const result = await check(await pluginSubject(plugin, `file:${folder.path}/store`, hooks));
  expect([result?.status, result?.warnings]).toEqual(["passed", undefined]);
});
