/** Work that can run synchronously or with pauses between its steps. */
/** The caller may pause at each `yield`. */
export type Steps<T> = Generator<undefined, T, undefined>;
/** Runs all steps without pausing. */
export declare function atOnce<T>(steps: Steps<T>): T;
//# sourceMappingURL=steps.d.ts.map