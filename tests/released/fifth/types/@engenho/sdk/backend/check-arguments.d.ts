/** Runtime argument checks, for callers that do not use TypeScript. */
import type { DeleteOptions, ListOptions, LogOptions, ReadOptions, WatchOptions, WriteOptions } from "../contract/index.ts";
/** Checks that a format is a non-empty string. Throws TypeError otherwise. */
export declare function checkFormat(format: unknown): asserts format is string;
/** Checks that the argument named `what` is a Uint8Array. Throws TypeError otherwise. */
export declare function checkBytes(what: string, bytes: unknown): asserts bytes is Uint8Array;
/** Checks that the argument named `what` is a string. Throws TypeError otherwise. */
export declare function checkText(what: string, text: unknown): asserts text is string;
/** Checks the options of a read. Throws a TypeError that names the invalid option. */
export declare function checkReadOptions(options: ReadOptions): void;
/** Checks the options of a list. Throws a TypeError that names the invalid option. */
export declare function checkListOptions(options: ListOptions): void;
/** Checks the options of an apply or delete. Throws a TypeError that names the invalid option. */
export declare function checkWriteOptions(verb: "apply" | "delete", options: WriteOptions | DeleteOptions): void;
/** Checks the options of a watch. Throws a TypeError that names the invalid option. */
export declare function checkWatchOptions(options: WatchOptions): void;
/** Checks the options of logs. Throws a TypeError that names the invalid option. */
export declare function checkLogOptions(options: LogOptions): void;
//# sourceMappingURL=check-arguments.d.ts.map