/** Builds a subject from a driver program. Its hooks use only the protocol and signals. */

import { createHash } from "node:crypto";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { copyDirectory } from "@engenho/sdk/files";
import { type RunningProgram, startProgram } from "@engenho/sdk/internal";
import { protectAddress, protectEnvironment } from "@engenho/sdk/internal";
import { CannotRunError } from "../cannot-run-error.ts";
import type { StoreContext, Subject } from "../subject.ts";
import { type ProgramSource, rememberSource } from "../subject-source.ts";
import { protectCommand, redactWords } from "./command-secrets.ts";
import { killGroups, whilePaused } from "./process-signals.ts";
import { splitCommand } from "./split-command.ts";
import { truncateEntry } from "./truncate-entry.ts";

/** Small, so that stores with few resources have several pages. */
const FIRST_PAGE_SIZE = 2;

/**
 * Unbuffered, Python would hide a missing flush, and would lose the rest of a write that a pause
 * interrupts.
 */
const environment = { ...process.env, PYTHONUNBUFFERED: undefined };

/**
 * The running programs of one subject. A store is identified by its directory, also when it lives
 * on a server.
 */
class Programs {
  readonly #command: readonly string[];
  readonly #template: string | undefined;
  readonly #running = new Map<RunningProgram, string>();

  constructor(command: readonly string[], template: string | undefined) {
    this.#command = command;
    this.#template = template;
  }

  addressOf(directory: string): string {
    const name = `conformance${createHash("sha256").update(directory).digest("hex").slice(0, 16)}`;
    return this.#template?.replaceAll("{store}", name) ?? directory;
  }

  async start(directory: string): Promise<RunningProgram> {
    const address = this.addressOf(directory);
    const program = await startProgram({
      command: this.#command,
      address,
      environment,
      firstPageSize: FIRST_PAGE_SIZE,
    });
    this.#running.set(program, directory);
    void program.ended.then(() => this.#running.delete(program));
    return program;
  }

  runningIn(directory: string): readonly RunningProgram[] {
    return [...this.#running].filter(([, own]) => own === directory).map(([program]) => program);
  }

  groupsIn(directory: string): readonly number[] {
    return this.runningIn(directory).map(({ pid }) => pid);
  }

  /** Starts a program for one action. */
  async use<Result>(
    directory: string,
    action: (program: RunningProgram) => Promise<Result>,
  ): Promise<Result> {
    const program = await this.start(directory);
    try {
      return await action(program);
    } finally {
      await program.driver.close();
    }
  }
}

/** Throws a CannotRunError if the program cannot open a store. */
export async function programSubject(source: ProgramSource): Promise<Subject> {
  const { exec, template } = source;
  if (process.platform === "win32") {
    throw new CannotRunError(
      "--exec pauses and kills process groups, which Windows lacks: run it in WSL or a container",
    );
  }
  const command = commandOf("--exec", exec);
  if (template?.includes("{store}") === false) {
    throw new CannotRunError(
      "--address must contain {store}, which the suite replaces with the name of each test store",
    );
  }
  if (template !== undefined) protectAddress(template);
  // The SDK shortens what a program prints, and must know the secrets before that.
  protectEnvironment(environment);
  const programs = new Programs(command, template);
  const methods = template === undefined ? new Set<string>() : await probeMethods(programs);
  const previous =
    source.previous === undefined
      ? undefined
      : new Programs(commandOf("--previous", source.previous), template);
  // A mistyped command must stop the run, and not only skip some checks.
  if (previous !== undefined) await probeMethods(previous);

  const open = async ({ directory }: StoreContext): Promise<StoreBackend> => {
    const program = await programs.start(directory);
    return await program.openBackend();
  };
  const copyFiles = (
    { directory }: StoreContext,
    survivor: StoreContext,
  ): Promise<StoreBackend> => {
    whilePaused(programs.groupsIn(directory), () => copyDirectory(directory, survivor.directory));
    return open(survivor);
  };
  const copyOnServer = async (
    { directory }: StoreContext,
    survivor: StoreContext,
  ): Promise<StoreBackend> => {
    const copy = (program: RunningProgram): Promise<void> =>
      program.request("copy", { to: programs.addressOf(survivor.directory) });
    // A second process could not open an exclusive store.
    const [running] = programs.runningIn(directory);
    await (running === undefined ? programs.use(directory, copy) : copy(running));
    return await open(survivor);
  };
  const cleanup = async ({ directory }: StoreContext): Promise<void> => {
    const destroy = (program: RunningProgram): Promise<void> => program.request("destroy", {});
    try {
      await programs.use(directory, destroy);
    } catch (error) {
      // The new version may refuse a store of the previous one.
      if (previous === undefined || !BackendError.is(error, "unsupported")) throw error;
      await previous.use(directory, destroy);
    }
  };

  const subject: Subject = {
    name: nameOf(command),
    open,
    reopen: open,
    ...(previous !== undefined && {
      openPrevious: async ({ directory }) => (await previous.start(directory)).openBackend(),
    }),
    ...(template === undefined && { crash: copyFiles }),
    ...(methods.has("copy") && { crash: copyOnServer }),
    ...(methods.has("destroy") && { cleanup }),
    kill: ({ directory }) => killGroups(programs.groupsIn(directory)),
    async fail({ directory }) {
      const running = programs.runningIn(directory);
      killGroups(programs.groupsIn(directory));
      await Promise.all(running.map(({ ended }) => ended));
    },
    damage: {
      truncate: ({ directory }, ref) =>
        programs.use(directory, ({ driver }) => truncateEntry(driver, ref, directory)),
    },
  };
  rememberSource(subject, source);
  return subject;
}

function commandOf(option: string, text: string): readonly string[] {
  const command = splitCommand(text);
  if (!command?.[0]) throw new CannotRunError(`${option} needs a command, with every quote closed`);
  protectCommand(command);
  return command;
}

/** Ends before the first flag, because any flag may have a secret, as `-p` may. */
function nameOf(command: readonly string[]): string {
  const firstFlag = command.findIndex((word) => word.startsWith("-"));
  const words = redactWords(firstFlag < 0 ? command : command.slice(0, firstFlag));
  return `driver program ${words.map((word) => basename(word)).join(" ")}`;
}

/** Opens one store to learn which optional methods the program has. */
async function probeMethods(programs: Programs): Promise<ReadonlySet<string>> {
  await using directory = await mkdtempDisposable(join(tmpdir(), "engenho-program-"));
  try {
    return await programs.use(directory.path, async (program) => {
      if (program.methods.has("destroy")) await program.request("destroy", {});
      return program.methods;
    });
  } catch (cause) {
    throw new CannotRunError(BackendError.from(cause).reason, { cause });
  }
}
