/** Makes untrusted text safe to print. */
/**
 * Replaces control characters with `\u` escapes, so that a resource's name cannot control the
 * terminal.
 */
export declare function visible(text: string): string;
//# sourceMappingURL=visible.d.ts.map