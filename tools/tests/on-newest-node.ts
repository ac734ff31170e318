/**
 * Runs vitest on the newest Node, with the given arguments. It forces colours and puts TMPDIR
 * behind a link, as some shells do, so the run fails if those settings reach the tests.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { newestNode, newestVersion } from "../../tests/packaging/newest-node.ts";

const place = mkdtempSync(join(tmpdir(), "engenho-newest-"));
try {
  const link = join(place, "tmp");
  symlinkSync(tmpdir(), link);
  const PATH = [dirname(newestNode), process.env["PATH"]].join(delimiter);
  // The script in node_modules/.bin would prefer the Node beside it.
  const vitest = ["node_modules/vitest/vitest.mjs", "run", ...process.argv.slice(2)];
  console.log(`Node ${newestVersion}`);
  const child = spawn(newestNode, vitest, {
    env: { ...process.env, PATH, TMPDIR: link, FORCE_COLOR: "1", NO_COLOR: undefined },
    stdio: "inherit",
  });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => child.kill(signal));
  await once(child, "exit");
  process.exitCode = child.exitCode ?? 1;
} finally {
  rmSync(place, { recursive: true });
}
