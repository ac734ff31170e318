/**
 * Decides how a new package gets the SDK and the suite. Unless they came from a registry, it gets
 * their tarballs, so that it installs in any checkout.
 */

import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { shellQuote } from "@engenho/sdk/internal";
import { kitVersion } from "../../run/kit-version.ts";
import { tarballOf } from "./tarball.ts";

const required = ["@engenho/sdk", "@engenho/conformance"];

/** The directory of the new package that holds the tarballs. */
const vendor = "vendor";

/** How a new package gets the kit. */
export interface KitSource {
  /** Entries for `devDependencies`. */
  readonly dependencies: Readonly<Record<string, string>>;
  /** The tarballs that those name, by their path in the new package. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** The packages that no registry has, with their specifiers. */
  readonly overrides: Readonly<Record<string, string>>;
  /** Commands to run before `npm install`. */
  readonly preparation: readonly string[];
}

type Dependencies = Readonly<Record<string, string>>;

interface Manifest {
  readonly dependencies?: Dependencies;
  readonly devDependencies?: Dependencies | undefined;
  readonly peerDependencies?: Dependencies;
}

/** The root of this package. The relative path is the same from `src` and from `dist`. */
const thisKit = resolve(dirname(fileURLToPath(import.meta.url)), "../../..");

/** @param directory Where the new package goes. */
export function kitSource(directory: string, kit: string = thisKit): KitSource {
  if (!kit.includes(`${sep}node_modules${sep}`))
    return fromCheckout(directory, resolve(kit, "../.."));
  if (isFromRegistry(kit)) {
    const dependencies = Object.fromEntries(required.map((name) => [name, `^${kitVersion()}`]));
    return { dependencies, files: new Map(), overrides: {}, preparation: [] };
  }
  const require = createRequire(join(kit, "package.json"));
  const files = required.map((name) => {
    const installed = dirname(require.resolve(`${name}/package.json`));
    return [vendored(name), tarballOf(installed, publishedManifest(installed))] as const;
  });
  const dependencies = vendoredDependencies();
  return { dependencies, files: new Map(files), overrides: dependencies, preparation: [] };
}

function fromCheckout(directory: string, root: string): KitSource {
  const packed = (name: string): string => join(root, "packs", tarballName(name));
  const dependencies = vendoredDependencies();
  if (required.every((name) => existsSync(packed(name)))) {
    const files = required.map((name) => [vendored(name), readFileSync(packed(name))] as const);
    return { dependencies, files: new Map(files), overrides: dependencies, preparation: [] };
  }
  const target = shellQuote(join(directory, vendor));
  const preparation = [
    `npm run pack --prefix ${shellQuote(root)}`,
    `mkdir ${target}`,
    ...required.map((name) => `cp ${shellQuote(packed(name))} ${target}`),
  ];
  return { dependencies, files: new Map(), overrides: dependencies, preparation };
}

function isFromRegistry(kit: string): boolean {
  const project = kit.slice(0, kit.indexOf(`${sep}node_modules${sep}`));
  const { dependencies, devDependencies } = readManifest(project);
  const specifier = { ...dependencies, ...devDependencies }["@engenho/conformance"] ?? "";
  return /^[\^~]?\d/.test(specifier);
}

/**
 * An install by git URL keeps the workspace's specifiers in its packages. The ranges are in the
 * package.json of the repository, four levels up.
 */
function publishedManifest(installed: string): Manifest {
  const manifest = readManifest(installed);
  const rangeOf = (name: string, specifier: string): string => {
    if (specifier === "workspace:*") return kitVersion();
    if (specifier.startsWith("workspace:")) return specifier.slice("workspace:".length);
    if (!specifier.startsWith("catalog:")) return specifier;
    return readManifest(resolve(installed, "../../../..")).dependencies?.[name] ?? "*";
  };
  const withRanges = (dependencies: Dependencies = {}): Dependencies =>
    Object.fromEntries(
      Object.entries(dependencies).map(([name, specifier]) => [name, rangeOf(name, specifier)]),
    );
  return {
    ...manifest,
    dependencies: withRanges(manifest.dependencies),
    peerDependencies: withRanges(manifest.peerDependencies),
    devDependencies: undefined,
  };
}

function vendoredDependencies(): Dependencies {
  return Object.fromEntries(required.map((name) => [name, `file:${vendored(name)}`]));
}

/** With a slash on every platform, because it goes into package.json. */
function vendored(name: string): string {
  return `${vendor}/${tarballName(name)}`;
}

function tarballName(name: string): string {
  return `${name.slice(1).replace("/", "-")}-${kitVersion()}.tgz`;
}

function readManifest(directory: string): Manifest {
  const file = join(directory, "package.json");
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Manifest) : {};
}
