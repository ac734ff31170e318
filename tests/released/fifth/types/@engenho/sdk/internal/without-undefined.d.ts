/** Builds option objects from values that may be missing. */
/** Returns a copy without the properties whose value is undefined. */
export declare function withoutUndefined<Options extends object>(options: Options): {
    [Name in keyof Options]?: Exclude<Options[Name], undefined>;
};
//# sourceMappingURL=without-undefined.d.ts.map