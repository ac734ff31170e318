/** Validates a driver, and checks that it can provide the declared capabilities. */

import type { Capabilities, ResourceFormat } from "../contract/index.ts";
import type { Driver } from "./driver.ts";

/** @throws TypeError naming the capability and what it requires. */
export function checkDriverSupports(
  capabilities: Capabilities,
  driver: Driver,
  formats: readonly ResourceFormat[],
): void {
  const { restore, externalWrites, sharing, fidelity, reads } = capabilities;
  if (restore === "atomic" && driver.replaceAll === undefined) {
    refuse("restore", restore, "a driver with replaceAll");
  }
  // All reads come from the cache, which learns of external writes only through `changes`.
  if (externalWrites !== (driver.changes !== undefined)) {
    const needed = externalWrites ? "with" : "without";
    refuse("externalWrites", externalWrites, `a driver ${needed} changes`);
  }
  if (sharing === "shared" && !externalWrites) {
    refuse("sharing", sharing, "a driver with changes");
  }
  if (reads === "linearizable" && externalWrites && driver.sync === undefined) {
    refuse("reads", reads, "a driver with sync, because it has changes");
  }
  if (fidelity === "semantic") refuse("fidelity", fidelity, "a driver that reports live objects");
  const unknown = capabilities.formats.find((format) => !formats.includes(format));
  if (unknown !== undefined) refuse("formats", unknown, "an adapter for that format");
}

/** A record, so that a new member does not compile until it is listed. */
const members: Record<keyof Driver, "required" | "optional" | "value"> = {
  load: "required",
  put: "required",
  remove: "required",
  close: "required",
  check: "optional",
  snapshotFacts: "optional",
  replaceAll: "optional",
  restoreOrder: "optional",
  earlyRestoreOrder: "optional",
  isExpiring: "optional",
  hasDrifted: "optional",
  previewRemove: "optional",
  mustKeep: "optional",
  checkReadable: "optional",
  apiResources: "optional",
  confirm: "optional",
  read: "optional",
  changes: "optional",
  sync: "optional",
  syncResource: "optional",
  mintRevision: "optional",
  live: "optional",
  logs: "optional",
  diagnostics: "optional",
  failureSignal: "value",
  maxConcurrentWrites: "value",
  maxEnvelopeBytes: "value",
};

const memberNames = Object.keys(members) as readonly (keyof Driver)[];

/** Returns a plain object with the driver's members, which may come from a class. */
export function copyDriver(driver: Driver): Driver {
  const copy = {} as Driver;
  for (const name of memberNames) {
    const member: unknown = Reflect.get(driver, name);
    if (member !== undefined)
      Reflect.set(copy, name, typeof member === "function" ? member.bind(driver) : member);
  }
  return copy;
}

/** @throws TypeError if a required member is missing or a member has the wrong type. */
export function checkDriver(driver: Driver): void {
  for (const name of memberNames) {
    if (members[name] === "value" || typeof driver?.[name] === "function") continue;
    if (members[name] === "required") throw new TypeError(`driver.${name} must be a function`);
    if (driver[name] !== undefined)
      throw new TypeError(`driver.${name} must be a function or undefined`);
  }
  if (driver.sync !== undefined && driver.changes === undefined) {
    throw new TypeError("driver.sync requires driver.changes");
  }
  if (driver.syncResource !== undefined && driver.sync === undefined) {
    throw new TypeError("driver.syncResource requires driver.sync");
  }
  if (driver.failureSignal !== undefined && !(driver.failureSignal instanceof AbortSignal)) {
    throw new TypeError("driver.failureSignal must be an AbortSignal or undefined");
  }
  const { maxConcurrentWrites = 1 } = driver;
  if (!Number.isInteger(maxConcurrentWrites) || maxConcurrentWrites < 1) {
    throw new TypeError("driver.maxConcurrentWrites must be a positive integer");
  }
}

/** @throws TypeError or RangeError unless the value is a positive number. */
export function checkTimeout(option: string, ms: unknown): void {
  if (typeof ms !== "number") throw new TypeError(`${option} must be a number of milliseconds`);
  if (!(ms > 0)) throw new RangeError(`${option} must be positive, not ${ms}`);
}

function refuse(
  capability: keyof Capabilities,
  value: string | number | boolean,
  needed: string,
): never {
  throw new TypeError(`capabilities.${capability} ${JSON.stringify(value)} needs ${needed}`);
}
