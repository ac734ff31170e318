/** Has the running systemd load a unit under a temporary name, to find out whether it accepts the unit. */

import { randomUUID } from "node:crypto";
import { BackendError } from "@engenho/sdk";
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

/** Returns systemd's refusal, or undefined if it loads the unit. */
export async function trialLoad(
  { name, path, text }: RenderedUnit,
  files: UnitFiles,
  validator: UnitValidator,
): Promise<BackendError | undefined> {
  const unit = unitOf(name);
  if (!isDropIn(path)) return await refusalOf(unit, text, validator);
  // Settings that are added to another file are tried together with it, unless it is missing or fails alone.
  const base =
    (isDropIn(name) ? files.readAny(unit) : undefined) ?? files.readAny(templateOf(unit));
  if (base === undefined) return undefined;
  const refusal = await refusalOf(unit, `${base}\n\n${text}`, validator);
  if (refusal === undefined) return undefined;
  return (await refusalOf(unit, base, validator)) === undefined ? refusal : undefined;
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
  // Only one loaded unit can have a bus name, and the unit's present version has it. An invalid name stays, to be refused.
  const busName = lastAssignment(readAssignments(text), "Service", "BusName")?.value ?? "";
  if (!/^[\w%-]+(\.[\w%-]+)+$/.test(busName)) return "";
  return `[Service]\nBusName=dev.engenho.trial-${randomUUID()}\n`;
}
