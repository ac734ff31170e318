/**
 * Other projects' Kubernetes clients and their test suites, fetched at pinned versions and kept in
 * the cache.
 */

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { mkdir, mkdtempDisposable, rename } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { cacheDirectory } from "./cache-directory.ts";
import { withGo } from "./go-build.ts";
import { mustRun } from "./run-program.ts";

const goModule = fileURLToPath(new URL("../../go/client-suites/", import.meta.url));
const timeoutMs = 50 * 60_000;

/** The compiled tests of a Go package. */
export interface GoSuite {
  /** The test binary. */
  readonly path: string;
  /** The root of the module's sources. Suites read their test data from there. */
  readonly moduleDirectory: string;
}

/**
 * Builds the tests of a package in one of the modules that `go/client-suites` pins. That takes
 * about a minute once Go has compiled the servers. Without `CI=true` it returns only a suite that
 * is already built, and otherwise warns.
 *
 * @param packagePath Relative to the module, such as `pkg/client`.
 * @throws Error If the build fails.
 */
export async function goSuiteForTests(
  module: string,
  packagePath: string,
): Promise<GoSuite | undefined> {
  const hash = createHash("sha256").update(`${module}/${packagePath} ${process.arch}`);
  for (const file of ["go.mod", "go.sum"]) hash.update(readFileSync(join(goModule, file)));
  const env = { ...withGo(process.env), CGO_ENABLED: "0", GOWORK: "off" };
  const go = (...args: string[]): Promise<string> =>
    mustRun("nice", ["-n", "10", "go", ...args], { cwd: goModule, env, timeoutMs });
  // Gateway API selects the tests of its standard channel with this tag. The other suites ignore
  // it.
  const flags = ["-trimpath", "-vet=off", "-tags=standard", "-ldflags=-s -w"];
  // The suites' own packages compile much faster without optimization. Their dependencies come from
  // Go's cache.
  flags.push(`-gcflags=${module}/...=-N -l -dwarf=false`);
  const directory = await cached(`go-suite-${hash.digest("hex").slice(0, 16)}`, (target) =>
    go("test", "-c", ...flags, "-o", join(target, "suite"), `${module}/${packagePath}`),
  );
  if (directory === undefined) {
    console.warn(`testbed: SKIPPED the tests of ${module}/${packagePath}; CI=true builds them`);
    return undefined;
  }
  const download = JSON.parse(await go("mod", "download", "-json", module)) as { Dir: string };
  return { path: join(directory, "suite"), moduleDirectory: download.Dir };
}

/**
 * Installs the official Python client with pip, and returns the directory to put on `PYTHONPATH`.
 * Without `CI=true` it returns only a client that is already installed, and otherwise warns.
 *
 * @throws Error If the installation fails.
 */
export async function pythonClientForTests(version: string): Promise<string | undefined> {
  const pip = ["-m", "pip", "install", "--quiet", "--no-compile", "--only-binary=:all:"];
  const directory = await cached(`python-kubernetes-${version}`, (target) =>
    mustRun("python3", [...pip, "--target", target, `kubernetes==${version}`], { timeoutMs }),
  );
  if (directory === undefined) {
    console.warn(`testbed: SKIPPED the Python client ${version}; CI=true installs it`);
  }
  return directory;
}

/**
 * The directory gets its final name only when it is complete, so an interrupted build leaves no
 * broken entry.
 */
export async function cached(
  name: string,
  fill: (directory: string) => Promise<unknown>,
): Promise<string | undefined> {
  const cache = cacheDirectory(process.env);
  const directory = join(cache, name);
  if (existsSync(directory)) return directory;
  if (process.env["CI"] !== "true") return undefined;
  await mkdir(cache, { recursive: true });
  await using unfinished = await mkdtempDisposable(`${directory}.unfinished-`);
  await fill(unfinished.path);
  // Another process may have built the same entry in the meantime.
  if (!existsSync(directory)) await rename(unfinished.path, directory);
  return directory;
}
