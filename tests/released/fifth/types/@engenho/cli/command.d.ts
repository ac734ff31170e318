/** The types and options that all commands share. */
import type { ParseArgsOptionDescriptor } from "node:util";
import { UsageError } from "@engenho/sdk/internal";
/** A command's connection to its process: output, environment and signals. */
export interface Terminal {
    /** Writes a line of the result to standard output. */
    readonly print: (line: string) => void;
    /** Writes a message to standard error. */
    readonly log: (line: string) => void;
    /**
     * Replaces the progress line, or clears it if `line` is empty. Missing if standard error is not a
     * terminal.
     */
    readonly status?: (line: string) => void;
    readonly environment: NodeJS.ProcessEnv;
    /** The values of `--backend`. */
    readonly backends?: readonly string[];
    /**
     * Resolves on the first Ctrl-C or termination signal. Until a command calls it, a signal
     * terminates the process at once.
     */
    readonly untilInterrupted: () => Promise<void>;
}
/** The parsed options, by long name. */
export type Options = Readonly<Record<string, string | boolean | readonly (string | boolean)[] | undefined>>;
export interface Option extends ParseArgsOptionDescriptor {
    /** The placeholder for its value in the help text. */
    readonly value?: string;
    /** The allowed values. */
    readonly choices?: readonly string[];
    readonly help: string;
}
export interface Command {
    readonly name: string;
    /** The arguments, for the help text: `KIND [NAME...]`. */
    readonly usage: string;
    readonly help: string;
    readonly options: Readonly<Record<string, Option>>;
    /** Typical arguments, for the help text. */
    readonly examples?: readonly string[];
    /**
     * Whether `run` receives all arguments unparsed, to pass to another program. `options` then only
     * serves shell completion.
     */
    readonly passesArguments?: true;
    readonly run: (values: readonly string[], options: Options, terminal: Terminal) => Promise<void>;
}
/** A check completed and found differences or problems. The exit code is 3. */
export declare class Findings extends Error {
}
export { UsageError };
/** Returns the value of a string option. */
export declare function textOption(options: Options, name: string): string | undefined;
/** Returns the values of a repeatable option. */
export declare function listOption(options: Options, name: string): readonly string[];
/** @throws UsageError unless there is exactly one value for each name. */
export declare function exactly(values: readonly string[], ...names: readonly string[]): readonly string[];
export declare const namespaceOption: Option;
export declare const storeOption: Option;
/** @throws UsageError if neither the option nor the variable names a store. */
export declare function addressOf(options: Options, { environment }: Terminal): string;
//# sourceMappingURL=command.d.ts.map