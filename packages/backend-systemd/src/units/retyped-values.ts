/** Finds unquoted values that would reach systemd as another text than the one that was typed. */

import { DecimalNumber, decodeEnvelope, type ManifestValue, type StoredEntry } from "@engenho/sdk";
import { readYamlAsTyped } from "@engenho/sdk/internal";
import { type Mapping, manifestOf } from "../manifest.ts";
import { itemsOf, scalarText } from "./render-sections.ts";
import type { Settings } from "./settings.ts";

/** The types of settings that hold free text, as systemd prints them. */
const textTypes = /^(STRING|PATH|ENVIRON|FILE$|URL|LABEL|SOCKET |NETWORKINTERFACE)/;

/**
 * Among the settings whose type systemd does not print, those that hold free text. Newer ones may
 * accept booleans.
 */
const textKeys = [
  /^(Socket)?(User|Group)$|^SupplementaryGroups$/,
  /^(Assert|Condition)(Credential|Environment|Group|Host|KernelCommandLine|PathIsDirectory|User)$/,
  /^(Cache|Configuration|Logs|Runtime|State|Working)Directory$/,
  /^(Pass|Unset)Environment$|^(Import|Load|Set)Credential$|^(JobTimeout)?RebootArgument$/,
  /^(AppArmorProfile|BusName|DefaultInstance|FileDescriptorName|LogNamespace|PIDFile)$/,
  /^(SmackProcessLabel|StandardInputText)$/,
];

/**
 * Returns the fields that need quotes. Writing them as they were typed would not be enough: `get`
 * translates the manifest, and applying its output would then change the unit.
 *
 * @param entry An entry that `renderUnit` accepts, with sections as mappings.
 */
export function retypedFields(entry: StoredEntry, settings: Settings): readonly string[] {
  const { format, payload } = decodeEnvelope(entry.envelope);
  const typedSpec = format === "yaml" ? member(readYamlAsTyped(payload), "spec") : null;
  const fields: string[] = [];
  for (const [section, content] of member(manifestOf(entry), "spec") as Mapping) {
    for (const [key, value] of content as Mapping) {
      const type = settings.get(section)?.get(key);
      if (type === undefined) continue;
      const isText = /^(OTHER|CONDITION)$/.test(type)
        ? textKeys.some((keys) => keys.test(key))
        : textTypes.test(type);
      const typed = itemsOf(member(member(typedSpec, section), key));
      if (itemsOf(value).some((item, index) => isRetyped(item, typed[index], isText)))
        fields.push(`spec.${section}.${key}`);
    }
  }
  return fields;
}

function isRetyped(
  value: ManifestValue,
  typed: ManifestValue | undefined,
  isText: boolean,
): boolean {
  if (typeof value === "boolean") return isText && typed !== scalarText(value);
  if (!(value instanceof DecimalNumber) || typeof typed !== "string") return false;
  // `65_536` and `+5` keep their meaning, but systemd does not read other bases as YAML does.
  return typed !== value.text && (isText || /^[-+]?0[\dxXoObB_]/.test(typed));
}

function member(value: ManifestValue, key: string): ManifestValue {
  return value instanceof Map ? ((value as Mapping).get(key) ?? null) : null;
}
