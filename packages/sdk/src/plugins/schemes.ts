/** Scheme names, and the schemes that belong to this project. */

/** Two characters at least, so that a Windows drive letter is not a scheme. */
const schemeName = /^[a-z][a-z0-9+.-]+$/;

/** The scheme of addresses that are plain paths. */
export const pathScheme = "dir";

/** An installed package with this prefix provides the scheme that the rest of its name spells. */
export const packagePrefix = "engenho-backend-";

/** The package of each built-in scheme. No installed package can take these over. */
export const builtInPackages: ReadonlyMap<string, string> = new Map([
  [pathScheme, "@engenho/backend-fs"],
  ["memory", "@engenho/sdk"],
  ["etcd", "@engenho/backend-raft"],
  ["etcds", "@engenho/backend-raft"],
  ["kube", "@engenho/backend-kube"],
  ["nomad", "@engenho/backend-nomad"],
  ["systemd", "@engenho/backend-systemd"],
]);

/**
 * Built-in schemes that third parties may have used before this project did. They apply only if no
 * other plugin has the scheme.
 */
export const fallbackPackages: ReadonlyMap<string, string> = new Map([
  ["postgres", "@engenho/backend-postgres"],
  ["postgresql", "@engenho/backend-postgres"],
]);

/** Whether a plugin can have this name. */
export function isSchemeName(name: string): boolean {
  return schemeName.test(name);
}

/** The scheme without its colon, or undefined for a plain path. */
export function schemeOf(address: string): string | undefined {
  const name = address.slice(0, Math.max(address.indexOf(":"), 0));
  return isSchemeName(name) ? name : undefined;
}

/** Whether an address starts with a scheme, such as `redis:`, rather than being a plain path. */
export function hasScheme(address: string): boolean {
  return schemeOf(address) !== undefined;
}
