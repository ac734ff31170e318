/** Removes secrets from an address before it is shown. */

import { findPasswords, secretName } from "./find-passwords.ts";

/** The value of a switch such as `getServerKey=true`. Masking it would garble every message. */
const switchValue = /^(?:true|false|yes|no|on|off|0|1)$/i;

/** No letter or digit precedes, except that of an escape such as `\n`, `%20` or a colour. */
const wordStart = String.raw`(?:(?<![a-z\d])|(?<=\\[nrt]|%[\da-fA-F]{2}|[[;]\d{1,3}m))`;

/** What an access token has and a user name lacks: a long run of characters, or a UUID. */
function isTokenLike(text: string): boolean {
  const hasRun = (separator: RegExp, length: number): boolean =>
    text.split(separator).some((run) => run.length >= length);
  return hasRun(/[^a-zA-Z\d]/, 20) || hasRun(/[^a-fA-F\d-]/, 32);
}

/** Text with a secret cut out of it. */
interface Split {
  readonly before: string;
  readonly secret: string;
  readonly after: string;
}

/**
 * Returns the address with `***` in place of a user and password, and of parameters whose names
 * suggest a secret. A password, secret, token or key is masked wherever its parameter stands.
 *
 * @example
 * redactAddress("redis://app:hunter2@host/shop?db=2"); // "redis://***@host/shop?db=2"
 */
export function redactAddress(address: string): string {
  return redactExcept(address, undefined);
}

/** Like {@link redactAddress}, but a parameter whose name matches `harmless` is no secret. */
export function redactExcept(address: string, harmless: RegExp | undefined): string {
  // Mix records store and compare the result, so a release may mask more, but never less.
  const parts = withoutPasswords(address, harmless)
    .split("&")
    .map((part, index) => masked(splitParameter(part, index, harmless)) ?? part);
  const withoutParameters = parts.join("&");
  const redacted = masked(splitUserInfo(withoutParameters)) ?? withoutParameters;
  return redacted.replaceAll("***@***", "***");
}

function withoutPasswords(address: string, harmless: RegExp | undefined): string {
  let text = address;
  for (const { start, end } of findPasswords(address, harmless).toReversed()) {
    // In `//user:my-pass=1@host`, the text before the value is a part of the password too.
    const mask = address.slice(start, end).includes("@") ? "***@***" : "***";
    text = text.slice(0, start) + mask + text.slice(end);
  }
  return text;
}

/**
 * Returns a message without the address's secrets. Use it on errors of client libraries, which
 * often quote a URL.
 */
export function redactMessage(message: string, address: string): string {
  const shown = redactAddress(address);
  if (shown === address) return withoutSecrets(message, address);
  // The password "postgres" must not be masked where it is the address's scheme.
  const parts = message.split(address).flatMap((part) => part.split(shown));
  return parts.map((part) => withoutSecrets(part, address)).join(shown);
}

function withoutSecrets(text: string, address: string): string {
  const credentials = splitUserInfo(address)?.secret ?? "";
  let redacted = text;
  for (const secret of secretsOf(address)) {
    redacted = redacted.replaceAll(patternOf(secret), "***");
  }
  // Some systems take a password in place of the user name, so it stays masked inside a URL.
  return redacted.replaceAll(`//${credentials}@`, "//***@");
}

/** A password such as "redis" counts only as a whole word, or it would garble ordinary text. */
export function patternOf(secret: string): string | RegExp {
  if (secret.length >= 8 && /[^a-z]/.test(secret)) return secret;
  const escaped = secret.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
  return new RegExp(`${wordStart}${escaped}(?![a-z\\d])`, "g");
}

/** Every spelling of each secret in the address, the longest first. */
export function secretsOf(address: string): readonly string[] {
  const credentials = splitUserInfo(address)?.secret ?? "";
  const hasSecret = credentials.includes(":") || isTokenLike(credentials);
  const password = hasSecret ? credentials.slice(credentials.indexOf(":") + 1) : "";
  const passwords = findPasswords(address).map(({ start, end }) =>
    unquoted(address.slice(start, end)),
  );
  const values = address.split("&").flatMap((part, index) => {
    const rest = splitParameter(part, index)?.secret;
    const hasSecretName = rest !== undefined || passwords.length > 0;
    // Dialects disagree on where a value ends, so every reading counts.
    return [
      rest ?? "",
      ...[part, ...part.split(/,(?=\w+=)/)].flatMap((text) =>
        upToNextParameter(text, hasSecretName),
      ),
      ...(hasSecretName ? upToSeparator(part) : []),
    ];
  });
  const secrets = [
    password,
    ...[...passwords, ...values].filter((value) => !switchValue.test(value)),
  ].filter((secret) => secret !== "");
  // One secret may be a part of another.
  return secrets.flatMap(spellingsOf).toSorted((a, b) => b.length - a.length);
}

