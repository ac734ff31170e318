/** A plugin that fails to open a store cannot keep the command running. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCommand } from "./run-command.ts";
import { temporaryDirectory } from "./support.ts";

const leakingPlugin = `
  export const plugin = {
    version: 1,
    parse: () => ({
      key: "leaky",
      async open() {
        setInterval(() => {}, 1000);
        throw new Error("connection refused for hunter2");
      },
    }),
  };`;

test("the command names the address without its password, and exits", async () => {
  const cwd = await temporaryDirectory();
  await writeFile(join(cwd, "leaky.mjs"), leakingPlugin);
  const store = ["--store", "leaky://app:hunter2@host/shop", "--backend", "leaky=./leaky.mjs"];
  const { status, output } = await runCommand(["get", "configmaps", ...store], { cwd });
  expect(output).toBe(
    "engenho get: leaky://***@host/shop: connection refused for *** (thrown at leaky.mjs:8:15)\n",
  );
  expect(status).toBe(1);
});
