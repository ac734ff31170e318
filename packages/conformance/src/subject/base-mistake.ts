/** Finds out whether a plugin resolves relative paths, and only those, from `base`. */

import { basename, join, resolve } from "node:path";
import type { PluginAccess } from "./plugin-access.ts";

/**
 * Compares keys, because an open at a wrong path could create a store that no hook removes.
 *
 * @param directory Where the scratch store's files are. An address that leads elsewhere is no path.
 */
export async function baseMistake(
  plugin: PluginAccess,
  address: string,
  directory: string,
): Promise<string | undefined> {
  // A bare word may be a name in a fixed directory, which happens to be the working directory.
  const [, scheme, path, query] = /^([^:]+:)(?!\/\/)(\.{0,2}\/[^?]+)(.*)$/.exec(address) ?? [];
  if (path === undefined || !resolve(path).startsWith(directory)) return undefined;

  /** Undefined if the plugin refuses such a path, which it may. */
  const dependsOnBase = async (target: string): Promise<boolean | undefined> => {
    const text = `${scheme}${target}${query}`;
    try {
      const here = await plugin.locate(text, directory);
      const elsewhere = await plugin.locate(text, join(directory, "elsewhere"));
      return here.key !== elsewhere.key;
    } catch {
      return undefined;
    }
  };
  if ((await dependsOnBase(`./${basename(path)}`)) === false)
    return "`parse` gives a relative path the same `key` for every `base`";
  if ((await dependsOnBase(resolve(path))) === true)
    return "`parse` gives an absolute path another `key` for each `base`";
  return undefined;
}
