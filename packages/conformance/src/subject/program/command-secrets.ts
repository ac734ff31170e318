/** Finds the secrets in the command of `--exec`. */

import { redactAddress } from "@engenho/sdk";
import {
  isSecretValue,
  maskValues,
  protectAddress,
  protectValue,
  shellQuote,
} from "@engenho/sdk/internal";
import { splitCommand } from "./split-command.ts";

/** From now on, the secrets among these words are masked wherever they stand. */
export function protectCommand(words: readonly string[]): void {
  for (const [index, word] of words.entries()) {
    const { name, value } = settingAt(words, index);
    protectValue(name, value);
    // The space makes `--password=…` a parameter.
    protectAddress(word.startsWith("-") ? ` ${word}` : word);
    protectCommand(scriptIn(words, index));
  }
}

/** Returns the words with `***` in place of each secret, however short it is. */
export function redactWords(words: readonly string[]): string[] {
  return words.map((word, index) => {
    const { name, value } = settingAt(words, index);
    if (isSecretValue(name, value)) return `${word.slice(0, word.length - value.length)}***`;
    if (scriptIn(words, index).length > 0) return redactCommand(word);
    return maskValues(redactAddress(` ${word}`).replace(/^ /, ""));
  });
}

/** Returns the command as it was typed, unless it has a secret. */
export function redactCommand(command: string): string {
  const words = splitCommand(command) ?? [];
  const shown = redactWords(words);
  if (shown.every((word, index) => word === words[index])) return command;
  return shown.map((word) => (/[\s'"\\]|^$/.test(word) ? shellQuote(word) : word)).join(" ");
}

/** Reads a word as the value in `--name value`, or as `--name=value` or `NAME=value`. */
function settingAt(
  words: readonly string[],
  index: number,
): { readonly name: string; readonly value: string } {
  const [previous = "", word = ""] = [words[index - 1], words[index]];
  const followsFlag = /^-[\w.-]+$/.test(previous) && !word.startsWith("--");
  if (followsFlag && isSecretValue(previous, word)) return { name: previous, value: word };
  const [, name, value] = /^([\w.-]+)=(.*)$/s.exec(word) ?? [];
  if (name !== undefined && value !== undefined) return { name, value };
  return { name: followsFlag ? previous : "", value: word };
}

/** The words of the script in `sh -c SCRIPT`, or none. */
function scriptIn(words: readonly string[], index: number): readonly string[] {
  const isScript = /^-[a-z]*c$/.test(words[index - 1] ?? "");
  return (isScript ? splitCommand(words[index] ?? "") : undefined) ?? [];
}
