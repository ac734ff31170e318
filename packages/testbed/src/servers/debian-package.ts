/** Extracts a server from its Debian package. Installing the package would start a service. */

import { existsSync } from "node:fs";
import { mkdtemp, readdir, rename, rm } from "node:fs/promises";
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
    const fresh = await mkdtemp(join(place, "unfinished-"));
    try {
      const name = `${debian.package}=${version}`;
      await mustRun("apt-get", ["download", name], { cwd: fresh, timeoutMs: 300_000 });
      const [archive = ""] = await readdir(fresh);
      const tree = join(fresh, "tree");
      await mustRun("dpkg-deb", ["--extract", join(fresh, archive), tree]);
      await rename(tree, unpacked);
    } finally {
      await rm(fresh, { recursive: true, force: true });
    }
  });
  return join(unpacked, debian.program);
}
