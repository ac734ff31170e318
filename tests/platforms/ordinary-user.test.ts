/** CI runs as root, which can read every file. A newcomer's `npm start` cannot. */

import { join } from "node:path";
import { conformanceBin } from "@engenho/testbed";
import { expect, test } from "vitest";
import { runCommand } from "../run-command.ts";

test("the directory's subject handles a file that the user really cannot read", async () => {
  const capabilities = "-dac_override,-dac_read_search";
  const withoutPrivileges =
    process.getuid?.() === 0
      ? [`--bounding-set=${capabilities}`, `--inh-caps=${capabilities}`]
      : [];
  const suite = [conformanceBin, "packages/backend-fs/conformance.ts"];
  const args = [...withoutPrivileges, process.execPath, ...suite, "--quick", "--filter", "DUR-021"];
  const { code, output } = await runCommand("setpriv", args, join(import.meta.dirname, "../.."));
  expect(code, output).toBe(0);
});
