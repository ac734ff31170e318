/** A project of the first release's users, with the packages as they are packed now. */

import { cpSync, globSync, realpathSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { PackedPackage } from "../../tools/workspace/pack-packages.ts";

const repository = join(import.meta.dirname, "../..");

/** What the first release's users wrote and were given. It is never changed. */
export const firstRelease: string = join(repository, "tests/released/first");

/** Fills a directory: their programs beside `node_modules`, where others' packages are those of the workspace. */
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
  for (const folder of ["examples", "exports"])
    cpSync(join(firstRelease, folder), join(directory, folder), { recursive: true });
}

/** All that packages and examples depend on, by name. */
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
