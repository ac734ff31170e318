/** Scheme names, and the schemes that belong to this project. */
/** The scheme of addresses that are plain paths. */
export declare const pathScheme = "dir";
/** An installed package with this prefix provides the scheme that the rest of its name spells. */
export declare const packagePrefix = "engenho-backend-";
/** The package of each built-in scheme. No installed package can take these over. */
export declare const builtInPackages: ReadonlyMap<string, string>;
/**
 * Built-in schemes that third parties may have used before this project did. They apply only if no
 * other plugin has the scheme.
 */
export declare const fallbackPackages: ReadonlyMap<string, string>;
/** Whether a plugin can have this name. */
export declare function isSchemeName(name: string): boolean;
/** The scheme without its colon, or undefined for a plain path. */
export declare function schemeOf(address: string): string | undefined;
/** Whether an address starts with a scheme, such as `redis:`, rather than being a plain path. */
export declare function hasScheme(address: string): boolean;
//# sourceMappingURL=schemes.d.ts.map