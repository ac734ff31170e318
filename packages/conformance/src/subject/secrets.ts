/** Knows the addresses that the suite was given, and masks their passwords and tokens. */

import { redactAddress, redactMessage } from "@engenho/sdk";

// A subject may import another copy of this package than the one that runs it.
const key: unique symbol = Symbol.for("engenho.conformance.addresses");
const addresses = ((globalThis as { [key]?: Set<string> })[key] ??= new Set());

/** A subject can keep its address to itself, so these are masked in any text. */
const urlPassword = /(?<=\/\/)[^\s/:]{0,256}:(?!\d+["',;?])[^\s/]{1,4096}(?=@)/g;
const passwordParameter = /(?<=[?&;:][\w.-]{0,32}(?:password|pwd|secret|token)=)[^\s&;"']+/gi;

/** Dropping this many characters beside a cut removes what is left of a secret that it split. */
export const longestSecret = 4_096;

/** Unlike `redactAddress`, this also masks a parameter right after the scheme. */
export function maskedAddress(address: string): string {
  return redactMessage(address, address);
}

/** From now on, the secrets of this address are masked. */
export function protectAddress(address: string): void {
  if (maskedAddress(address) !== address) addresses.add(address);
}

/** Masks secrets where they stand in an address. */
export function maskAddresses(text: string): string {
  let masked = text;
  for (const address of addresses) {
    for (const spelling of [address, redactAddress(address)])
      masked = masked.replaceAll(spelling, () => maskedAddress(address));
  }
  return masked.replaceAll(urlPassword, "***").replaceAll(passwordParameter, "***");
}

/** Also masks the secrets of protected addresses where they stand alone. */
export function maskSecrets(text: string): string {
  let masked = text;
  for (const address of addresses) masked = redactMessage(masked, address);
  return maskAddresses(masked);
}
