/**
 * Runs ShellCheck on the Pod script and the files that it sources. Only CI requires the program.
 */

import { spawnSync } from "node:child_process";

const options = ["--external-sources", "--check-sourced", "--source-path=SCRIPTDIR"];
const scripts = ["packages/backend-systemd/pod-script/pod.sh"];

const { error, status } = spawnSync("shellcheck", [...options, ...scripts], { stdio: "inherit" });
if (error === undefined) {
  process.exitCode = status ?? 1;
} else {
  console.error(`cannot run ShellCheck (${error.message}): install the package shellcheck`);
  const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
  process.exitCode = isMissing && process.env["CI"] !== "true" ? 0 : 1;
}
