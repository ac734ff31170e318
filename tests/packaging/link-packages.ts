/** Gives a directory the packed packages without an installation. */

import { cpSync, globSync, realpathSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { PackedPackage } from "../../tools/workspace/pack-packages.ts";
import { readManifest } from "../../tools/workspace/published-packages.ts";

const repository = join(import.meta.dirname, "../..");

/** Copies the packages into `node_modules`. Third-party packages are links into the workspace. */
export async function linkPackages(
  directory: string,
  packages: readonly PackedPackage[],
): Promise<void> {
  const modules = join(directory, "node_modules");
  for (const { name, contents } of packages) {
    cpSync(contents, join(modules, name), { recursive: true });
    for (const [command, path] of Object.entries(readManifest(contents).bin ?? {}))
      await link(join(modules, name, path), join(modules, ".bin", command));
  }
  for (const [name, path] of othersPackages()) await link(path, join(modules, name));
}

async function link(target: string, path: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await symlink(target, path);
}

/** The third-party dependencies of all packages and examples, by name. */
function othersPackages(): ReadonlyMap<string, string> {
  const links = globSync("{packages,examples}/*/node_modules/{[!@.]*,@*/*}", { cwd: repository });
  const named = links.map(
    (path) =>
      [
        path.slice(path.indexOf("node_modules/") + "node_modules/".length),
        realpathSync(join(repository, path)),
      ] as const,
  );
  return new Map(named.filter(([name]) => !name.startsWith("@engenho/")));
}
