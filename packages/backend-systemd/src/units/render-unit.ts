/** Renders a manifest as a unit file. Each mapping in `spec` is a section, and values are written in systemd's own syntax. */

import { extname } from "node:path";
import { DecimalNumber, type ManifestValue, type ResourceRef } from "@engenho/sdk";
import { asMapping, type Mapping, refuse } from "../manifest.ts";
import type { Settings } from "./settings.ts";
import type { Unit } from "../unit.ts";

/** The API group of units. It keeps their kind Service apart from Kubernetes' Service. */
export const unitGroup = "systemd.engenho.dev";

/** The unit types. Each is also the name of a section and, in lower case, a file extension. */
export const unitTypes = ["Service", "Timer", "Socket", "Path", "Target"] as const;

/** The pattern of names and namespaces. Joined by a colon, the two fit in a file name. */
export const unitNames = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}";

/** The pattern of a unit name in `[Install]`. It is strict because the name becomes part of a path. */
const linkedUnit =
  /^[\w:@\\-][\w:@.\\-]{0,230}\.(service|socket|device|(auto)?mount|swap|target|path|timer|slice|scope)$/;

/** The suffix of the directory in which each of these `[Install]` settings puts a link. See systemd.unit(5). */
const linkDirectories = { WantedBy: "wants", RequiredBy: "requires", UpheldBy: "upholds" };

/** The unit type of a reference: `Service` for the kind `Service.systemd.engenho.dev`. */
export function unitType({ kind }: ResourceRef): string {
  return kind.slice(0, -`.${unitGroup}`.length);
}

/** @param prefix The prefix of all unit names of the store. */
export function unitName(ref: ResourceRef, prefix: string): string {
  const name = ref.namespace === undefined ? ref.name : `${ref.namespace}:${ref.name}`;
  return `${prefix}${name}.${unitType(ref).toLowerCase()}`;
}

/** @throws BackendError `invalid_manifest`, with the invalid field. */
export function renderUnit(
  name: string,
  type: string,
  manifest: Mapping,
  settings: Settings,
): Unit {
  const spec = asMapping(manifest.get("spec"), "spec");
  const lines: string[] = [];
  for (const [section, content] of spec) {
    const known = settings.get(section);
    if (!["Unit", type, "Install"].includes(section) || known === undefined)
      refuse(`spec.${section}`, `is not a section of a ${type}: use Unit, ${type} or Install`);
    lines.push(`[${section}]`, ...renderSection(section, content, known));
  }
  const links = lines.flatMap((line) => linksOf(name, line));
  return { name, text: `${lines.join("\n")}\n`, links };
}

/** The links that `systemctl enable` would create for this line of the unit file. */
function linksOf(name: string, line: string): readonly string[] {
  const [, key, value = ""] = /^(Also|Alias|WantedBy|RequiredBy|UpheldBy)=(.*)/s.exec(line) ?? [];
  if (key === undefined) return [];
  const field = `spec.Install.${key}`;
  if (key === "Also") refuse(field, "is not supported: enable other units by applying them");
  const units = value.trim().split(/\s+/);
  if (!units.every((unit) => linkedUnit.test(unit)))
    refuse(field, "must be full unit names without specifiers, such as multi-user.target");
  if (key !== "Alias") {
    const suffix = linkDirectories[key as keyof typeof linkDirectories];
    return units.map((unit) => `${unit}.${suffix}/${name}`);
  }
  if (!units.every((alias) => alias !== name && extname(alias) === extname(name)))
    refuse(field, "must differ from the unit's name, and have the same type suffix");
  return units;
}

function renderSection(
  section: string,
  content: ManifestValue,
  known: ReadonlySet<string>,
): readonly string[] {
  const lines: string[] = [];
  for (const [key, value] of asMapping(content, `spec.${section}`)) {
    const field = `spec.${section}.${key}`;
    // systemd would only log an unknown setting, and run the unit without it.
    if (!known.has(key) && !/^X-[A-Za-z0-9-]+$/.test(key))
      refuse(field, "is not a setting that the installed systemd knows: check its spelling");
    const values = Array.isArray(value) ? (value as readonly ManifestValue[]) : [value];
    for (const each of values) lines.push(`${key}=${settingText(key, each, field)}`);
  }
  return lines;
}

function settingText(key: string, value: ManifestValue | undefined, field: string): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (value instanceof DecimalNumber) {
    // YAML reads 0644 as the number 420.
    if (/Mode$|^UMask$/.test(key)) refuse(field, "is an octal number: put it in quotes");
    return value.text;
  }
  if (typeof value !== "string")
    refuse(field, "must be a string, a number, a boolean, or a list of those");
  if (/[\0\r\n]/.test(value))
    refuse(field, "contains a line break or NUL: use a list for several lines");
  if (/(?<!\\)(\\\\)*\\$/.test(value))
    refuse(field, "ends in a backslash, which would join it with the next line");
  return value;
}
