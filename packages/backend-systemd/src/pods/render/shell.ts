/** Writes the bash files from which a Pod's script reads its settings. */

/**
 * These stand for addresses that are known only when the Pod has started. They can be part of any
 * text. No user's text can be mistaken for one, because NUL characters are refused.
 */
export const podIp = "\0pod_ip\0";
export const hostIp = "\0host_ip\0";

type Word = string | number | boolean;

/** Quotes a word, so that bash passes it on unchanged. */
function quote(word: Word): string {
  const text = String(word).replaceAll("'", String.raw`'\''`);
  const withAddresses = text.replaceAll(
    /\0(pod_ip|host_ip)\0/g,
    (_, name: string) => `'"$${name}"'`,
  );
  return `'${withAddresses}'`;
}

/** One line that calls a function of the script. */
export function call(name: string, ...words: readonly Word[]): string {
  return [name, ...words.map(quote)].join(" ");
}

/** Sets variables. A list becomes an array, and undefined an empty string. */
export function assignments(
  values: Readonly<Record<string, Word | readonly Word[] | undefined>>,
): string {
  const lines = Object.entries(values).map(([name, value]) =>
    typeof value === "object"
      ? `${name}=(${value.map(quote).join(" ")})`
      : `${name}=${quote(value ?? "")}`,
  );
  return `${lines.join("\n")}\n`;
}

/** Defines a function that makes these calls, and stops at the first that fails. */
export function steps(name: string, calls: readonly string[]): string {
  return `${name}() {\n  ${[...calls, "true"].join(" &&\n  ")}\n}\n`;
}

/** Returns `--name=value`, `--name` for true, and nothing for false or undefined. */
export function option(name: string, value: Word | undefined): readonly string[] {
  if (value === undefined || value === false) return [];
  return [value === true ? `--${name}` : `--${name}=${value}`];
}
