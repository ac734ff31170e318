/** The error for an address that cannot be used. */
import { BackendError } from "../contract/index.ts";
/**
 * Creates the `invalid_reference` error that a plugin's `parse` throws.
 *
 * @param reason What is wrong and what to write instead. Do not include the address, which may hold
 *   a password.
 */
export declare function invalidAddress(reason: string): BackendError;
//# sourceMappingURL=invalid-address.d.ts.map