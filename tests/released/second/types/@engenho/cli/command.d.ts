/** What a command of `engenho` is. */
import type { ParseArgsOptionDescriptor } from "node:util";
/** Where a command writes, and what it is told from outside. */
export interface Terminal {
    /** Writes a line of the answer. */
    readonly print: (line: string) => void;
    /** Writes a line for people beside the answer. */
    readonly tell: (line: string) => void;
    /** Replaces the line of progress; an empty one removes it. Missing where the output is a log. */
    readonly status?: (line: string) => void;
    readonly environment: NodeJS.ProcessEnv;
    /** Resolves when the process is told to end. A command that does not call it is ended at once, as every program is. */
    readonly untilEnded: () => Promise<void>;
}
/** The options that were given, by their long names. */
export type Options = Readonly<Record<string, string | boolean | readonly (string | boolean)[] | undefined>>;
export interface Option extends ParseArgsOptionDescriptor {
    /** What stands for its value in the help. */
    readonly value?: string;
    /** The only values that it takes. */
    readonly choices?: readonly string[];
    readonly help: string;
}
export interface Command {
    readonly name: string;
    /** What follows the name: `KIND [NAME...]` */
    readonly usage: string;
    readonly help: string;
    readonly options: Readonly<Record<string, Option>>;
    /** Whether `run` gets all arguments unparsed, for another program. */
    readonly passesArguments?: true;
    readonly run: (values: readonly string[], options: Options, terminal: Terminal) => Promise<void>;
}
/** A check ran to its end and found something. */
export declare class Findings extends Error {
}
/** The command line is wrong. */
export declare class UsageError extends Error {
}
/** The value of an option that takes one. */
export declare function textOption(options: Options, name: string): string | undefined;
/** The values of an option that may be given several times. */
export declare function listOption(options: Options, name: string): readonly string[];
/** So many values, and no others. */
export declare function exactly(values: readonly string[], ...names: readonly string[]): readonly string[];
export declare const filesOption: Option;
export declare const namespaceOption: Option;
export declare const storeOption: Option;
/** @throws UsageError If nothing says which store. */
export declare function addressOf(options: Options, { environment }: Terminal): string;
//# sourceMappingURL=command.d.ts.map