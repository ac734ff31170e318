/** The string formats of OpenAPI schemas. As in Kubernetes, an unknown format accepts every string. */

import { isIP, isIPv4, isIPv6 } from "node:net";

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

function isDateTime(text: string): boolean {
  const time = /^t(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d+)?(?:z|[+-]\d\d:\d\d)$/i;
  return isDate(text.slice(0, 10)) && time.test(text.slice(10));
}

export function isCidr(text: string): boolean {
  const [, address = "", bits] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIPv4(address) ? 32 : 128);
}

function isHostname(text: string): boolean {
  const label = /^[\p{L}\p{S}\d](?:[\p{L}\p{S}\d-]{0,61}[\p{L}\p{S}\d])?$/u;
  return text.length <= 255 && text.split(".").every((part) => label.test(part));
}

/** Go's parser accepts leading zeros here, and so does Kubernetes. */
function isLenientIPv4(text: string): boolean {
  if (text.includes(":")) return text.includes(".") && isIPv6(text);
  const parts = text.split(".");
  return parts.length === 4 && parts.every((part) => /^\d+$/.test(part) && Number(part) < 256);
}

function uuid(version: string): Test {
  const hex = "[0-9a-f]";
  const pattern = `^${hex}{8}-?${hex}{4}-?${version}${hex}{3}-?${hex}{4}-?${hex}{12}$`;
  return matching(new RegExp(pattern, "i"));
}

const dnsLabel = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/** Keyed by the format's name without dashes, as Kubernetes looks it up. */
const formats = new Map<string, Test>([
  ["byte", (text) => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)],
  ["bsonobjectid", matching(/^[0-9a-f]{24}$/i)],
  ["cidr", isCidr],
  ["date", isDate],
  ["datetime", isDateTime],
  ["duration", (text) => text === "0" || /\d ?(?:[nuµm]s|[smhdw]|nano|mi[clr])/i.test(text)],
  ["email", matching(/^[^@]+@[^@\s]+$/)],
  ["hexcolor", matching(/^#?(?:[0-9a-f]{3}|[0-9a-f]{6})$/i)],
  ["hostname", isHostname],
  ["ipv4", isLenientIPv4],
  ["ipv6", (text) => isIPv6(text) && !text.includes("%")],
  ["k8slongname", (text) => text.length <= 253 && text.split(".").every(matching(dnsLabel))],
  ["k8sshortname", matching(dnsLabel)],
  ["mac", matching(/^[0-9a-f]{2}(?:[:-][0-9a-f]{2}){5,19}$|^[0-9a-f]{4}(?:\.[0-9a-f]{4}){2,9}$/i)],
  ["uri", matching(/^(?:\/|\*$|[a-z][a-z0-9+.-]*:)/i)],
  ["uuid", uuid("[0-9a-f]")],
  ["uuid3", uuid("3")],
  ["uuid4", uuid("4")],
  ["uuid5", uuid("5")],
]);

export function hasFormat(text: string, format: string): boolean {
  return formats.get(format.replaceAll("-", ""))?.(text) ?? true;
}
