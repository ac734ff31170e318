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
  /** The values of `--backend`. */
  readonly backends?: readonly string[];
  /** Resolves when the process is told to end. A command that does not call it is ended at once, as every program is. */
  readonly untilEnded: () => Promise<void>;
}

/** The options that were given, by their long names. */
export type Options = Readonly<
  Record<string, string | boolean | readonly (string | boolean)[] | undefined>
>;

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
export class Findings extends Error {}

/** The command line is wrong. */
export class UsageError extends Error {}

/** The value of an option that takes one. */
export function textOption(options: Options, name: string): string | undefined {
  const value = options[name];
  return typeof value === "string" ? value : undefined;
}

/** The values of an option that may be given several times. */
export function listOption(options: Options, name: string): readonly string[] {
  const value = options[name];
  return Array.isArray(value) ? value.filter((one) => typeof one === "string") : [];
}

/** So many values, and no others. */
export function exactly(values: readonly string[], ...names: readonly string[]): readonly string[] {
  if (values.length === names.length) return values;
  throw new UsageError(`it takes ${names.join(" and ")}`);
}

export const filesOption: Option = {
  type: "string",
  short: "f",
  multiple: true,
  value: "FILE",
  help: "a file with manifests, a directory of such files, or - for the input; may be given several times",
};

export const namespaceOption: Option = {
  type: "string",
  short: "n",
  value: "NAME",
  help: "the namespace; default: default",
};

export const storeOption: Option = {
  type: "string",
  short: "s",
  value: "ADDRESS",
  help: "the store, or the http:// URL of engenho serve; default: the variable ENGENHO_STORE",
};

/** @throws UsageError If nothing says which store. */
export function addressOf(options: Options, { environment }: Terminal): string {
  const address = textOption(options, "store") ?? environment["ENGENHO_STORE"];
  if (address !== undefined && address !== "") return address;
  throw new UsageError("say which store: --store ./data, or ENGENHO_STORE=./data for all commands");
}
