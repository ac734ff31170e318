/** Validating, ordering, keying and formatting references. */
export * from "./check-reference.ts";
export * from "./compare-references.ts";
export * from "./format-reference.ts";
export * from "./reference-key.ts";
//# sourceMappingURL=index.d.ts.map