/** The patterns of names and paths in a Pod. */

/** Namespaces, and the names of containers and volumes. */
export const dnsLabel: RegExp = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** The name of a claim. */
export const dnsSubdomain: RegExp = /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/;

/** An absolute path without a colon, which separates the parts of a `--volume` option. */
export const volumePath: RegExp = /^\/[^:]*$/;

/** An image name cannot start with a hyphen, so it is never parsed as an option. */
export const imageName: RegExp = /^[A-Za-z0-9]\S*$/;

export const variableName: RegExp = /^[-._A-Za-z0-9]+$/;

/** Whether the path stays inside the directory that it is relative to. */
export function isInnerPath(path: string): boolean {
  return !path.startsWith("/") && !path.split("/").includes("..");
}
