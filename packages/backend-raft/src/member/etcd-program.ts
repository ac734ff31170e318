/** Checks that the etcd executable runs and is recent enough. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { BackendError } from "@engenho/sdk";
import { warnOfOldEtcd } from "../old-etcd.ts";
import { describeValue } from "../describe-value.ts";

const advice =
  "install etcd (https://etcd.io/docs/latest/install/) on PATH, or set the `etcd` option to its path";

/** @throws TypeError for a malformed version, which would otherwise let any etcd pass. */
export function checkVersion(minimumVersion: unknown): void {
  if (typeof minimumVersion === "string" && /^\d+(\.\d+){0,2}$/.test(minimumVersion)) return;
  throw new TypeError(
    `minimumVersion must look like "3.5.13", not ${describeValue(minimumVersion)}`,
  );
}

/**
 * @throws BackendError `unavailable` if the executable is missing or is not etcd, or `unsupported`
 *   if it is too old. Neither is retryable.
 */
export async function checkProgram(path: string, minimumVersion: string): Promise<void> {
  const version = await versionOf(path);
  if (version === undefined) throw refusal("unavailable", `${path} is not etcd: ${advice}`);
  if (!isOlder(version, minimumVersion)) {
    warnOfOldEtcd(version);
    return;
  }
  throw refusal(
    "unsupported",
    `${path} is etcd ${version}, older than ${minimumVersion}: upgrade it, or lower \`minimumVersion\``,
  );
}

/** The environment without `ETCD_*` variables, which etcd would treat as hidden extra flags. */
export function etcdEnvironment(): NodeJS.ProcessEnv {
  const all = Object.entries(process.env);
  return Object.fromEntries(all.filter(([name]) => !name.startsWith("ETCD_")));
}

async function versionOf(path: string): Promise<string | undefined> {
  try {
    const env = etcdEnvironment();
    const { stdout } = await promisify(execFile)(path, ["--version"], { env, timeout: 30_000 });
    return /^etcd Version: (\S+)$/m.exec(stdout)?.[1];
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw refusal("unavailable", `cannot run ${path} (${why}): ${advice}`, error);
  }
}

function refusal(code: "unavailable" | "unsupported", reason: string, cause?: unknown) {
  return new BackendError(code, reason, { outcome: "none", retryable: false, cause });
}

/** Compares version numbers. `3.6.0-rc.1` counts as `3.6.0`. */
function isOlder(version: string, minimum: string): boolean {
  const ours = numbersOf(version);
  const theirs = numbersOf(minimum);
  const place = theirs.findIndex((number, index) => number !== (ours[index] ?? 0));
  return place !== -1 && (ours[place] ?? 0) < (theirs[place] ?? 0);
}

function numbersOf(version: string): readonly number[] {
  return version.split(/[.-]/, 3).map(Number);
}
