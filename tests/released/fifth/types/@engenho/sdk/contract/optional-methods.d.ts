/** The one list of a StoreBackend's optional methods, for code that passes them on. */
import type { StoreBackend } from "./store-backend.ts";
/** The name of a method that a StoreBackend may lack. */
export type OptionalMethod = {
    [Name in keyof StoreBackend]-?: undefined extends StoreBackend[Name] ? Name : never;
}[keyof StoreBackend];
/** The names of all optional methods. */
export declare const optionalMethods: readonly OptionalMethod[];
//# sourceMappingURL=optional-methods.d.ts.map