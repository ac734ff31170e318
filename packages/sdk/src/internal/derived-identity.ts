/**
 * The values that both faces show for an object that is stored without them. Users have seen them
 * and refer to them, so the formulas never change.
 */

import { createHash } from "node:crypto";

/** A stable uid for an object that was written to the store directly. */
export function derivedUid(
  group: string,
  kind: string,
  namespace: string | undefined,
  name: string,
): string {
  const text = JSON.stringify([group, kind, namespace ?? "", name]);
  const digits = createHash("sha256").update(text).digest("hex");
  return [
    digits.slice(0, 8),
    digits.slice(8, 12),
    `8${digits.slice(12, 15)}`,
    `8${digits.slice(15, 18)}`,
    digits.slice(18, 30),
  ].join("-");
}

/**
 * An address in 10.96.0.0/12, the usual service range.
 *
 * @param key `namespace/name`
 */
export function derivedClusterIp(key: string): string {
  const number = hashOf(key);
  const second = 96 + (number % 16);
  const third = (number >> 4) & 255;
  const fourth = (number >> 12) & 255;
  return `10.${second}.${third}.${1 + (fourth % 254)}`;
}

/**
 * A port from 30000 to 32767.
 *
 * @param key `namespace/name/port`
 */
export function derivedNodePort(key: string): number {
  return 30_000 + (hashOf(key) % 2_768);
}

function hashOf(text: string): number {
  return createHash("sha256").update(text).digest().readUInt32BE();
}
