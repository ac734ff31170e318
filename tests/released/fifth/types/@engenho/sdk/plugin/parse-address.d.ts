/** Splits an address into its scheme, target and typed query parameters. */
import type { ParameterType } from "./parameter-types.ts";
/** The parts of `scheme:target?name=value`. */
export interface ParsedAddress<Parameters> {
    /** The text before the first colon. */
    readonly scheme: string;
    /** The text between the colon and the question mark, not decoded: `//host:6379/shop`. */
    readonly target: string;
    /**
     * The parameters that the address has. The others are absent, so this can be spread over
     * defaults.
     */
    readonly parameters: Partial<Parameters>;
}
/**
 * Parses an address for a plugin. Unlike `new URL`, it accepts several hosts, and it refuses
 * parameters that the plugin does not know.
 *
 * @throws BackendError `invalid_reference` for an unknown, repeated or invalid parameter. The
 *   message never has a value in it.
 * @example
 * const { target, parameters } = parseAddress("redis://host/shop?db=2", { db: parameter.integer });
 * // target is "//host/shop", and parameters is { db: 2 }
 */
export declare function parseAddress<Parameters extends object>(address: string, types: {
    readonly [Name in keyof Parameters]: ParameterType<Parameters[Name]>;
}): ParsedAddress<Parameters>;
//# sourceMappingURL=parse-address.d.ts.map