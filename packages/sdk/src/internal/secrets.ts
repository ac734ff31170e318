/** Knows the addresses that a command was given, and masks their secrets in its output. */

import { redactAddress, redactMessage } from "../plugin/index.ts";
import { maskValues } from "../plugin/secret-values.ts";

// A subject may import another copy of the suite, of any release, than the one that runs it.
const key: unique symbol = Symbol.for("engenho.conformance.addresses");
const addresses = ((globalThis as { [key]?: Set<string> })[key] ??= new Set());

/** The options whose values have the form `name=value`, and are no addresses. */
const assignments = ["--backend", "--selector", "-l"];

/** From now on, the secrets of this address are masked. */
export function protectAddress(address: string): void {
  if (redactAddress(address) !== address) addresses.add(address);
}

/** For an address whose plugin has shown that it has no secret. */
export function unprotectAddress(address: string): void {
  addresses.delete(address);
}

/** Almost any argument may be an address that an error message is about to quote. */
export function protectArguments(args: readonly string[]): void {
  for (const [index, arg] of args.entries()) {
    if (assignments.some((name) => args[index - 1] === name || arg.startsWith(name))) continue;
    protectAddress(arg.replace(/^(?:--store=|-s)/, ""));
  }
}

/** Masks the protected addresses in a text. */
export function maskAddresses(text: string): string {
  let masked = text;
  // One address may be the start of another.
  for (const address of [...addresses].sort((a, b) => b.length - a.length))
    masked = masked.replaceAll(address, () => redactAddress(address));
  return masked;
}

/** Also masks their secrets where they stand alone, and those of variables and flags. */
export function maskSecrets(text: string): string {
  let masked = maskAddresses(text);
  for (const address of addresses) masked = redactMessage(masked, address);
  return maskValues(masked);
}
