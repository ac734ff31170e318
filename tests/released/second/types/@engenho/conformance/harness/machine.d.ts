/** Tells a slow machine from a store that hangs: by how long a piece of bare work takes. */
/** Says, in words, how slow the machine is at this moment; undefined where it is not. */
export type MeasureSlowness = () => string | undefined;
/** Works for a tenth of a second of the processor, and compares that with the time that went by. */
export declare function measureSlowness(): string | undefined;
//# sourceMappingURL=machine.d.ts.map