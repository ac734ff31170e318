/** YAML tags, the directives that declare their handles, and their effect on scalars. */

import type { Cursor } from "./cursor.ts";
import { ExplicitString, type Node, numberOf, plainValue } from "./scalars.ts";

const yaml = "tag:yaml.org,2002:";

const nameCharacters = String.raw`[\w\-;/?:@&=+$,.!~*'()[\]%]`;

/** A verbatim tag (`!<name>`), or a handle (`!`, `!!`, `!e!`) followed by a suffix. */
const tagPattern = new RegExp(
  String.raw`!(?:<(${nameCharacters}+)>|((?:[\w-]*!)?)(${nameCharacters}*))(?=[ \t\n\0\u2028\u2029])`,
  "y",
);
const brokenEscape = /%(?![0-9a-fA-F]{2})/;
const directivePattern = new RegExp(
  String.raw`%(?:YAML[ \t]+([0-9.]+)|TAG[ \t]+!((?:[\w-]*!)?)[ \t]+(${nameCharacters}+))[ \t]*(?=[\n#\0])`,
  "y",
);

/** The tag handles of one document and their prefixes. */
export class TagHandles {
  readonly #prefixes = new Map<string, string>();
  #hasVersion = false;

  /** Consumes a `%YAML` or `%TAG` directive. */
  declare(cursor: Cursor): void {
    const start = cursor.at;
    const [, version, handle = "", prefix = ""] = cursor.take(directivePattern) ?? [];
    const isAccepted =
      version === undefined
        ? prefix !== "" && !this.#prefixes.has(handle)
        : version === "1.1" && !this.#hasVersion;
    if (!isAccepted) cursor.fail("Kubernetes does not accept this directive: remove it", start);
    if (version === undefined) this.#prefixes.set(handle, prefix);
    else this.#hasVersion = true;
  }

  /** Consumes a tag and returns its full name. */
  take(cursor: Cursor): string {
    const start = cursor.at;
    const [tag, verbatim, handle = "", suffix = ""] = cursor.take(tagPattern) ?? [];
    const prefix = this.#prefixes.get(handle) ?? defaultPrefixes.get(handle);
    const isComplete = handle === "" || suffix !== "";
    if (tag === undefined || prefix === undefined || !isComplete || brokenEscape.test(tag))
      cursor.fail("invalid tag; a string that starts with ! must be in quotes", start);
    return verbatim ?? prefix + suffix;
  }
}

const defaultPrefixes: ReadonlyMap<string, string> = new Map([
  ["", "!"],
  ["!", yaml],
]);

const timestamp =
  /^\d{4}-\d{1,2}-\d{1,2}(?:(?:[Tt]| +)\d{1,2}:\d{1,2}:\d{1,2}(?:\.\d+)?(?:Z|[-+]\d{2}:\d{2})?)?$/;

/**
 * Applies a tag to a scalar. Returns undefined if they do not match. Custom tags make any scalar a
 * string.
 */
export function withTag(tag: string, text: string): Node | undefined {
  switch (tag) {
    case `${yaml}null`:
      return plainValue(text) === null ? text : undefined;
    case `${yaml}bool`:
      return typeof plainValue(text) === "boolean" ? text : undefined;
    case `${yaml}int`:
      return typeof numberOf(text) === "string" ? text : undefined;
    case `${yaml}float`: {
      const number = numberOf(text);
      // Append a dot so that the integer is typed as a float.
      if (typeof number === "string") return `${number}.`;
      return number === undefined ? undefined : text;
    }
    case `${yaml}timestamp`:
      return timestamp.test(text) ? new ExplicitString(text) : undefined;
    case `${yaml}binary`:
      return binaryText(text.replaceAll("\n", ""));
    case `${yaml}merge`:
    case "!":
      return text === "<<" ? text : new ExplicitString(text);
    default:
      return new ExplicitString(text);
  }
}

/** Decodes `!!binary` data. It must be UTF-8, because JSON cannot hold other bytes. */
function binaryText(base64: string): ExplicitString | undefined {
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(base64) || base64.length % 4 !== 0) return undefined;
  const bytes = Uint8Array.fromBase64(base64);
  try {
    const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    return new ExplicitString(decoder.decode(bytes));
  } catch {
    return undefined;
  }
}
