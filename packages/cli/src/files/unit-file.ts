/** Turns a plain unit file or drop-in into a manifest that holds its text. */

import { readlinkSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { BackendError, type ManifestValue, writeYaml } from "@engenho/sdk";
import { unitGroup } from "@engenho/sdk/internal";

const unitName = /^(.+)\.(service|timer|socket|path|target|mount|automount|slice|swap)$/;

/** In the name of a DropIn, the last such word ends the name of the unit. */
const typeWord = /(?:^|\.)(service|timer|socket|path|target|mount|automount|slice)\.\w/;

/** Whether the path is like `web.service` or `web.service.d/limits.conf`. */
export function isUnitFile(path: string): boolean {
  return identityOf(path) !== undefined;
}

/** Whether this is the name of a unit's directory of drop-ins, such as `web.service.d`. */
export function isDropInDirectory(name: string): boolean {
  return name.endsWith(".d") && unitName.test(name.slice(0, -".d".length));
}

/** Whether the path is a link that gives a unit another name, or masks it. */
export function isAliasOrMask(path: string): boolean {
  try {
    return isUnitFile(path) && basename(readlinkSync(path)) !== basename(path);
  } catch {
    // It is not a link.
    return false;
  }
}

/**
 * Whether the text has the title of a section. In a manifest, only an indented line can look like
 * one.
 */
export function looksLikeUnitFile(text: string): boolean {
  const lines = text.split("\n").filter((line) => !/^\s*([#;]|$)/.test(line));
  const isTitle = (line: string): boolean => /^\[[A-Z][\w-]*\]$/.test(line.trimEnd());
  return isTitle(lines[0]?.trimStart() ?? "") || lines.some(isTitle);
}

/**
 * Returns a manifest in YAML, or undefined unless both the path and the text are those of a unit. A
 * unit's name is its file's.
 *
 * @throws BackendError `invalid_manifest` for a drop-in whose name would give it to another unit.
 */
export function unitManifest(path: string, text: string): Uint8Array | undefined {
  const identity = identityOf(path);
  if (identity === undefined || !looksLikeUnitFile(text)) return undefined;
  const word = identity.kind === "DropIn" ? typeWord.exec(basename(path, ".conf")) : null;
  if (word !== null) {
    const reason = `"${word[1]}." would be read as the end of its unit's name: rename the file, with a dash for that dot`;
    throw new BackendError("invalid_manifest", reason);
  }
  const [, namespace, name = ""] = /^(?:([^:@]+):)?(.*)/s.exec(identity.name) ?? [];
  const metadata = new Map([["name", name]]);
  if (namespace !== undefined) metadata.set("namespace", namespace);
  return writeYaml(
    new Map<string, ManifestValue>([
      ["apiVersion", `${unitGroup}/v1`],
      ["kind", identity.kind],
      ["metadata", metadata],
      ["spec", new Map([["text", text]])],
    ]),
  );
}

function identityOf(path: string): { readonly kind: string; readonly name: string } | undefined {
  const [, name, suffix = ""] = unitName.exec(basename(path)) ?? [];
  if (name !== undefined) return { kind: suffix.charAt(0).toUpperCase() + suffix.slice(1), name };
  const directory = basename(dirname(resolve(path)));
  if (!path.endsWith(".conf") || !isDropInDirectory(directory)) return undefined;
  return { kind: "DropIn", name: `${basename(directory, ".d")}.${basename(path, ".conf")}` };
}
