/** Extracts a server from its Debian package. Installing the package would start a service. */

import { existsSync } from "node:fs";
import { mkdtempDisposable, readdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { cacheDirectory, withDirectoryLock } from "./cache-directory.ts";
import { mustRun, runProgram } from "./run-program.ts";
import type { ServerKind } from "./server-kind.ts";

/**
 * The version that apt would install, such as `3.4.23-4+b4`. Undefined if there is no apt or no
 * such package.
 */
export async function debianVersion({ debian }: ServerKind): Promise<string | undefined> {
  if (debian === undefined) return undefined;
  const { output } = await runProgram("apt-cache", ["policy", debian.package]);
  const version = /^ {2}Candidate: (\S+)$/m.exec(output)?.[1];
  return version === "(none)" ? undefined : version;
}

/**
 * Returns the path of this version's executable. Throws an Error if the package cannot be
 * downloaded.
 */
export async function unpackDebian(
  kind: ServerKind,
  version: string,
  environment: NodeJS.ProcessEnv,
): Promise<string> {
  const { name: kindName, debian } = kind;
  if (debian === undefined) throw new Error("none");
  const place = join(cacheDirectory(environment), `${kindName}-debian`);
  const unpacked = join(place, version.replaceAll(/[^\w.+-]/g, "_"));
  await withDirectoryLock(place, async () => {
    if (existsSync(unpacked)) return;
    await using fresh = await mkdtempDisposable(join(place, "unfinished-"));
    const name = `${debian.package}=${version}`;
    await mustRun("apt-get", ["download", name], { cwd: fresh.path, timeoutMs: 300_000 });
    const [archive = ""] = await readdir(fresh.path);
    const tree = join(fresh.path, "tree");
    await mustRun("dpkg-deb", ["--extract", join(fresh.path, archive), tree]);
    await rename(tree, unpacked);
  });
  return join(unpacked, debian.program);
}
