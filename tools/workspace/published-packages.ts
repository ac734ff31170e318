/** Lists the packages that are published: those below packages/ that are not private. */

import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

type Exports = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

/** The fields of package.json that the tools read. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports: Exports;
  readonly publishConfig?: { readonly access?: string; readonly exports?: Exports };
  readonly repository?: unknown;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** One package of this repository. */
export interface PublishedPackage {
  /** The path of its directory. */
  readonly directory: string;
  readonly manifest: Manifest;
}

/** Sorted by name. A new package needs no registration. */
export function publishedPackages(repository: string): readonly PublishedPackage[] {
  return globSync("packages/*/package.json", { cwd: repository })
    .map((path) => join(repository, dirname(path)))
    .map((directory) => ({ directory, manifest: readManifest(directory) }))
    .filter(({ manifest }) => manifest.private !== true)
    .toSorted((a, b) => a.manifest.name.localeCompare(b.manifest.name, "en"));
}

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
}
