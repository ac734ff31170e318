/** Makes an author's text safe for any output. */

import { stripVTControlCharacters } from "node:util";
import { maskAddresses, maskSecrets, maskValues, protectEnvironment } from "@engenho/sdk/internal";
import { visible } from "./visible.ts";

/** Dropping this many characters beside a cut removes what is left of a secret that it split. */
export const longestSecret = 4_096;

/** Only a message that embeds a large value is longer. */
const lengthLimit = 4_000;

const urlPassword = /(?<=\/\/)[^\s/:]{0,256}:(?!\d+["',;?])[^\s/]{1,4096}(?=@)/g;
const passwordParameter = /(?<=[?&;:][\w.-]{0,32}(?:password|pwd|secret|token)=)[^\s&;"']+/gi;

/** A subject can keep its address to itself, so the password of any URL in a text is masked. */
function maskUrls(text: string): string {
  return text.replaceAll(urlPassword, "***").replaceAll(passwordParameter, "***");
}

/** Masks the secrets of the environment and of `--exec`. */
export function withoutValues(text: string): string {
  // A subject may set variables at any time, such as from a `.env` file.
  protectEnvironment(process.env);
  return maskValues(text);
}

export function withoutSecrets(text: string): string {
  protectEnvironment(process.env);
  return maskUrls(maskSecrets(text));
}

/** Returns one line without secrets or control characters, of at most `limit` characters. */
export function safeText(text: string, limit: number = lengthLimit): string {
  return dropMiddle(escapeLine(maskEnds(text, limit)), limit);
}

/**
 * Like {@link safeText}, for a name. It stays readable if the password of an address happens to
 * equal it, as `postgres` often does.
 */
export function safeName(name: string): string {
  return dropMiddle(escapeLine(maskUrls(withoutValues(maskAddresses(shorten(name))))), lengthLimit);
}

/** Like {@link safeText}, for each line of a stack or a listing. */
export function safeLines(text: string): string {
  const lines = text.split(/\r?\n/);
  return lines.map((line) => safeText(line)).join("\n");
}

/**
 * Shortens text that is not yet on its way out. Use it instead of `slice`, which could leave a part
 * of a secret that nothing recognizes later. Short text stays as it is, because checks compare it.
 */
export function shorten(text: string, limit: number = lengthLimit): string {
  return text.length <= limit ? text : dropMiddle(maskEnds(text, limit), limit);
}

/** Of a very long text, only the ends can be shown, so only they are searched and returned. */
function maskEnds(text: string, limit: number): string {
  const mask = (part: string): string => withoutSecrets(stripVTControlCharacters(part));
  const kept = limit + 2 * longestSecret;
  if (text.length <= 2 * kept) return mask(text);
  const start = mask(text.slice(0, kept)).slice(0, -longestSecret);
  const end = mask(text.slice(-kept)).slice(longestSecret);
  return `${start}…${end}`;
}

function escapeLine(text: string): string {
  return visible(text).replaceAll("\n", "\\n").replaceAll("\r", "\\r");
}

/** The end of a message often has its reason. */
function dropMiddle(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const ends = `${text.slice(0, limit / 2)}…${text.slice(1 - limit / 2)}`;
  // Copied, because a slice would keep the whole text in memory.
  return Buffer.from(ends).toString();
}
