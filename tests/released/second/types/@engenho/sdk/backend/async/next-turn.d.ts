/** Lets the event loop turn once: timers, and answers from outside, come before what waits for it. */
/** Resolves in the next turn: at once for everybody who waits for it, as if nobody had waited. */
export declare function nextTurn(): Promise<void>;
//# sourceMappingURL=next-turn.d.ts.map