/** Finds out how this kit was installed, so that a new package can install it the same way. */

import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { kitVersion } from "../../report/kit-version.ts";
import { shellQuote } from "../../report/shell-quote.ts";

/** The one package that installing the repository by its git URL produces. */
export const bundleName: string = "engenho-backends";

const required = ["@engenho/sdk", "@engenho/conformance"];

/** How a new package gets the kit. */
export interface KitSource {
  /** Entries for `devDependencies`, with paths relative to the new package. */
  readonly dependencies: Readonly<Record<string, string>>;
  /** A command to run before `npm install`, if one is needed. */
  readonly preparation?: string;
}

/** The root of this package. The relative path is the same from `src` and from `dist`. */
const thisKit = resolve(dirname(fileURLToPath(import.meta.url)), "../../..");

/** @param directory Where the new package goes. */
export function kitSource(directory: string, kit: string = thisKit): KitSource {
  const modulesAt = kit.indexOf(`${sep}node_modules${sep}`);
  if (modulesAt === -1) return fromCheckout(directory, resolve(kit, "../.."));

  const project = kit.slice(0, modulesAt);
  const installed = installedFrom(project);
  const rebase = (specifier: string): string =>
    specifier.startsWith("file:")
      ? `file:${relative(directory, resolve(project, specifier.slice("file:".length)))}`
      : specifier;

  const bundleAt = kit.lastIndexOf(join(sep, "dist", "node_modules", "@engenho"));
  if (bundleAt !== -1) {
    // A global installation records no origin, so link to it.
    const specifier = installed.get(bundleName) ?? `file:${kit.slice(0, bundleAt)}`;
    return { dependencies: { [bundleName]: rebase(specifier) } };
  }
  // Take every tarball, because they depend on each other and no registry may have them.
  const tarballs = [...installed]
    .filter(([name, specifier]) => name.startsWith("@engenho/") && specifier.startsWith("file:"))
    .map(([name, specifier]) => [name, rebase(specifier)]);
  const released = required.map((name) => [name, `^${kitVersion()}`]);
  return { dependencies: Object.fromEntries([...released, ...tarballs]) };
}

function fromCheckout(directory: string, root: string): KitSource {
  const tarballOf = (name: string): string =>
    join(root, "packs", `${name.slice(1).replace("/", "-")}-${kitVersion()}.tgz`);
  const dependencies = Object.fromEntries(
    required.map((name) => [name, `file:${relative(directory, tarballOf(name))}`]),
  );
  if (required.every((name) => existsSync(tarballOf(name)))) return { dependencies };
  return { dependencies, preparation: `npm run pack --prefix ${shellQuote(root)}` };
}

/** Maps package names to where they came from, by the project's manifest and npm's own record. */
function installedFrom(project: string): ReadonlyMap<string, string> {
  type Dependencies = Record<string, string>;
  const manifest = readJson<{ dependencies: Dependencies; devDependencies: Dependencies }>(
    join(project, "package.json"),
  );
  const origins = new Map(
    Object.entries({ ...manifest.dependencies, ...manifest.devDependencies }),
  );
  const { packages = {} } = readJson<{ packages: Record<string, { resolved?: string }> }>(
    join(project, "node_modules", ".package-lock.json"),
  );
  for (const [path, { resolved = "" }] of Object.entries(packages)) {
    const name = path.slice("node_modules/".length);
    if (!origins.has(name) && /^(?:file:|git\+)/.test(resolved)) origins.set(name, resolved);
  }
  return origins;
}

function readJson<T>(file: string): Partial<T> {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as Partial<T>;
  } catch {
    return {};
  }
}