/**
 * The passwords of a connection string, if a value ends only where the next parameter starts.
 *
 * @param hasSecretName Whether names that only suggest a secret, such as `AccountKey`, count too.
 */
function upToNextParameter(text: string, hasSecretName: boolean): readonly string[] {
  return text.split(/[;\s]\s*(?=[\w.-]+=)|;(?=[\w ]+=|$)/).flatMap((parameter) => {
    const password = /(?:password|passwd|pwd|secret|token)=(.*)/is.exec(parameter)?.[1] ?? "";
    const [head = "", ...tail] = parameter.split("=");
    const name = head.split(/[^\w.-]/).at(-1) ?? "";
    const values = hasSecretName && secretName.test(name) ? [password, tail.join("=")] : [password];
    return values.map(unquoted);
  });
}

function unquoted(value: string): string {
  return value.trim().replace(/^["'{](.*)["'}]$/s, "$1");
}

/** The secrets of a connection string, if a value ends at its closing quote, a space or a `;`. */
function upToSeparator(text: string): readonly string[] {
  const secrets: string[] = [];
  const lastBrace = text.lastIndexOf("}");
  const name = /[\w.-]+=?/g;
  for (let match = name.exec(text); match !== null; match = name.exec(text)) {
    if (!match[0].endsWith("=")) continue;
    const rest = text.slice(name.lastIndex).trimStart();
    const start = text.length - rest.length;
    // Searching for the end of every unclosed brace would take quadratic time.
    const isUnclosed = rest.startsWith("{") && start > lastBrace;
    const quoted = isUnclosed ? undefined : /^(?:"[^"]*"|'[^']*'|\{[^}]*\})/.exec(rest)?.[0];
    const value = quoted ?? /^[^;\s]*/.exec(rest)?.[0] ?? "";
    if (secretName.test(match[0])) secrets.push(quoted?.slice(1, -1) ?? value);
    // An unquoted word after a space may also be the next parameter, after an empty value.
    if (quoted !== undefined || start === name.lastIndex) name.lastIndex = start + value.length;
  }
  return secrets;
}

/**
 * A client may quote a secret decoded, encoded again, or inside a JSON or JavaScript string.
 * Printing the fields of its error escapes that string once more.
 */
export function spellingsOf(secret: string): readonly string[] {
  const plain = decodedOrSame(secret);
  const quoted = [JSON.stringify(plain).slice(1, -1), ...asInspected(plain)];
  const spellings = [
    secret,
    encodeURIComponent(plain.toWellFormed()),
    new URLSearchParams({ "": plain }).toString().slice(1),
    ...quoted,
    ...quoted.flatMap(asInspected),
    plain,
  ];
  return [...new Set(spellings)];
}

/** Node's `inspect` escapes an apostrophe only if the string has every kind of quote. */
function asInspected(text: string): readonly string[] {
  const escaped = text.replaceAll("\\", "\\\\");
  return [escaped, escaped.replaceAll("'", "\\'")];
}

function masked(split: Split | undefined): string | undefined {
  return split && `${split.before}***${split.after}`;
}

/**
 * Up to the last @, because a password may contain any character. `kube:user@cluster` has no
 * password, and is left alone.
 */
function splitUserInfo(address: string): Split | undefined {
  const at = address.lastIndexOf("@");
  if (at === -1) return undefined;
  const head = address.slice(0, at);
  const after = address.slice(at);
  const [scheme = ""] = /^\s*[a-z][\w+.-]*:(?:\/\/)?/i.exec(head) ?? [];
  const secret = head.slice(scheme.length);
  if (scheme.endsWith("//") || (scheme !== "" && secret.includes(":")))
    return { before: scheme, secret, after };
  // user:password@host:port, without a scheme.
  const [user = ""] = head.split("/", 1);
  const [host = ""] = after.split(/[/?]/, 1);
  return user.includes(":") && /:\d/.test(host) ? { before: "", secret: head, after } : undefined;
}

/**
 * Finds `?password=…`, or the `;pwd=…` of a connection string, in the text between two ampersands.
 *
 * @param index The position of that text. Only the first can start with something other than a
 *   parameter.
 */
function splitParameter(part: string, index: number, harmless?: RegExp): Split | undefined {
  let start = 0;
  for (const token of part.split(/[?;\s]/)) {
    const name = token.slice(0, Math.max(token.indexOf("="), 0));
    const isSecret = secretName.test(name) && harmless?.test(name) !== true;
    if ((index > 0 || start > 0) && /^[\w.-]+$/.test(name) && isSecret) {
      const end = start + name.length + 1;
      return { before: part.slice(0, end), secret: part.slice(end), after: "" };
    }
    start += token.length + 1;
  }
  return undefined;
}

function decodedOrSame(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
