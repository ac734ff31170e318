/** Keeps the passwords and tokens of addresses out of the command's output and reports. */

import { redactMessage } from "@engenho/sdk";
import type { Report } from "../verdict/report.ts";

const addresses = new Set<string>();

/** The report fields that can quote a backend's error or the command line. */
const textFields: ReadonlySet<string> = new Set([
  "backend",
  "commandOptions",
  "errors",
  "lines",
  "message",
  "notes",
  "remarks",
  "story",
  "summary",
  "text",
  "warnings",
]);

/** From now on, {@link redact} masks the secrets of this address. */
export function protectAddress(address: string): void {
  addresses.add(address);
}

/** Undoes {@link protectAddress}, for an address that has turned out to hold no secret. */
export function revealAddress(address: string): void {
  addresses.delete(address);
}

export function redact(text: string): string {
  return [...addresses].reduce((result, address) => redactMessage(result, address), text);
}

export function redactReport(report: Report): Report {
  const json = JSON.stringify(report, (field, value: unknown) => {
    if (!textFields.has(field)) return value;
    if (Array.isArray(value)) return value.map(String).map(redact);
    return typeof value === "string" ? redact(value) : value;
  });
  return JSON.parse(json) as Report;
}
