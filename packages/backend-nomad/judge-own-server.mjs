/** `NOMAD_ADDR=… npm run conformance`: the suite on a server of yours, from the workspace's sources. */

import { spawnSync } from "node:child_process";

const suite = ["../conformance/src/cli/bin.ts", "./conformance.ts", "--report", "reports"];
const { status } = spawnSync(process.execPath, [...suite, ...process.argv.slice(2)], {
  stdio: "inherit",
  cwd: import.meta.dirname,
  env: {
    ...process.env,
    ENGENHO_NOMAD_SERVER: process.env.NOMAD_ADDR,
    NODE_OPTIONS: "--conditions=@engenho/source",
  },
});
process.exitCode = status ?? 1;
