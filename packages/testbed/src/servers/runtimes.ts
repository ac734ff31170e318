/** Bun and Deno. Their packages `bun` and `deno` only select one of these for the platform. */

import type { ServerKind } from "./server-kind.ts";

/** Bun, whose `bunx` is the same program under another name. */
export const bun: ServerKind = {
  name: "bun",
  variable: "ENGENHO_BUN",
  minimumVersion: "1.5.0",
  versionArguments: ["--version"],
  versionPattern: /^(\d\S+)/,
  isSlowToBuild: true,
  npm: {
    package: `@oven/bun-linux-${process.arch === "arm64" ? "aarch64" : process.arch}`,
    version: "1.5.0",
    program: "bin/bun",
  },
};

/** Deno. */
export const deno: ServerKind = {
  name: "deno",
  variable: "ENGENHO_DENO",
  minimumVersion: "2.9.6",
  versionArguments: ["--version"],
  versionPattern: /^deno (\S+)/,
  isSlowToBuild: true,
  npm: { package: `@deno/linux-${process.arch}-glibc`, version: "2.9.11", program: "deno" },
};

/** Switches off their update checks and crash reports, and keeps their caches in the directory. */
export function runtimeVariables(directory: string): Readonly<Record<string, string>> {
  return {
    DO_NOT_TRACK: "1",
    BUN_ENABLE_CRASH_REPORTING: "0",
    BUN_INSTALL_CACHE_DIR: `${directory}/bun-packages`,
    BUN_RUNTIME_TRANSPILER_CACHE_PATH: `${directory}/bun`,
    DENO_NO_UPDATE_CHECK: "1",
    DENO_DIR: `${directory}/deno`,
  };
}
