/** `npm run soak [-- PIECE…]`: runs the pieces that have not passed yet, or the named ones. */

import { execFileSync } from "node:child_process";
import { pieces } from "./pieces.ts";
import { runSoak } from "./run-soak.ts";

const stopping = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
  process.on(signal, () => stopping.abort(signal));

const describe = ["describe", "--always", "--dirty", "--exclude=*"];
process.exitCode = await runSoak({
  pieces,
  names: process.argv.slice(2),
  directory: "reports/soak",
  seed: process.env["SEED"],
  commit: execFileSync("git", describe, { encoding: "utf8" }).trim(),
  stop: stopping.signal,
});
