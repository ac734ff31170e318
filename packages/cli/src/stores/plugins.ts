/** The plugins that this command can use. */

import { plugin as memoryPlugin } from "@engenho/sdk";
import { PluginRegistry } from "@engenho/sdk/internal";
import type { Option } from "../command.ts";

/** Where plugins come from, besides the built-in and the installed ones. */
export interface PluginSources {
  /** Modules for schemes, each `scheme=module`, as for `--backend`. Default: none. */
  readonly backends?: readonly string[] | undefined;
  /**
   * Supplies `ENGENHO_BACKENDS` and the variables that backends read, such as `NOMAD_TOKEN`.
   * Default: `process.env`.
   */
  readonly environment?: NodeJS.ProcessEnv;
}

export const backendOption: Option = {
  type: "string",
  multiple: true,
  value: "SCHEME=MODULE",
  help: "use this file or package for addresses with this scheme; repeatable; also ENGENHO_BACKENDS",
};

/** @throws BackendError `invalid_reference` for an entry that is not `scheme=module`. */
export function pluginsOf({ backends, environment }: PluginSources): PluginRegistry {
  const imported = {
    "@engenho/backend-fs": async () => (await import("@engenho/backend-fs")).plugin,
    "@engenho/sdk": memoryPlugin,
  };
  return new PluginRegistry({ from: import.meta.url, backends, environment, imported });
}

/** The example addresses of every plugin that loads. */
export async function addressHelp(
  sources: PluginSources,
): Promise<readonly (readonly [address: string, meaning: string])[]> {
  const schemes = await pluginsOf(sources).schemes();
  // A plugin with several schemes lists all of its addresses itself.
  const byPlugin = Map.groupBy(schemes, ({ plugin, scheme }) => plugin ?? scheme);
  return [...byPlugin.values()].flatMap(([first]) => {
    if (first === undefined) return [];
    const { scheme, origin, plugin } = first;
    const meaning = plugin ? `from ${origin.module}` : "not available; see engenho doctor";
    return plugin?.help ?? [[`${scheme}:`, meaning] as const];
  });
}
