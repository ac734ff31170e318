/** Types shared by the `engenho-fs` commands. */

import type { PromisedDurability } from "../evidence/admission.ts";
import type { Lines } from "./layout-lines.ts";

/** 0: success. 1: the check failed. 2: the check could not be run. */
export type ExitStatus = 0 | 1 | 2;

/** Options that only some commands accept. */
export type CommandOption = "profile" | "durability" | "force";

/** The parsed arguments of a command. */
export interface Request {
  readonly root: string;
  /** The value of `--durability`, if given. */
  readonly durability: PromisedDurability | undefined;
  /** The path of a profile. */
  readonly profile: string | undefined;
  /** Whether an existing profile is replaced. */
  readonly force: boolean;
}

/** The result of a command, as text and as JSON. */
export interface CommandResult {
  readonly status: ExitStatus;
  readonly lines: Lines;
  /** For `--json`. */
  readonly data: object;
}

/** One command of `engenho-fs`. */
export interface Command {
  readonly name: string;
  /** A short description for the help text. */
  readonly summary: string;
  /** The options that the command accepts. Others are a usage error. */
  readonly options: readonly CommandOption[];
  readonly needsProfile: boolean;
  /** @throws BackendError if the check cannot be run; UsageError for invalid arguments. */
  run(request: Request): Promise<CommandResult>;
}
