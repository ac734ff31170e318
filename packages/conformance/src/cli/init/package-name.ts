/** Validates a new package's name, and derives its scheme and identifiers. */

import { isBuiltin } from "node:module";
import { builtInPackages, UsageError } from "@engenho/sdk/internal";

/** The commands find a plugin by itself if its package is named with this prefix and the scheme. */
export const pluginPrefix: string = "engenho-backend-";

const builtInSchemes = new Set([...builtInPackages.keys(), "http", "https"]);

/** Turns `redis`, `engenho-backend-redis` or `@acme/redis` into the scheme `redis`. */
export function schemeFor(name: string): string {
  const bare = unscopedName(name);
  const stem = bare.startsWith(pluginPrefix) ? bare.slice(pluginPrefix.length) : bare;
  const scheme = stem.replaceAll("_", "-");
  const isUsable = /^[a-z][a-z0-9.-]+$/.test(scheme) && !builtInSchemes.has(scheme);
  return isUsable ? scheme : `my-${scheme}`;
}

/** Returns the name. Throws a UsageError if npm would refuse it. */
export function checkPackageName(name: string): string {
  const wrong = faultOf(name);
  if (wrong === undefined) return name;
  throw new UsageError(`${JSON.stringify(name)} cannot be the name of a package: ${wrong}`);
}

function faultOf(name: string): string | undefined {
  if (name.length > 214) return "it has more than 214 characters";
  const parts = name.startsWith("@") ? name.slice(1).split("/") : [name];
  if (name.startsWith("@") && parts.length !== 2) return "a scoped name is @scope/name";
  if (!parts.every((part) => /^[a-z0-9][a-z0-9._-]*$/.test(part)))
    return "use lowercase letters, digits, dots, dashes and underscores, starting with a letter or digit";
  if (name === "node_modules" || name === "favicon.ico") return "npm reserves it";
  return isBuiltin(name) ? "it is the name of a Node module" : undefined;
}

/** Turns `@acme/redis-streams` into `redis-streams`. */
function unscopedName(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}

/** Turns `@acme/redis-streams` into `RedisStreams`, for use in identifiers. */
export function pascalCase(name: string): string {
  const words = unscopedName(name).split(/[._-]+/);
  return words.map((word) => word.slice(0, 1).toUpperCase() + word.slice(1)).join("");
}
