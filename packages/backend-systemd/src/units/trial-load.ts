/**
 * Has the running systemd load a unit under a temporary name, to find out whether it accepts the
 * unit.
 */

import { randomUUID } from "node:crypto";
import { basename } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { SupervisorParts } from "../supervisor.ts";
import type { UnitFiles } from "../unit-files.ts";
import type { UnitValidator } from "../unit-validator.ts";
import type { RenderedUnit } from "./render-unit.ts";
import {
  isDropIn,
  isMountPoint,
  isTemplate,
  templateOf,
  typeOf,
  unitOf,
  withInstance,
} from "./unit-names.ts";
import { lastAssignment, readAssignments } from "./unit-syntax.ts";

/** A template may use its instance as a name, as a number, or with `%I` as an absolute path. */
const sampleInstances = ["sample", "1", "-sample"];

/** Returns the texts of the files that are written together with the unit, by path. */
export type ComingFiles = () => ReadonlyMap<string, string>;

/**
 * Returns systemd's refusal, or undefined if it loads the unit, either alone or with its drop-ins.
 */
export async function trialLoad(
  { name, path, text }: RenderedUnit,
  { files, validator }: Pick<SupervisorParts, "files" | "validator">,
  coming: ComingFiles,
): Promise<BackendError | undefined> {
  const unit = unitOf(name);
  const baseIn = (read: (file: string) => string | undefined): string | undefined =>
    (isDropIn(name) ? read(unit) : undefined) ?? read(templateOf(unit));
  const base = isDropIn(path) ? baseIn((file) => files.readAny(file)) : "";
  // Settings that are added to another file are tried together with it, unless it is missing or
  // fails alone.
  if (base === undefined) return undefined;
  const refusal = await refusalOf(unit, isDropIn(path) ? `${base}\n\n${text}` : text, validator);
  if (refusal === undefined) return undefined;
  if (isDropIn(path) && (await refusalOf(unit, base, validator)) !== undefined) return undefined;

  const texts = new Map([...coming(), [path, text]]);
  const read = (file: string): string | undefined => texts.get(file) ?? files.readAny(file);
  const parts = [
    isDropIn(path) ? baseIn(read) : text,
    ...dropInPaths(unit, files, texts).map(read),
  ];
  if (parts.length === 1) return refusal;
  return (await refusalOf(unit, parts.join("\n\n"), validator)) && refusal;
}

/**
 * The present and coming drop-ins of a unit and its template, in the order in which systemd reads
 * them.
 */
function dropInPaths(
  unit: string,
  files: UnitFiles,
  coming: ReadonlyMap<string, string>,
): readonly string[] {
  // An instance's drop-in hides its template's drop-in of the same name.
  const paths = [templateOf(unit), unit].flatMap((owner) => [
    ...files.dropInsOf(owner).map((path) => `${owner}.d/${basename(path)}`),
    ...[...coming.keys()].filter((path) => path.startsWith(`${owner}.d/`)),
  ]);
  const byName = new Map(paths.map((path) => [basename(path), path]));
  return [...byName].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, path]) => path);
}

async function refusalOf(
  unit: string,
  text: string,
  validator: UnitValidator,
): Promise<BackendError | undefined> {
  const names = isTemplate(unit) ? sampleInstances.map((one) => withInstance(unit, one)) : [unit];
  let firstRefusal: BackendError | undefined;
  for (const name of names) {
    try {
      await validator.validate({ name, text: `${text}\n${overrides(unit, text)}`, links: [] });
      return undefined;
    } catch (error) {
      if (!BackendError.is(error, "invalid_manifest")) throw error;
      firstRefusal ??= error;
    }
  }
  return firstRefusal;
}

/** Replaces the settings that cannot hold under another name. */
function overrides(unit: string, text: string): string {
  // An empty `Where` is derived from the name.
  if (isMountPoint(unit)) return `[${typeOf(unit)}]\nWhere=\n`;
  // Only one loaded unit can have a bus name, and the unit's present version has it. An invalid
  // name stays, to be refused.
  const busName = lastAssignment(readAssignments(text), "Service", "BusName")?.value ?? "";
  if (!/^[\w%-]+(\.[\w%-]+)+$/.test(busName)) return "";
  return `[Service]\nBusName=dev.engenho.trial-${randomUUID()}\n`;
}
