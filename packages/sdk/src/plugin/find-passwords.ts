/** Finds the passwords of a connection string, such as `host=db password='a b'`. */

/** A name that only suggests a secret, as `keyspace` does. */
export const secretName: RegExp = /pass|pwd|secret|token|key|auth|cred|sig/i;

/** A name that ends like that of a secret. */
export const passwordName: RegExp =
  /(?:(?<!by)pass|passphrase|passwd|password|pwd|secret|token|key)$/i;

/** A path names no login, although a directory may be called `key=1`. */
const path = /^(?:dir:|[a-z]:\\|[^:=/\\]*[/\\])/i;

/**
 * How a parameter starts after each separator. A value may contain the separators of other
 * dialects. For the first parameter, which follows no separator, they are tried in this order.
 */
const parameterAfter: ReadonlyMap<string, RegExp> = new Map([
  [";", /^ ?[\w.-]+ *=/],
  [" ", /^[\w.-]+ *=/],
  ["&", /^[\w.-]+=/],
  [",", /^ ?[\w.-]+=/],
]);

const closingQuotes: Readonly<Record<string, string>> = { "'": "'", '"': '"', "{": "}" };

/** Beyond this many, the last value takes the rest, so that the search stays linear. */
const maxPasswords = 16;

/** The offsets of a value in its address, with any quotes. */
interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * Returns the value of each parameter that is named as a password, secret, token or key.
 *
 * @param harmless Matches the names that hold no secret, if `=` follows at once.
 */
export function findPasswords(address: string, harmless?: RegExp): readonly Span[] {
  if (path.test(address)) return [];
  const spans: Span[] = [];
  const word = /([\w.-]+)(\s*=)?/g;
  for (let match = word.exec(address); match !== null; match = word.exec(address)) {
    const [, name = "", equals] = match;
    if (equals === undefined || !(spans.length > 0 ? secretName : passwordName).test(name))
      continue;
    if (equals === "=" && harmless?.test(name) === true) continue;
    const start = word.lastIndex;
    // Neither `valkey=./plugin.ts` nor `s3://bucket/key=shop` has a password.
    const isModule = match.index === 0 && /^\.{0,2}\//.test(address.slice(start));
    const isInPath = address[match.index - 1] === "/" && address[match.index - 2] !== "/";
    if (name.endsWith("key") && (isModule || isInPath)) continue;
    const separator = separatorAfter(address.slice(0, match.index));
    const end =
      spans.length < maxPasswords
        ? start + valueLength(address.slice(start), separator)
        : address.length;
    spans.push({ start, end });
    word.lastIndex = end;
  }
  return spans;
}

function separatorAfter(text: string): string {
  const trimmed = text.trimEnd();
  const last = trimmed.at(-1) ?? "";
  return /[;,?&]/.test(last) || trimmed === text ? last : " ";
}

function valueLength(text: string, separator: string): number {
  // A URL has no quotes, and its next parameter needs no value.
  if (separator === "?" || separator === "&") return text.search(/&|$/);
  const quoted = quotedLength(text);
  for (const [next, start] of parameterAfter) {
    if (next !== separator && parameterAfter.has(separator)) continue;
    for (let at = text.indexOf(next, quoted); at !== -1; at = text.indexOf(next, at + 1))
      if (start.test(text.slice(at + 1))) return at;
  }
  return text.length;
}

/** The length of leading spaces, and of a quoted text after them. */
function quotedLength(text: string): number {
  const start = text.length - text.trimStart().length;
  const close = closingQuotes[text.charAt(start)];
  if (close === undefined) return start;
  for (let at = start + 1; at < text.length; at++) {
    const isEscape = text[at] === "\\" || (text[at] === close && text[at + 1] === close);
    if (isEscape) at++;
    else if (text[at] === close) return at + 1;
  }
  return text.length;
}
