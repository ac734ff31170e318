/**
 * Kubernetes' own tests of its storage layer, as a program that runs them against any etcd server.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { cached } from "./client-suites.ts";
import { withGo } from "./go-build.ts";
import { mustRun } from "./run-program.ts";

/**
 * Its versions are those of `go/kubernetes`, so Go has compiled nearly every dependency already.
 */
const goModule = fileURLToPath(new URL("../../go/storage-tests/", import.meta.url));
const timeoutMs = 50 * 60_000;

/**
 * Returns the path of the test binary; `go/storage-tests` says how to run it. Without `CI=true` it
 * returns only a binary that is already built, and otherwise warns.
 *
 * @throws Error If the build fails.
 */
export async function storageTestsForTests(): Promise<string | undefined> {
  const hash = createHash("sha256").update(process.arch);
  for (const file of ["go.mod", "go.sum", "storage_test.go"])
    hash.update(readFileSync(join(goModule, file)));
  const env = { ...withGo(process.env), CGO_ENABLED: "0", GOWORK: "off" };
  const build = ["go", "test", "-c", "-trimpath", "-vet=off", "-ldflags=-s -w"];
  const directory = await cached(`storage-tests-${hash.digest("hex").slice(0, 16)}`, (target) =>
    mustRun("nice", ["-n", "10", ...build, "-o", join(target, "suite")], {
      cwd: goModule,
      env,
      timeoutMs,
    }),
  );
  if (directory !== undefined) return join(directory, "suite");
  console.warn("testbed: SKIPPED Kubernetes' storage tests; CI=true builds them");
  return undefined;
}
