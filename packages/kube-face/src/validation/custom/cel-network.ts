/**
 * Kubernetes' CEL functions for URLs and IP addresses. They follow Go's parsers, which differ from
 * Node's.
 */

import { isIPv4, isIPv6 } from "node:net";
import {
  type CelFunc,
  celFunc,
  type CelInput,
  type CelMap,
  celMap,
  celMethod,
  CelScalar,
  mapType,
} from "@bufbuild/cel";

const { BOOL, DYN, STRING } = CelScalar;
const MAP = mapType(DYN, DYN);

/** A zone, and an IPv4 address that is mapped into IPv6, are refused. */
function isAddress(text: string): boolean {
  if (!isIPv6(text)) return isIPv4(text);
  const canonical = URL.parse(`http://[${text}]`)?.hostname;
  return canonical !== undefined && !/^\[::ffff:[\da-f]+:[\da-f]+\]$/.test(canonical);
}

function isPrefix(text: string): boolean {
  const [, address = "", bits] = /^([^/]+)\/(0|[1-9]\d{0,2})$/.exec(text) ?? [];
  return isAddress(address) && Number(bits) <= (isIPv4(address) ? 32 : 128);
}

interface Url {
  readonly scheme: string;
  /** With the port. */
  readonly host: string;
  readonly path: string;
  readonly query: string;
}

const badEscape = /%(?![\da-f]{2})/i;
const userCharacters = /^[\w.~!$&'()*+,;=:%@-]*$/;
/** Only bytes above ASCII, and the percent sign itself, may be escaped in a host. */
const hostCharacters = /^(?:[\w.~!$&'()*+,;=:[\]<>"\u0080-\uFFFF-]|%[89a-f][\da-f]|%25)*$/i;

function cut(text: string, separator: string): readonly [before: string, after: string] {
  const index = text.indexOf(separator);
  return index < 0 ? [text, ""] : [text.slice(0, index), text.slice(index + 1)];
}

function unescaped(text: string): Buffer {
  const byteOf = (escape: string): string => Buffer.from(escape.slice(1), "hex").toString("latin1");
  return Buffer.from(Buffer.from(text).toString("latin1").replaceAll(/%../g, byteOf), "latin1");
}

function isHost(host: string): boolean {
  if (!hostCharacters.test(host)) return false;
  if (!host.startsWith("["))
    return !host.includes(":") || /^\d*$/.test(host.slice(host.lastIndexOf(":") + 1));
  const [, address = ""] = /^\[([^\]%]*)(?:%25[^\]]+)?\](?::\d*)?$/.exec(host) ?? [];
  return isIPv6(address);
}

/**
 * Parses an absolute URL or path that has no fragment.
 *
 * @param isRequest Whether `//a` is a path, as in an HTTP request, instead of a host.
 */
function parseUrl(text: string, isRequest: boolean): Url | undefined {
  if (/[^ -~\u0080-\uFFFF]/.test(text)) return undefined;
  if (text === "*") return { scheme: "", host: "", path: text, query: "" };
  const [prefix = "", name = ""] = /^([a-z][a-z\d+.-]*):/i.exec(text) ?? [];
  const scheme = name.toLowerCase();
  const [rest, query] = cut(text.slice(prefix.length), "?");
  if (!rest.startsWith("/"))
    return scheme === "" ? undefined : { scheme, host: "", path: "", query };
  const hasHost =
    rest.startsWith("//") && (scheme !== "" || !(isRequest || rest.startsWith("///")));
  const authority = hasHost ? cut(rest.slice(2), "/")[0] : "";
  const path = hasHost ? rest.slice(2 + authority.length) : rest;
  const host = authority.slice(authority.lastIndexOf("@") + 1);
  const user = authority.slice(0, authority.length - host.length);
  const isValid =
    isHost(host) && userCharacters.test(user) && !badEscape.test(user) && !badEscape.test(path);
  return isValid ? { scheme, host: unescaped(host).toString(), path, query } : undefined;
}

function portOf({ host }: Url): string {
  return /:(\d*)$/.exec(host)?.[1] ?? "";
}

function hostnameOf({ host }: Url): string {
  return host.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
}

/** Keeps the path as it was written, unless it has a character that needs escaping. */
function escapedPathOf({ path }: Url): string {
  if (/^[\w.~!$&'()*+,;=:@[\]%/-]*$/.test(path)) return path;
  return unescaped(path)
    .toString("latin1")
    .replaceAll(
      /[^\w.~$&+,/:;=@-]/g,
      (byte) => `%${Buffer.from(byte, "latin1").toString("hex").toUpperCase()}`,
    );
}

/** Go leaves out the parameters that it cannot read. */
function queryOf({ query }: Url): CelInput {
  const readable = query.split("&").filter((pair) => !pair.includes(";") && !badEscape.test(pair));
  const pairs = Map.groupBy(new URLSearchParams(`&${readable.join("&")}`), ([name]) => name);
  return new Map([...pairs].map(([name, all]) => [name, all.map(([, value]) => value)]));
}

/** The library has no custom types, so a URL is a map whose content makes equal URLs equal. */
const urls = new WeakMap<CelMap, Url>();

function toUrl(text: string): CelMap {
  const [main, fragment] = cut(text, "#");
  const isValid = parseUrl(text, true) !== undefined && !badEscape.test(fragment);
  const url = isValid ? parseUrl(main, false) : undefined;
  if (url === undefined) throw new Error("URL parse error during conversion from string");
  const value = celMap(new Map([["url", url.scheme + text.slice(url.scheme.length)]]));
  urls.set(value, url);
  return value;
}

const getters: Readonly<Record<string, (url: Url) => CelInput>> = {
  getScheme: ({ scheme }) => scheme,
  getHost: ({ host }) => host,
  getHostname: hostnameOf,
  getPort: portOf,
  getEscapedPath: escapedPathOf,
  getQuery: queryOf,
};

export const networkFunctions: readonly CelFunc[] = [
  celFunc("isIP", [STRING], BOOL, isAddress),
  celFunc("isCIDR", [STRING], BOOL, isPrefix),
  celFunc("isURL", [STRING], BOOL, (text) => parseUrl(text, true) !== undefined),
  celFunc("url", [STRING], MAP, toUrl),
  ...Object.entries(getters).map(([name, get]) =>
    celMethod(name, MAP, [], DYN, function () {
      const url = urls.get(this);
      if (url === undefined) throw new Error(`no such overload: ${name}`);
      return get(url);
    }),
  ),
];
