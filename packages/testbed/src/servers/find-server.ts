/**
 * Finds, builds or installs a server program, using the first source that has a recent enough
 * version.
 */

import { accessSync, constants, existsSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { cachedCondaProgram, installConda } from "./conda-package.ts";
import { debianVersion, unpackDebian } from "./debian-package.ts";
import { cachedGoProgram, goBuild } from "./go-build.ts";
import { cachedNpmProgram, installNpm } from "./npm-package.ts";
import type { ServerKind } from "./server-kind.ts";
import { isOlder, versionOf } from "./version.ts";

/** A program that exists and is recent enough. */
export interface FoundServer {
  readonly name: string;
  /** The path of the executable. */
  readonly path: string;
  /** The version that the program prints. */
  readonly version: string;
  /** Where it came from, for messages: `the cache`, `a Go build`. */
  readonly source: string;
}

/** No source has a recent enough version. The message gives the reason for each source. */
export class ServerMissingError extends Error {
  /** Identifies the error. */
  override readonly name = "ServerMissingError";
}

/** A place that a program can come from. */
interface Source {
  /** Its name in messages. */
  readonly title: string;
  /** True if it builds or downloads the program. `make: false` skips such sources. */
  readonly isSlow: boolean;
  /** Returns the path of the program, or throws an Error that says why there is none. */
  find(): Promise<string>;
}

/**
 * Returns a program that is at least as recent as the kind's minimum version. If the kind's
 * environment variable is set, only the path or source that it names is tried.
 *
 * @param options.make Whether the program may be built or downloaded, which can take minutes.
 *   Default true.
 * @throws ServerMissingError
 */
export async function findServer(
  kind: ServerKind,
  options: { readonly make?: boolean; readonly environment?: NodeJS.ProcessEnv } = {},
): Promise<FoundServer> {
  const { make = true, environment = process.env } = options;
  const minimum = environment[`${kind.variable}_MINIMUM`] ?? kind.minimumVersion;
  const reasons: string[] = [];
  for (const source of selectedSources(kind, minimum, environment)) {
    try {
      if (source.isSlow && !make) throw new Error("not tried");
      const path = await source.find();
      const version = await versionOf(kind, path);
      if (version === undefined) throw new Error(`${path} does not run as ${kind.name}`);
      if (isOlder(version, minimum)) throw new Error(`${path} is ${version}, too old`);
      return { name: kind.name, path, version, source: source.title };
    } catch (error) {
      reasons.push(`${source.title}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  const wanted = (kind.conda ?? kind.npm)?.version ?? `${minimum} or later`;
  throw new ServerMissingError(
    `no ${kind.name} of version ${wanted} (${reasons.join("; ")}); ` +
      `install ${installerOf(kind)}, or set ${kind.variable} to the path of the program`,
  );
}

function installerOf(kind: ServerKind): string {
  if (kind.go !== undefined) return "Go";
  if (kind.npm !== undefined) return "npm";
  return kind.conda === undefined ? kind.name : "micromamba";
}

function selectedSources(
  kind: ServerKind,
  minimum: string,
  environment: NodeJS.ProcessEnv,
): Iterable<Source> {
  const sources = sourcesOf(kind, minimum, environment);
  const selected = environment[kind.variable] ?? "";
  if (selected === "") return sources.values();
  const explicitPath = { title: kind.variable, isSlow: false, find: async () => selected };
  return [sources.get(selected) ?? explicitPath];
}

/**
 * The kind's sources in the order in which they are tried, by the names that its environment
 * variable accepts.
 */
function sourcesOf(
  kind: ServerKind,
  minimum: string,
  environment: NodeJS.ProcessEnv,
): ReadonlyMap<string, Source> {
  const { go, conda, npm } = kind;
  const sources = new Map<string, Source>();
  if (go !== undefined) {
    sources.set("cache", cacheSource(cachedGoProgram(kind.name, go, environment)));
    sources.set("go", {
      title: "a Go build",
      isSlow: true,
      find: () => goBuild(kind.name, go, environment),
    });
  }
  if (npm !== undefined) {
    sources.set("cache", cacheSource(cachedNpmProgram(kind.name, npm, environment)));
    sources.set("npm", {
      title: "npm",
      isSlow: true,
      find: () => installNpm(kind.name, npm, environment),
    });
  } else if (conda === undefined) {
    sources.set("path", {
      title: "PATH",
      isSlow: false,
      find: async () => findOnPath(kind.name, environment),
    });
  } else {
    sources.set("cache", cacheSource(cachedCondaProgram(conda, environment)));
    sources.set("conda", {
      title: "conda-forge",
      isSlow: true,
      find: () => installConda(conda, environment),
    });
  }
  if (kind.debian !== undefined) {
    sources.set("debian", {
      title: "Debian's package",
      isSlow: true,
      async find() {
        const version = await debianVersion(kind);
        if (version === undefined) throw new Error("none");
        if (isOlder(version, minimum)) throw new Error(`${version} is too old`);
        return unpackDebian(kind, version, environment);
      },
    });
  }
  return sources;
}

function cacheSource(program: string): Source {
  return {
    title: "the cache",
    isSlow: false,
    async find() {
      if (!existsSync(program)) throw new Error("empty");
      return program;
    },
  };
}

function findOnPath(name: string, environment: NodeJS.ProcessEnv): string {
  const directories = (environment["PATH"] ?? "").split(delimiter).filter((path) => path !== "");
  const program = directories.map((path) => join(path, name)).find(isExecutable);
  if (program === undefined) throw new Error("none");
  return program;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
