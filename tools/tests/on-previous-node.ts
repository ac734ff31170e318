/**
 * Runs vitest on the previous Node, with the given arguments. It forces colours and puts TMPDIR
 * behind a link, as some shells do, so the run fails if those settings reach the tests.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { previousNode } from "../../tests/packaging/previous-node.ts";
import { PREVIOUS_NODE } from "../run/platform.mjs";

const place = mkdtempSync(join(tmpdir(), "engenho-previous-"));
try {
  const link = join(place, "tmp");
  symlinkSync(tmpdir(), link);
  const PATH = [dirname(previousNode), process.env["PATH"]].join(delimiter);
  // The script in node_modules/.bin would prefer the Node beside it.
  const vitest = ["node_modules/vitest/vitest.mjs", "run", ...process.argv.slice(2)];
  console.log(`Node ${PREVIOUS_NODE}`);
  const child = spawn(previousNode, vitest, {
    env: { ...process.env, PATH, TMPDIR: link, FORCE_COLOR: "1", NO_COLOR: undefined },
    stdio: "inherit",
  });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => child.kill(signal));
  await once(child, "exit");
  process.exitCode = child.exitCode ?? 1;
} finally {
  rmSync(place, { recursive: true });
}
