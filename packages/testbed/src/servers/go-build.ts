/** Builds a server from pinned Go modules, once for each set of pins. */

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { cacheDirectory, withDirectoryLock } from "./cache-directory.ts";
import { lastLine, runProgram } from "./run-program.ts";
import type { GoBuild } from "./server-kind.ts";

/**
 * Stops a build that hangs, for example on a dead network. kube-apiserver needs 20 minutes on a
 * busy machine.
 */
const BUILD_TIMEOUT_MS = 50 * 60_000;

/** Go's default installation directory. It is often missing from the PATH of services. */
const installedGo = "/usr/local/go/bin";

/** Returns the environment with Go's default installation directory appended to PATH. */
export function withGo(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const path = [environment["PATH"], installedGo].filter((part) => part !== undefined);
  return { ...environment, PATH: path.join(delimiter) };
}

/**
 * The path of the program in the cache. It contains a hash of the pins and of our own source, so a
 * cached build is never stale.
 */
export function cachedGoProgram(name: string, go: GoBuild, environment: NodeJS.ProcessEnv): string {
  const hash = createHash("sha256");
  const ownSource = go.package === "." ? ["main.go"] : [];
  for (const file of ["go.mod", "go.sum", ...ownSource]) {
    hash.update(readFileSync(new URL(file, go.directory)));
  }
  hash.update(go.linkerFlags ?? "");
  const pins = hash.update(`${process.platform}-${process.arch}`).digest("hex").slice(0, 16);
  return join(cacheDirectory(environment), `${name}-${pins}`, name);
}

/**
 * Returns the path of the program, after building it at low priority if the cache does not have it.
 * Go downloads the modules from its configured proxy.
 *
 * @throws Error With the last line of Go's error output.
 */
export async function goBuild(
  name: string,
  go: GoBuild,
  environment: NodeJS.ProcessEnv,
): Promise<string> {
  const program = cachedGoProgram(name, go, environment);
  await withDirectoryLock(dirname(program), async () => {
    if (existsSync(program)) return; // Another process built it while this one waited for the lock.
    console.warn(`testbed: building ${name} with Go, once (${go.duration})`);
    const unfinished = `${program}.unfinished`;
    const linker = ["-s", "-w", go.linkerFlags].filter((flag) => flag !== undefined);
    const flags = ["-trimpath", `-ldflags=${linker.join(" ")}`];
    const build = ["go", "build", ...flags, "-o", unfinished, go.package];
    const { code, complaint } = await runProgram("nice", ["-n", "10", ...build], {
      cwd: fileURLToPath(go.directory),
      env: { ...withGo(environment), CGO_ENABLED: "0", GOWORK: "off" },
      timeoutMs: BUILD_TIMEOUT_MS,
    });
    if (code !== 0) {
      await rm(unfinished, { force: true });
      throw new Error(lastLine(complaint) || "the build timed out");
    }
    await rename(unfinished, program);
  });
  return program;
}
