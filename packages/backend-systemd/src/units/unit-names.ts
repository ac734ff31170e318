/** The kinds of the store, and how their references map to unit names. */

import { extname } from "node:path";
import type { KindDomain, ResourceRef } from "@engenho/sdk";
import { unitGroup, type UnitKindName, unitKindNames } from "@engenho/sdk/internal";

/** The pattern of namespaces. A namespace, a colon and a name fit in a file name. */
export const namespacePattern: RegExp = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/;

/** `@` makes a template or an instance, and a backslash is part of what `systemd-escape` prints. */
const names = "[A-Za-z0-9_][A-Za-z0-9_.@\\\\-]{0,99}";

/** In the name of a mount or a slice, a dash separates the parts of a path. */
const pathNames = "(?!.*--)[A-Za-z0-9_]([A-Za-z0-9_.\\\\-]{0,98}[A-Za-z0-9_])?";

const suffixes = "service|timer|socket|path|target|mount|automount|slice";

/** `web.service.limits` is the file `limits.conf` in `web.service.d`. */
const dropInName = `(${names}\\.(?:${suffixes}))\\.(\\w[\\w.-]{0,39})`;

const domains: Readonly<Record<UnitKindName, Omit<KindDomain, "kind">>> = {
  Service: { names },
  Timer: { names },
  Socket: { names },
  Path: { names },
  Target: { names },
  Mount: { names: pathNames, scope: "cluster" },
  Automount: { names: pathNames, scope: "cluster" },
  Slice: { names: pathNames },
  DropIn: { names: dropInName },
};

export const unitKinds: readonly KindDomain[] = unitKindNames.map((kind) => ({
  kind: `${kind}.${unitGroup}`,
  ...domains[kind],
}));

/**
 * The name of a resource on the machine: a unit name, or for a drop-in a path such as
 * `web.service.d/limits.conf`.
 *
 * @param prefix The store's prefix. A mount has none, because its name is its path.
 */
export function nameOf({ kind, namespace, name }: ResourceRef, prefix: string): string {
  const scope = namespace === undefined ? "" : `${namespace}:`;
  const suffix = kind.slice(0, kind.indexOf(".")).toLowerCase();
  if (suffix === "dropin") {
    const [, unit, file] = new RegExp(`^${dropInName}$`).exec(name) ?? [];
    return `${scope}${unit}.d/${prefix}${file}.conf`;
  }
  const unit = `${scope}${name}.${suffix}`;
  return isMountPoint(unit) ? unit : `${prefix}${unit}`;
}

/** Whether `nameOf` could have returned this name for a store with this prefix. */
export function hasPrefix(name: string, prefix: string): boolean {
  return isMountPoint(name) || name.slice(name.indexOf("/") + 1).startsWith(prefix);
}

export function isDropIn(name: string): boolean {
  return name.includes("/");
}

/** The unit that a drop-in belongs to. A unit name is returned as it is. */
export function unitOf(name: string): string {
  return name.replace(/\.d\/.*/, "");
}

/** `Service` for `web.service`. It is the name of a section, and of a D-Bus interface. */
export function typeOf(name: string): string {
  const suffix = extname(unitOf(name)).slice(1);
  return suffix.charAt(0).toUpperCase() + suffix.slice(1);
}

export function isMountPoint(name: string): boolean {
  return /\.(auto)?mount$/.test(name);
}

/** Whether the unit's purpose is to start another one. */
export function isTrigger(name: string): boolean {
  return /\.(timer|socket|path|automount)$/.test(name);
}

/**
 * `one` for `web@one.service`, an empty string for the template `web@.service`, and otherwise
 * undefined.
 */
export function instanceOf(unit: string): string | undefined {
  const at = unit.indexOf("@");
  return at === -1 ? undefined : unit.slice(at + 1, -extname(unit).length);
}

export function isTemplate(name: string): boolean {
  return !isDropIn(name) && instanceOf(name) === "";
}

/** Replaces the instance of a template or an instance. Other names are returned as they are. */
export function withInstance(unit: string, instance: string): string {
  const at = unit.indexOf("@");
  return at === -1 ? unit : `${unit.slice(0, at + 1)}${instance}${extname(unit)}`;
}

export function templateOf(unit: string): string {
  return withInstance(unit, "");
}

/** Whether the unit or its template is one of these. */
export function isAmong(unit: string, units: ReadonlyMap<string, unknown>): boolean {
  return units.has(unit) || units.has(templateOf(unit));
}

/** `web.service` for a drop-in of `web.service.wait.socket`, whose resource name would fit both. */
export function otherUnitOf(dropIn: string): string | undefined {
  return new RegExp(`^(.+?\\.(?:${suffixes}))\\.\\w`).exec(unitOf(dropIn))?.[1];
}

/** What `systemd-escape --path` prints: `srv-my\x2ddata` for `/srv/my-data`. */
export function escapePath(path: string): string {
  const parts = path.split("/").filter((part) => part !== "" && part !== ".");
  const escape = (text: string): string =>
    Buffer.from(text).toString("hex").replaceAll(/../g, "\\x$&");
  const escaped = parts.join("/").replaceAll(/^\.|[^\w:./]/gu, escape);
  return escaped.replaceAll("/", "-") || "-";
}
