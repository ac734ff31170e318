/** Reads an unpacked package: its files, its exports, and the modules that those import. */

import { globSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { importsOf } from "../../tools/check/direction/imports-of.ts";

export interface PublishedFiles {
  readonly manifest: PublishedManifest;
  /** Paths of all files, relative to the package. */
  readonly files: readonly string[];
  /** The paths that exports and bin name. */
  readonly entryPoints: readonly string[];
  /** The built modules that an entry point imports, directly or indirectly. */
  readonly reachable: ReadonlySet<string>;
  /** `map → source` for each source that a source map names and the package lacks. */
  readonly missingSources: readonly string[];
}

/** The fields of package.json that this module reads. */
interface PublishedManifest {
  readonly license?: string;
  readonly engines?: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  readonly bin?: Readonly<Record<string, string>>;
}

export function publishedFiles(directory: string): PublishedFiles {
  const read = (path: string): string => readFileSync(posix.join(directory, path), "utf8");
  const manifest: PublishedManifest = JSON.parse(read("package.json"));
  const files = globSync("**/*", { cwd: directory, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => posix.relative(directory, posix.join(entry.parentPath, entry.name)))
    .toSorted();
  const entryPoints = [...Object.values(manifest.exports), ...Object.values(manifest.bin ?? {})]
    .flatMap((target) => (typeof target === "string" ? [target] : Object.values(target)))
    .map((target) => posix.normalize(target));
  return {
    manifest,
    files,
    entryPoints,
    reachable: reachableModules(entryPoints, files, read),
    missingSources: files
      .filter((path) => path.endsWith(".map"))
      .flatMap((path) => sourcesOf(path, read).map((source) => ({ path, source })))
      .filter(({ source }) => !files.includes(source))
      .map(({ path, source }) => `${path} → ${source}`),
  };
}

/** Declaration files count too, because only they import a module that has nothing but types. */
function reachableModules(
  entryPoints: readonly string[],
  files: readonly string[],
  read: (path: string) => string,
): ReadonlySet<string> {
  const reachable = new Set<string>();
  const pending = entryPoints.map(modulePath);
  for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
    if (reachable.has(path) || !files.includes(path)) continue;
    reachable.add(path);
    for (const file of [path, path.replace(/\.js$/, ".d.ts")]) {
      if (!files.includes(file) || file.endsWith(".json")) continue;
      const text = read(file);
      const imported = importsOf(file, text).map(({ specifier }) => specifier);
      const relative = [...imported, ...scriptsOf(text)].filter((each) => each.startsWith("."));
      const directory = posix.dirname(file);
      pending.push(...relative.map((each) => modulePath(posix.join(directory, each))));
    }
  }
  return reachable;
}

/** The worker and child-process scripts that a module locates relative to its own URL. */
function scriptsOf(text: string): readonly string[] {
  if (!text.includes("import.meta")) return [];
  // The extension may be computed, or replaced when the script is started.
  const paths = text.matchAll(/["`](\.\.?\/[\w./-]+?)(?:\.[jt]s"|\$\{)/g);
  return [...paths].map(([, path]) => `${path}.js`);
}

/** Maps a declaration or source path to its built module: `x.d.ts`, `x.ts` → `x.js`. */
function modulePath(path: string): string {
  return path.replace(/(\.d)?\.ts$/, ".js");
}

function sourcesOf(mapPath: string, read: (path: string) => string): readonly string[] {
  const { sources }: { sources: readonly string[] } = JSON.parse(read(mapPath));
  return sources.map((source) => posix.join(posix.dirname(mapPath), source));
}
