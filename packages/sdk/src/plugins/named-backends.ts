/** Reads `--backend scheme=module` and `ENGENHO_BACKENDS`. */

import { BackendError } from "../contract/index.ts";
import type { PluginOrigin } from "./load-plugin.ts";
import { isSchemeName } from "./schemes.ts";

/**
 * The modules that the user has named, by scheme. The command line overrides the variable.
 *
 * @throws BackendError `invalid_reference` for an entry that is not `scheme=module`.
 */
export function namedBackends(
  flags: readonly string[],
  variable: string | undefined,
): ReadonlyMap<string, PluginOrigin> {
  const fromVariable = (variable ?? "").split(/[\n,]/).filter((entry) => entry.trim() !== "");
  return new Map([
    ...fromVariable.map((entry) => parseEntry(entry, "ENGENHO_BACKENDS")),
    ...flags.map((entry) => parseEntry(entry, "--backend")),
  ]);
}

function parseEntry(
  entry: string,
  source: "--backend" | "ENGENHO_BACKENDS",
): readonly [scheme: string, origin: PluginOrigin] {
  const [name = "", ...rest] = entry.split("=");
  const scheme = name.trim().replace(/:$/, "");
  const module = rest.join("=").trim();
  if (!isSchemeName(scheme) || module === "") {
    throw new BackendError(
      "invalid_reference",
      `${source} must be SCHEME=MODULE, as in redis=./my-backend.ts; a scheme has two or more lower-case letters or digits`,
      { field: "backend" },
    );
  }
  return [scheme, { source, module }];
}
