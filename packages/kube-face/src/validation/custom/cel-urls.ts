/** Kubernetes' CEL functions for URLs. They follow Go's parser, which differs from Node's. */

import { isIPv6 } from "node:net";
import { type CelFunc, celFunc, type CelInput, type CelMap, CelScalar } from "@bufbuild/cel";
import { OpaqueType } from "./cel-opaque.ts";

const { BOOL, DYN, STRING } = CelScalar;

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

function isHost(host: string, scheme: string): boolean {
  if (!hostCharacters.test(host)) return false;
  if (!host.startsWith("[")) {
    // Other schemes may list several hosts, each with its port.
    const isHttp = scheme === "http" || scheme === "https";
    const colon = isHttp ? host.indexOf(":") : host.lastIndexOf(":");
    return colon < 0 || /^\d*$/.test(host.slice(colon + 1));
  }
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
    isHost(host, scheme) &&
    userCharacters.test(user) &&
    !badEscape.test(user) &&
    !badEscape.test(path);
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

const urls = new OpaqueType<Url & { readonly text: string }>("kubernetes.URL", {
  identify: ({ scheme, text }) => scheme + text.slice(scheme.length),
});

export function isUrl(text: string): boolean {
  return parseUrl(text, true) !== undefined;
}

function toUrl(text: string): CelMap {
  const [main, fragment] = cut(text, "#");
  const isValid = isUrl(text) && !badEscape.test(fragment);
  const url = isValid ? parseUrl(main, false) : undefined;
  if (url === undefined) throw new Error("URL parse error during conversion from string");
  return urls.wrap({ ...url, text });
}

export const urlFunctions: readonly CelFunc[] = [
  celFunc("isURL", [STRING], BOOL, isUrl),
  celFunc("url", [STRING], DYN, toUrl),
  ...urls.getters({
    getScheme: ({ scheme }) => scheme,
    getHost: ({ host }) => host,
    getHostname: hostnameOf,
    getPort: portOf,
    getEscapedPath: escapedPathOf,
    getQuery: queryOf,
  }),
];
