/** Builds a project with the released programs and the current tarballs. */

import { cpSync, globSync, realpathSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { allRecordings } from "../../tools/release/recordings.ts";
import type { PackedPackage } from "../../tools/workspace/pack-packages.ts";

const repository = join(import.meta.dirname, "../..");

/** The recorded interface, programs and data of a release. They never change. */
export function releaseDirectory(name: string): string {
  return join(repository, "tests/released", name);
}

export const releaseNames: readonly string[] = allRecordings(repository).map(({ name }) => name);

export const firstRelease: string = releaseDirectory("001-c9df5b3a");

/**
 * Copies the released programs and the packages into a directory. Third-party packages are links
 * into the workspace.
 */
export async function makeReleasedProject(
  directory: string,
  packages: readonly PackedPackage[],
): Promise<void> {
  const modules = join(directory, "node_modules");
  for (const { name, contents } of packages)
    cpSync(contents, join(modules, name), { recursive: true });
  for (const [name, path] of othersPackages()) {
    const link = join(modules, name);
    await mkdir(dirname(link), { recursive: true });
    await symlink(path, link);
  }
  cpSync(join(firstRelease, "examples"), join(directory, "examples"), { recursive: true });
  for (const folder of globSync("*/{exports,programs}", { cwd: releaseDirectory(".") }))
    cpSync(releaseDirectory(folder), join(directory, folder), { recursive: true });
}

/** The third-party dependencies of all packages and examples, by name. */
function othersPackages(): ReadonlyMap<string, string> {
  const links = globSync("{packages,examples}/*/node_modules/{[!@.]*,@*/*}", { cwd: repository });
  const named = links.map(
    (link) =>
      [
        link.slice(link.indexOf("node_modules/") + "node_modules/".length),
        realpathSync(join(repository, link)),
      ] as const,
  );
  return new Map(named.filter(([name]) => !name.startsWith("@engenho/")));
}
