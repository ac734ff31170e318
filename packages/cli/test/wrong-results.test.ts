/** The commands name the member of a plugin that has returned the wrong shape. */

import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { encodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { engenho, fileWith } from "./support.ts";

/** The members are added to the driver, the location and the hooks. Each ignores the others'. */
function pluginWith(members: string): Promise<string> {
  const source = `
import { createBackend } from ${JSON.stringify(new URL("../../sdk/src/index.ts", import.meta.url))};

const members = { ${members} };
const driver = { load: () => ({ entries: [] }), put() {}, remove() {}, close() {}, ...members };
export const plugin = {
  version: 1,
  parse: (key) => ({ key, open: () => createBackend(driver, { name: "mine" }), ...members }),
  testing: { scratch: (address, name) => address + name, destroy() {}, ...members },
};`;
  return fileWith("plugin.mjs", source);
}

test.for<[string, string]>([
  ["load: () => []", "driver.load must return { entries"],
  ["otherKinds: null", "parse must return otherKinds as an address"],
  ['otherKinds: ["Job"]', "parse must return otherKinds as an address"],
  ["open: () => createBackend(undefined, {})", "driver.load must be a function"],
  ["apiResources: () => ({})", "apiResources must return an array"],
  ['apiResources: () => [{ kind: "Pod" }]', "apiResources must return each kind with"],
])("engenho get with %s", async ([members, says]) => {
  const backend = `--backend=mine=${await pluginWith(members)}`;
  expect((await engenho("get", "pods", "-s", "mine:a", backend)).stderr).toContain(says);
});

test("engenho restore with a kept resource that has no ref", async () => {
  const backend = `--backend=mine=${await pluginWith('mustKeep: () => [{ name: "a" }]')}`;
  const file = await fileWith("empty.snapshot", "");
  await writeFile(file, encodeSnapshot([]));
  const { stderr } = await engenho("restore", "mine:a", file, "--dry-run", backend);
  expect(stderr).toContain("driver.mustKeep must return an array of { ref, reason }");
});

const suite = fileURLToPath(new URL("../../conformance/src/cli/bin.ts", import.meta.url));

test.for<[string, string]>([
  ["scratch: async (a, b) => a + b", "testing.scratch() must return a string"],
  ["notice: () => null", "testing.notice() must return a string"],
  ["put: () => ({ revision: 5n })", "has revision of type bigint"],
])("conformance with %s", { timeout: 60_000 }, async ([members, says]) => {
  const plugin = await pluginWith(members);
  const flags = [`--backend=mine=${plugin}`, "--quick", "--filter=CORE-040", "--workers=1"];
  const args = ["--conditions=@engenho/source", suite, "mine:a", ...flags];
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, args, { cwd: dirname(plugin) }, (_, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });
  expect(output).toContain(says);
});
