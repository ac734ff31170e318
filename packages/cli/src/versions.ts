/** Finds the installed versions of this command and of the packages that it uses. */

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

const ownDirectory = fileURLToPath(new URL("..", import.meta.url));
const sdk = "@engenho/sdk";

export function commandVersion(): string {
  return readManifest(ownDirectory).version;
}

/** One line for each installed version, with the packages that have it. */
export function packageVersions(): readonly string[] {
  const manifests = installedPackages().map(readManifest);
  return [...Map.groupBy(manifests, ({ version }) => version)].map(([version, packages]) => {
    const names = packages.map(({ name }) => name.replace("@engenho/", ""));
    return `engenho ${version}: ${names.toSorted().join(", ")}`;
  });
}

/**
 * One line for each copy of the SDK other than the command's, which a package, a plugin or the
 * project in the working directory would load.
 *
 * @param plugins The package names or paths of the plugins.
 */
export function otherSdkCopies(plugins: readonly string[]): readonly string[] {
  const project = process.cwd();
  const locate = (plugin: string): string =>
    findPackage(plugin, project) ?? findPackage(plugin, ownDirectory) ?? resolve(plugin);
  const importers = [...installedPackages(), ...plugins.map(locate), project];
  const copies = new Set(importers.flatMap((from) => findPackage(sdk, from) ?? []));
  const own = findPackage(sdk, ownDirectory);
  return [...copies]
    .filter((copy) => copy !== own)
    .map((copy) => `another copy of ${sdk}, version ${readManifest(copy).version}, is in ${copy}`);
}

function installedPackages(): readonly string[] {
  const { dependencies, peerDependencies } = readManifest(ownDirectory);
  const others = Object.keys({ ...dependencies, ...peerDependencies })
    .filter((name) => name.startsWith("@engenho/"))
    .flatMap((name) => findPackage(name, ownDirectory) ?? []);
  return [ownDirectory, ...others];
}

/** The directory that an import would load. `require.resolve` would also search NODE_PATH. */
function findPackage(name: string, from: string): string | undefined {
  const directory = join(from, "node_modules", name);
  if (existsSync(join(directory, "package.json"))) return realpathSync(directory);
  return dirname(from) === from ? undefined : findPackage(name, dirname(from));
}

function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, "package.json"), "utf8")) as Manifest;
}
