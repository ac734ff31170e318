/** Makes a unit file of a manifest: sections are mappings, and texts are systemd's own syntax. */

import { extname } from "node:path";
import { DecimalNumber, type ManifestValue, type ResourceRef } from "@engenho/sdk";
import { asMapping, type Mapping, refuse } from "./manifest.ts";
import type { Settings } from "./settings.ts";
import type { Unit } from "./unit.ts";

/** The API group of units: Kubernetes has a Service of its own. */
export const unitGroup = "systemd.engenho.dev";

/** The kinds of units, whose names are those of their section and, in small letters, of their files' ends. */
export const unitTypes = ["Service", "Timer", "Socket", "Path", "Target"] as const;

/** What names and namespaces of units are. A colon stands between the two, and both fit into the name of a file. */
export const unitNames = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}";

/** A unit that `[Install]` names. It becomes part of a path. */
const linkedUnit =
  /^[\w:@\\-][\w:@.\\-]{0,230}\.(service|socket|device|(auto)?mount|swap|target|path|timer|slice|scope)$/;

/** The directories in which these settings of `[Install]` ask for a link (systemd.unit(5)). */
const linkPlaces = { WantedBy: "wants", RequiredBy: "requires", UpheldBy: "upholds" };

/** The type of a unit of this kind: `Service`. */
export function unitType({ kind }: ResourceRef): string {
  return kind.slice(0, -unitGroup.length - 1);
}

/** @param prefix Stands before the names of all units of a store. */
export function unitName(ref: ResourceRef, prefix: string): string {
  const place = ref.namespace === undefined ? ref.name : `${ref.namespace}:${ref.name}`;
  return `${prefix}${place}.${unitType(ref).toLowerCase()}`;
}

/** @throws BackendError `invalid_manifest`, with the field at fault. */
export function renderUnit(name: string, type: string, from: Mapping, settings: Settings): Unit {
  const spec = asMapping(from.get("spec"), "spec");
  const lines: string[] = [];
  for (const [section, content] of spec) {
    const known = settings.get(section);
    if (!["Unit", type, "Install"].includes(section) || known === undefined)
      refuse(`spec.${section}`, `is no section of a ${type}, which has Unit, ${type} and Install`);
    lines.push(`[${section}]`, ...renderSection(section, content, known));
  }
  const links = lines.flatMap((line) => linksOf(name, line));
  return { name, text: `${lines.join("\n")}\n`, links };
}

/** What `systemctl enable` makes of a line. */
function linksOf(name: string, line: string): readonly string[] {
  const [, key, value = ""] = /^(Also|Alias|WantedBy|RequiredBy|UpheldBy)=(.*)/s.exec(line) ?? [];
  if (key === undefined) return [];
  const [field, units] = [`spec.Install.${key}`, value.trim().split(/\s+/)];
  if (key === "Also") refuse(field, "would enable units that are not this one");
  if (!units.every((unit) => linkedUnit.test(unit)))
    refuse(field, "must name units in full, without specifiers, such as multi-user.target");
  if (key !== "Alias")
    return units.map((unit) => `${unit}.${linkPlaces[key as keyof typeof linkPlaces]}/${name}`);
  const isAlias = (unit: string): boolean => unit !== name && extname(unit) === extname(name);
  return units.every(isAlias) ? units : refuse(field, "must be another name of the same type");
}

function renderSection(section: string, content: ManifestValue, known: ReadonlySet<string>) {
  const lines: string[] = [];
  for (const [key, value] of asMapping(content, `spec.${section}`)) {
    const field = `spec.${section}.${key}`;
    // systemd would only log what it does not know, and go on without it.
    if (!known.has(key) && !/^X-[A-Za-z0-9-]+$/.test(key))
      refuse(field, "is no setting that this systemd knows");
    for (const each of Array.isArray(value) ? (value as readonly ManifestValue[]) : [value])
      lines.push(`${key}=${settingText(key, each, field)}`);
  }
  return lines;
}

function settingText(key: string, value: ManifestValue | undefined, field: string): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (value instanceof DecimalNumber) {
    // 0644 is 420 in YAML.
    if (/Mode$|^UMask$/.test(key)) refuse(field, "must be in quotes: it is an octal number");
    return value.text;
  }
  if (typeof value !== "string")
    refuse(field, "must be a text, a number, true or false, or a list of them");
  if (/[\0\r\n]/.test(value))
    refuse(field, "has a line break or NUL: give a list for several lines");
  if (/(?<!\\)(\\\\)*\\$/.test(value))
    refuse(field, "ends in a backslash, which would join the next line");
  return value;
}
