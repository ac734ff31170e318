/** Finds out whether a plugin resolves relative paths from `base`. */

import { basename, join, resolve } from "node:path";
import type { PluginAccess, Scratch } from "./plugin-access.ts";

/**
 * Compares keys, because an open at a wrong path could create a store that no hook removes.
 *
 * @param directory Where the scratch store's files are. An address that leads elsewhere is no path.
 */
export async function ignoresBase(
  plugin: PluginAccess,
  { address, location }: Scratch,
  directory: string,
): Promise<boolean> {
  const [, scheme, path, query] = /^([^:]+:)(?!\/\/)([^?]+)(.*)$/.exec(address) ?? [];
  if (path === undefined || !resolve(path).startsWith(directory)) return false;
  // A plugin may refuse relative or absolute paths.
  const keyOf = async (target: string, base: string): Promise<string | undefined> =>
    (await plugin.locate(`${scheme}${target}${query}`, base).catch(() => undefined))?.key;

  // A bare word may be a name in a fixed directory, which happens to be the working directory.
  if (!/^[./]/.test(path) && (await keyOf(resolve(path), directory)) !== location.key) return false;
  const relativePath = `./${basename(path)}`;
  const key = await keyOf(relativePath, directory);
  return key !== undefined && key === (await keyOf(relativePath, join(directory, "elsewhere")));
}
