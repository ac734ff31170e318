/** Watches what a requirement leaves behind: timers, sockets, servers, watchers, children, workers. */
import { type RequirementScope } from "./requirement-scope.ts";
/** Something that lives until it is closed. */
export interface LiveHandle {
    /** For messages: `a timer`. */
    readonly what: string;
    /** Remembers where it was made; formatted only if it leaks. */
    readonly origin: {
        readonly stack?: string;
    };
    /** Asked where no destruction is announced in time. */
    readonly isAlive?: () => boolean;
    readonly timer?: NodeJS.Timeout;
}
/** Begins to note the handles of every scope, until the returned function is called. */
export declare function trackHandles(): () => void;
/** One line for each handle of a scope that is still alive: `a timer made at src/driver.ts:12:5`. */
export declare function leakedHandles(scope: RequirementScope): string[];
/** The timers that a scope's own code has set. */
export declare function pendingTimers({ handles }: RequirementScope): readonly NodeJS.Timeout[];
/** Stops following a scope whose result stands. */
export declare function forgetHandles(scope: RequirementScope): void;
//# sourceMappingURL=handle-tracker.d.ts.map