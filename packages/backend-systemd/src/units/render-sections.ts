/**
 * Writes the mappings of a `spec` as the sections of a unit file. Values are in systemd's own
 * syntax.
 */

import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import { asMapping, type Mapping, refuse } from "../manifest.ts";
import { type Settings, unknownSetting } from "./settings.ts";
import { isContinued } from "./unit-syntax.ts";

/** @throws BackendError `invalid_manifest`, with the invalid field. */
export function renderSections(spec: Mapping, type: string, settings: Settings): string {
  const lines: string[] = [];
  for (const [section, content] of spec) {
    if (!["Unit", type, "Install"].includes(section) || !settings.has(section))
      refuse(`spec.${section}`, `is not a section of a ${type}: use Unit, ${type} or Install`);
    lines.push(`[${section}]`);
    for (const [key, value] of asMapping(content, `spec.${section}`)) {
      const field = `spec.${section}.${key}`;
      // Whether systemd knows the setting is checked later: a stored unit may have a removed one.
      if (!/^[A-Za-z][A-Za-z0-9-]*$/.test(key)) refuse(field, unknownSetting);
      for (const item of itemsOf(value)) lines.push(`${key}=${settingText(key, item, field)}`);
    }
  }
  return `${lines.join("\n")}\n`;
}

/** A list gives one line for each item. */
export function itemsOf(value: ManifestValue): readonly ManifestValue[] {
  return Array.isArray(value) ? (value as readonly ManifestValue[]) : [value];
}

/** The text that is written for a boolean or a number. */
export function scalarText(value: boolean | DecimalNumber): string {
  if (value instanceof DecimalNumber) return value.text;
  return value ? "yes" : "no";
}

function settingText(key: string, value: ManifestValue, field: string): string {
  // YAML reads 0644 as the number 420.
  if (value instanceof DecimalNumber && /Mode$|^UMask$/.test(key))
    refuse(field, "is an octal number: put it in quotes");
  if (typeof value === "boolean" || value instanceof DecimalNumber) return scalarText(value);
  if (value === null)
    refuse(field, 'has no value: put the word "null" in quotes, or write "" to reset the setting');
  if (typeof value !== "string")
    refuse(field, "must be a string, a number, a boolean, or a list of those");
  if (/[\0\r\n]/.test(value))
    refuse(field, "contains a line break or NUL: use a list for several lines");
  if (isContinued(value))
    refuse(field, "ends in a backslash, which would join it with the next line");
  return value;
}
