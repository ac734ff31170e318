/** Renders a resource as a unit file or a drop-in. */

import type { StoredEntry } from "@engenho/sdk";
import { asMapping, checkNamespace, manifestOf, type Mapping, refuse } from "../manifest.ts";
import { withoutMark } from "../unit-files.ts";
import { type Installation, readInstallation } from "./install-section.ts";
import { renderSections } from "./render-sections.ts";
import type { Settings } from "./settings.ts";
import {
  escapePath,
  instanceOf,
  isDropIn,
  isMountPoint,
  nameOf,
  namespacePattern,
  typeOf,
} from "./unit-names.ts";
import { type Assignment, lastAssignment, readAssignments } from "./unit-syntax.ts";

/** What one resource is on the machine. */
export interface RenderedUnit extends Installation {
  /** The unit's name, or the path of a drop-in. */
  readonly name: string;
  /**
   * The file, relative to the unit directory. It differs from `name` for an instance that uses its
   * template.
   */
  readonly path: string;
  readonly text: string;
  readonly assignments: readonly Assignment[];
  /** Whether the manifest has the text of a unit file, and not sections as mappings. */
  readonly isPlain: boolean;
}

/**
 * The text for a given manifest must never change: a stored unit whose file differs from it counts
 * as edited.
 *
 * @throws BackendError `invalid_manifest`, with the invalid field, or `invalid_reference`.
 */
export function renderUnit(entry: StoredEntry, prefix: string, settings: Settings): RenderedUnit {
  checkNamespace(entry.ref, namespacePattern);
  const name = nameOf(entry.ref, prefix);
  const spec = asMapping(manifestOf(entry).get("spec"), "spec");
  const isPlain = spec.has("text");
  const text = isPlain ? plainText(spec) : renderSections(spec, typeOf(name), settings);
  const assignments = readAssignments(text);
  const field = (assignment: Assignment): string => fieldOf({ isPlain }, assignment);

  const install = assignments.find(({ section }) => section === "Install");
  if (isDropIn(name) && install !== undefined)
    refuse(field(install), "is not supported in a drop-in: put it in the unit");
  const where = lastAssignment(assignments, typeOf(name), "Where");
  if (isMountPoint(name) && where !== undefined) checkWhere(entry.ref.name, where, field(where));

  const path = !isPlain && usesTemplate(name, assignments) ? instancePath(name) : name;
  const installation = readInstallation(name, assignments, field);
  return { name, path, text, assignments, isPlain, ...installation };
}

/** Names an assignment in a message. */
export function fieldOf(
  { isPlain }: Pick<RenderedUnit, "isPlain">,
  { section, key, firstLine }: Assignment,
): string {
  if (!isPlain) return `spec.${section}.${key}`;
  // After a forgotten backslash, the rest of a value is read as a key.
  return /^[A-Za-z][\w-]*$/.test(key) ? `${key} in line ${firstLine}` : `line ${firstLine}`;
}

/**
 * The drop-in that holds an instance's settings. No DropIn resource can have this name, and it is
 * read before theirs.
 */
export function instancePath(name: string): string {
  return `${name}.d/+instance.conf`;
}

/**
 * A file of the instance's own would hide the template. That is intended only if the instance says
 * what it runs.
 */
function usesTemplate(name: string, assignments: readonly Assignment[]): boolean {
  if (isDropIn(name) || !instanceOf(name)) return false;
  return !assignments.find(({ key }) => key === "ExecStart")?.value;
}

function plainText(spec: Mapping): string {
  const text = spec.get("text");
  if (spec.size > 1) refuse("spec.text", "cannot be combined with sections: use one or the other");
  if (typeof text !== "string") refuse("spec.text", "must be the text of a unit file");
  if (text.includes("\0")) refuse("spec.text", "contains NUL");
  // The user may apply a file that a store has written.
  const content = withoutMark(text.replace(/^\ufeff/, ""));
  if (content.trim() === "") refuse("spec.text", "is empty");
  return content.endsWith("\n") ? content : `${content}\n`;
}

function checkWhere(name: string, { value }: Assignment, field: string): void {
  if (value.includes("%")) refuse(field, "must not contain specifiers");
  const expected = escapePath(value);
  if (expected !== name)
    refuse(field, `does not match the unit's name: systemd requires the name ${expected}`);
}
