/** Reads an option whose `true` turns a protection off. */

/** A program without types may pass a variable's text, and "false" must not count as true. */
export function isSwitchedOn(value: unknown): boolean {
  return Boolean(value) && !/^(?:false|no|off|0)$/i.test(String(value));
}
