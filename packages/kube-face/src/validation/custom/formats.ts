/**
 * The string formats of OpenAPI schemas. As in Kubernetes, an unknown format accepts every string.
 */

import { isIP, isIPv4, isIPv6 } from "node:net";
import { isCardNumber, isIsbn10, isIsbn13 } from "./check-digits.ts";
import { nanosecondsOf } from "./durations.ts";

type Test = (text: string) => boolean;

function matching(pattern: RegExp): Test {
  return (text) => pattern.test(text);
}

function isDate(text: string): boolean {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) return false;
  // Date.parse accepts February 30, and moves it to March.
  const time = Date.parse(text);
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(text);
}

export function isDateTime(text: string): boolean {
  const time = /^t(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d+)?(?:z|[+-]\d\d:\d\d)$/i;
  return isDate(text.slice(0, 10)) && time.test(text.slice(10));
}

function isCidr(text: string): boolean {
  const [, address = "", bits] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIPv4(address) ? 32 : 128);
}

/**
 * A single label may have a dash only as its second character. That is odd, but Kubernetes has it
 * so.
 */
function isHostname(text: string): boolean {
  if (text.length > 255) return false;
  const labels = text.split(".");
  const last = labels.pop() ?? "";
  if (labels.length === 0) return /^[\p{L}\p{S}\d]-?[\p{L}\p{S}\d]{0,62}$/u.test(last);
  const label = /^[\p{L}\p{S}\d](?:[\p{L}\p{S}\d-]{0,61}[\p{L}\p{S}\d])?$/u;
  return /^\p{L}{2,63}$/u.test(last) && labels.every((part) => label.test(part));
}

/** An address, optionally after a display name: `Ada <ada@example.com>`. */
function isEmail(text: string): boolean {
  const trimmed = text.trim();
  const address = trimmed.endsWith(">") ? trimmed.slice(trimmed.lastIndexOf("<") + 1, -1) : trimmed;
  return /^(?:[^\s@"<>]+|"[^"]+")@[^\s@<>]+$/.test(address);
}

/** An absolute URI or an absolute path. */
function isUri(text: string): boolean {
  const [beforeQuery = ""] = text.split("?", 1);
  const isMalformed = /%(?![0-9a-f]{2})|^[^/]+\/\/[^/ ]* /i.test(beforeQuery);
  return !isMalformed && /^(?:\/|\*$|[a-z][a-z0-9+.-]*:)/i.test(text);
}

/** An address of 6, 8 or 20 bytes. */
function isMac(text: string): boolean {
  const syntax =
    /^[0-9a-f]{2}([:-])[0-9a-f]{2}(?:\1[0-9a-f]{2}){4,18}$|^[0-9a-f]{4}(?:\.[0-9a-f]{4}){2,9}$/i;
  return syntax.test(text) && [12, 16, 40].includes(text.replaceAll(/[:.-]/g, "").length);
}

function isRgbColor(text: string): boolean {
  const parts = /^rgb\((.*)\)$/s.exec(text)?.[1]?.split(",") ?? [];
  const isByte: Test = (part) => /^(?:0|[1-9]\d*)$/.test(part.trim()) && Number(part) < 256;
  return parts.length === 3 && parts.every(isByte);
}

/** Go's parser accepts leading zeros here, and so does Kubernetes. */
function isLenientIPv4(text: string): boolean {
  if (text.includes(":")) return text.includes(".") && isIPv6(text);
  const parts = text.split(".");
  return parts.length === 4 && parts.every((part) => /^\d+$/.test(part) && Number(part) < 256);
}

function uuid(version: string, variant = "[0-9a-f]"): Test {
  const hex = "[0-9a-f]";
  const pattern = `^${hex}{8}-?${hex}{4}-?${version}${hex}{3}-?${variant}${hex}{3}-?${hex}{12}$`;
  return matching(new RegExp(pattern, "i"));
}

/** Kubernetes limits the length of a whole name, and not that of each label in it. */
const isLabel = matching(/^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/);

/** Keyed by the format's name without dashes, as Kubernetes looks it up. */
const formats = new Map<string, Test>([
  ["byte", (text) => text.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text)],
  ["bsonobjectid", matching(/^[0-9a-f]{24}$/i)],
  ["cidr", (text) => isCidr(text.replaceAll(/\b0+(?=\d)/g, ""))],
  ["creditcard", isCardNumber],
  ["date", isDate],
  ["datetime", isDateTime],
  ["duration", (text) => nanosecondsOf(text) !== undefined],
  ["email", isEmail],
  ["hexcolor", matching(/^#?(?:[0-9a-f]{3}|[0-9a-f]{6})$/i)],
  ["hostname", isHostname],
  ["ipv4", isLenientIPv4],
  ["ipv6", (text) => isIPv6(text) && !text.includes("%")],
  ["isbn", (text) => isIsbn10(text) || isIsbn13(text)],
  ["isbn10", isIsbn10],
  ["isbn13", isIsbn13],
  ["k8slongname", (text) => text.length <= 253 && text.split(".").every(isLabel)],
  ["k8sshortname", (text) => text.length <= 63 && isLabel(text)],
  ["mac", isMac],
  ["rgbcolor", isRgbColor],
  ["ssn", matching(/^\d{3}[- ]\d{2}[- ]\d{4}$/)],
  ["uri", isUri],
  ["uuid", uuid("[0-9a-f]")],
  ["uuid3", uuid("3")],
  ["uuid4", uuid("4", "[89ab]")],
  ["uuid5", uuid("5", "[89ab]")],
]);

export function hasFormat(text: string, format: string): boolean {
  return formats.get(format.replaceAll("-", ""))?.(text) ?? true;
}
