/** Refuses arguments of a wrong type, which TypeScript's users meet only by accident. */
import type { ListOptions, ReadOptions, WatchOptions, WriteOptions } from "../contract/index.ts";
/** @throws TypeError naming the argument. */
export declare function checkFormat(format: unknown): asserts format is string;
/** @throws TypeError naming the argument. */
export declare function checkBytes(what: string, bytes: unknown): asserts bytes is Uint8Array;
/** @throws TypeError naming the argument. */
export declare function checkText(what: string, text: unknown): asserts text is string;
/** @throws TypeError naming the option. */
export declare function checkReadOptions(options: ReadOptions): void;
/** @throws TypeError naming the option. */
export declare function checkListOptions(options: ListOptions): void;
/** @throws TypeError naming the option. */
export declare function checkWriteOptions(verb: "apply" | "delete", options: WriteOptions): void;
/** @throws TypeError naming the option. */
export declare function checkWatchOptions(options: WatchOptions): void;
//# sourceMappingURL=check-arguments.d.ts.map