/** Starts a child process that uses one of this process's stores. */

import { hasProcessGroups, killGroups } from "../../subject/program/process-signals.ts";
import { currentScope, noteProgress } from "../leaks/requirement-scope.ts";
import { ExcusedTimeout, OtherStoreSignal } from "../skip-signal.ts";
import { recoveryTimeoutMs } from "../timing/result-timeout.ts";
import type { FromChild, Refusal, Target, ToChild } from "./messages.ts";
import { spawnNode } from "./spawn-node.ts";

export interface ChildOptions<Reply> {
  /** Gets each reply. A reply also counts as progress of the check. */
  readonly onReply: (reply: Reply) => void;
  /** No file can grow beyond this many bytes, rounded down to blocks of 512. Not on Windows. */
  readonly fileSizeLimit?: number | undefined;
  /** A command that gets Node's command line as its last arguments, and keeps its descriptors. */
  readonly wrapper?: readonly string[];
  /** If the child ends by itself, the processes that its subject has started are not killed. */
  readonly sparesHelpers?: boolean;
  /** The child has one of its own to kill, so it is asked to end instead of being killed. */
  readonly endsItself?: boolean;
}

/** A child that has loaded the subject, and has proved that its stores are the parent's. */
export interface Child<Request> {
  send(request: Request): void;
  /** Resolves after the last reply. It never rejects. */
  readonly ended: Promise<Ending>;
  /** Kills the child and what it has started, and waits for its end. */
  stop(): Promise<void>;
}

/** A store for which child processes can be started. */
export interface ChildStarter {
  /**
   * Closes the handle, and starts a module that calls `serveParent` in a child process. The child
   * is stopped when the requirement ends, at the latest.
   *
   * @param entry The URL of the module's source, such as `new URL("./child.ts", import.meta.url)`.
   */
  startChild<Request, Reply>(entry: URL, options: ChildOptions<Reply>): Promise<Child<Request>>;
}

interface Ending {
  readonly signal: NodeJS.Signals | null;
  /** Such as "the process ended (SIGSEGV)". If Node crashed, its error follows. */
  readonly description: string;
}

/** What to do about a child that is of no use. These are the excuses of its check. */
const childRemedies: Readonly<Record<Refusal["cause"], string>> = {
  import:
    "the child runs in plain Node, without vitest's aliases, mocks and inject(): keep the subject in a module of its own, and pass an address to it in an environment variable",
  "other-store":
    "each import of the subject must lead to the same stores, outside the process's memory, unless DUR-001 is a known failure: create a directory or server only once, and pass its address on in an environment variable",
};

/** Whether this excuse says that a child process was of no use. */
export function isChildRemedy(excuse: string | undefined): boolean {
  return Object.values(childRemedies).some((remedy) => remedy === excuse);
}

const problems: Readonly<Record<Refusal["cause"], string>> = {
  import: "a child process cannot import the subject",
  "other-store": "a child process has another store",
};

/** How long Node may take to start and to import the subject. */
const maxStartUpMs = 120_000;

/** Enough for the report of an uncaught error. */
const maxStderrLength = 16_384;

/**
 * Starts a module that calls `serveParent`. If the child cannot import the subject or has another
 * store, this makes the check inconclusive.
 *
 * @param signal Stops the child.
 */
export async function startChild<Request, Reply>(
  entry: URL,
  target: Target,
  options: ChildOptions<Reply>,
  signal: AbortSignal,
): Promise<Child<Request>> {
  signal.throwIfAborted();
  const scope = currentScope();
  const startUp = new StartUp();
  let helpers: readonly number[] = [];
  const wrapper = [...limitCommand(options.fileSizeLimit), ...(options.wrapper ?? [])];
  const node = spawnNode<ToChild<Request>>(
    entry,
    { stdout: "ignore", stderr: "pipe", leadsGroup: hasProcessGroups, wrapper },
    (message: FromChild<Reply>) => {
      noteProgress(scope);
      if (message.type === "reply") options.onReply(message.reply);
      else if (message.type === "helpers") helpers = message.helpers;
      else if (message.type === "loaded") startUp.noteLoaded();
      else startUp.end(message.type === "refused" ? message.refusal : undefined);
    },
  );
  const child = node.process;
  let isKilled = false;
  const kill = (): void => {
    if (isKilled || child.pid === undefined) return;
    isKilled = true;
    if (options.endsItself === true) node.disconnect();
    // A driver program has its own process group, and may be the one that hangs.
    else if (hasProcessGroups) killGroups([...helpers, child.pid]);
    else child.kill("SIGKILL");
    // A process that has escaped may hold the pipe open.
    child.stderr?.destroy();
  };
  signal.addEventListener("abort", kill);
  if (options.sparesHelpers !== true) child.on("exit", kill);

  let stderr = "";
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    stderr = (stderr + text).slice(-maxStderrLength);
  });
  const ended = new Promise<Ending>((resolve) => {
    child.on("error", (error) => resolve({ signal: null, description: error.message }));
    child.on("close", (code, by) => {
      const crash = by === null ? /^\w*Error\b.*$/m.exec(stderr)?.[0] : undefined;
      const description = `the process ended (${by ?? code})${crash ? `: ${crash}` : ""}`;
      resolve({ signal: by, description });
    });
  }).then((ending) => {
    isKilled = true; // Its process id may be reused from now on.
    signal.removeEventListener("abort", kill);
    startUp.fail(ending.description);
    return ending;
  });
  const stop = async (): Promise<void> => {
    kill();
    await ended;
  };

  node.send({ type: "target", target });
  const refusal = await startUp.result;
  if (refusal === undefined)
    return { send: (request) => node.send({ type: "request", request }), ended, stop };
  await stop();
  signal.throwIfAborted();
  const { cause, reason } = refusal;
  const Signal = cause === "other-store" ? OtherStoreSignal : ExcusedTimeout;
  throw new Signal(`${problems[cause]}: ${reason}`, childRemedies[cause]);
}

/** Node cannot set a limit itself. This one is soft, so that it can be lifted, and in blocks. */
function limitCommand(bytes: number | undefined): string[] {
  if (bytes === undefined) return [];
  // Node ignores the signal of this limit by itself, but another runtime may die of it.
  return ["sh", "-c", `trap '' XFSZ; ulimit -S -f ${Math.floor(bytes / 512)} && exec "$@"`, "sh"];
}

/** Starting a child is the suite's work, so it has its own time limit instead of the check's. */
class StartUp {
  readonly #result = Promise.withResolvers<Refusal | undefined>();
  readonly #timer: NodeJS.Timeout;
  #stage: Refusal["cause"] = "import";
  #leftMs = maxStartUpMs;

  constructor() {
    const tickMs = Math.min(1_000, (currentScope()?.timeoutMs ?? Infinity) / 4);
    this.#timer = setInterval(() => {
      noteProgress();
      this.#leftMs -= tickMs;
      if (this.#leftMs <= 0) this.fail("it did not answer in time");
    }, tickMs);
  }

  /** Undefined if the child is ready. */
  get result(): Promise<Refusal | undefined> {
    return this.#result.promise;
  }

  noteLoaded(): void {
    this.#stage = "other-store";
    this.#leftMs = recoveryTimeoutMs();
  }

  fail(reason: string): void {
    const action = this.#stage === "import" ? "" : " while it looked for this process's store";
    this.end({ cause: this.#stage, reason: reason + action });
  }

  end(refusal: Refusal | undefined): void {
    clearInterval(this.#timer);
    this.#result.resolve(refusal);
  }
}
