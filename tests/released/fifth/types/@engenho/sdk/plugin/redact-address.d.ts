/** Removes secrets from an address before it is shown. */
/**
 * Returns the address with `***` in place of a user and password, and of parameters whose names
 * suggest a secret.
 *
 * @example
 * redactAddress("redis://app:hunter2@host/shop?db=2"); // "redis://***@host/shop?db=2"
 */
export declare function redactAddress(address: string): string;
/**
 * Returns a message without the address's secrets. Use it on errors of client libraries, which
 * often quote a URL.
 */
export declare function redactMessage(message: string, address: string): string;
//# sourceMappingURL=redact-address.d.ts.map