/** Yields to the event loop, so that timers and I/O can run. */
/** Resolves on the next turn of the event loop. All callers in one turn share one promise. */
export declare function nextTurn(): Promise<void>;
//# sourceMappingURL=next-turn.d.ts.map