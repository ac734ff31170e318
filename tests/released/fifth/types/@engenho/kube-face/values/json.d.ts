/** JSON values. Numbers that a double cannot hold exactly keep their source text. */
/** The result of `JSON.rawJSON`. `JSON.stringify` writes its text unchanged. */
interface ExactNumber {
    readonly rawJSON: string;
}
export type Json = string | number | boolean | null | ExactNumber | readonly Json[] | JsonObject;
export interface JsonObject {
    [key: string]: Json | undefined;
}
/** @throws SyntaxError */
export declare function parseJson(text: string): Json;
export declare function isObject(value: unknown): value is JsonObject;
export declare function isList(value: unknown): value is readonly Json[];
/** Deep equality. The order of an object's fields does not matter. */
export declare function isSame(a: Json | undefined, b: Json | undefined): boolean;
/** JSON with sorted keys. Equal values give equal strings, so the result can be a Map key. */
export declare function canonicalJson(value: Json | undefined): string;
/** Returns a string unchanged, any other value as JSON, and `""` for undefined. */
export declare function plainText(value: Json | undefined): string;
/** Returns a copy without the named fields. */
export declare function omit(object: JsonObject, ...names: readonly string[]): JsonObject;
/** Returns a copy with only the named fields. */
export declare function pick(object: JsonObject, ...names: readonly string[]): JsonObject;
/** Returns a copy with each value mapped. A field is dropped if `map` returns undefined. */
export declare function mapValues(object: JsonObject, map: (value: Json, name: string) => Json | undefined): JsonObject;
/**
 * Returns a copy of a Kubernetes object with these fields set in its metadata. An undefined value
 * removes the field.
 */
export declare function withMetadata(object: JsonObject, fields: JsonObject): JsonObject;
/** `string`, `number`, `boolean`, `array`, `object` or `null` */
export declare function jsonTypeOf(value: Json): string;
export {};
//# sourceMappingURL=json.d.ts.map