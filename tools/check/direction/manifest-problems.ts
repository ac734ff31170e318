/** Checks a package's dependencies against the same layering as its imports. */

import { layers } from "./layers.ts";

/** The fields of package.json that this check reads. */
export interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

/** Returns one line for each workspace package that this package must not depend on. */
export function manifestProblems(path: string, manifest: Manifest): readonly string[] {
  const source = path.replace(/package\.json$/, "src/index.ts");
  const allowed = layers.find(({ files }) => files.test(source))?.packages ?? [];
  const depended = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });
  return depended
    .filter((name) => name.startsWith("@engenho/") && !allowed.includes(name))
    .map((name) => `${path}: may depend on ${name} for development only`);
}
