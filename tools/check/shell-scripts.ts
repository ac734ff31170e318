/**
 * Runs ShellCheck on the Pod script and the files that it sources. Only CI on Linux requires the
 * program, because GitHub's other runners lack it.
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
  const isRequired = process.env["CI"] === "true" && process.platform === "linux";
  process.exitCode = isMissing && !isRequired ? 0 : 1;
}
