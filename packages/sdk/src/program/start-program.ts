/** Starts a driver program and performs the `open` handshake. */

import { basename } from "node:path";
import { type BackendOptions, createBackend, type Driver } from "../backend/index.ts";
import { BackendError, type StoreBackend } from "../contract/index.ts";
import { Connection } from "./connection.ts";
import { optionalField, requiredField } from "./fields.ts";
import { isJsonObject, type JsonObject } from "./message-reader.ts";
import { PAGE_SIZE } from "./paging.ts";
import { ProcessGroup } from "./process-group.ts";
import { programDriver } from "./program-driver.ts";
import { ProtocolError } from "./protocol-error.ts";

const PROTOCOL = 1;

/** Which program to run, and which store it opens. */
export interface ProgramOptions {
  /** The executable and its arguments, such as `["python3", "driver.py"]`. No shell is used. */
  readonly command: readonly string[];
  /** Sent in `open`, not on the command line. Only the program interprets it. */
  readonly address: string;
  /** Whether the program may create the store. Default: true. */
  readonly create?: boolean;
  /** As for `createBackend`. Default: none. */
  readonly defaultNamespace?: string | undefined;
  /** The program's working directory. Default: this process's. */
  readonly cwd?: string | undefined;
  /**
   * The program's environment. `ENGENHO_DRIVER_LOG=1` in it copies the program's stderr to ours.
   * Default: `process.env`.
   */
  readonly environment?: Record<string, string | undefined> | undefined;
  /**
   * How long the oldest open request may wait for its response, and the program may take to exit,
   * in milliseconds. It is killed after that. Default: 30,000.
   */
  readonly timeoutMs?: number;
  /**
   * The number of entries in the first page of `load` and `replaceAll`. It doubles with each page,
   * up to 500. Default: 500.
   */
  readonly firstPageSize?: number;
}

/** A program that has opened its store. Most callers want {@link openProgramBackend} instead. */
export interface RunningProgram {
  /** The id of the program's process, and of its process group. */
  readonly pid: number;
  /** The optional methods that it has named. */
  readonly methods: ReadonlySet<string>;
  /** Sends requests to it. `close` ends the program. */
  readonly driver: Driver;
  /** Resolves when all of its processes are gone. */
  readonly ended: Promise<void>;
  /** Sends a request that is not part of a Driver, such as `destroy`, and ignores the result. */
  request(method: string, params: object): Promise<void>;
  /** Loads the store and returns it as a backend, which owns the program from then on. */
  openBackend(): Promise<StoreBackend>;
}

interface Handshake extends Pick<BackendOptions, "name"> {
  readonly capabilities: NonNullable<BackendOptions["capabilities"]>;
  readonly methods: ReadonlySet<string>;
  readonly pollMs: number;
}

/**
 * Starts a program and has it open a store.
 *
 * @throws BackendError The program's own error, or `unavailable` if it cannot be started or breaks
 *   the protocol.
 */
export async function startProgram(options: ProgramOptions): Promise<RunningProgram> {
  const {
    command,
    address,
    create = true,
    timeoutMs = 30_000,
    firstPageSize = PAGE_SIZE,
  } = options;
  if (!command[0]) throw new TypeError("command must name a program");
  if (!(timeoutMs > 0 && timeoutMs < 2 ** 31))
    throw new TypeError("timeoutMs must be a positive number below 2 ** 31");
  const group = new ProcessGroup(command, options);
  // Later arguments may hold secrets.
  const label = command
    .slice(0, 2)
    .filter((word) => !/^-|[=@]/.test(basename(word)))
    .map((word) => basename(word))
    .join(" ");
  const connection = new Connection(group, `"${label}"`, address, timeoutMs);
  let handshake: Handshake;
  try {
    handshake = await connection.request(
      "open",
      { protocols: [PROTOCOL], address, create },
      parseHandshake,
    );
  } catch (error) {
    // The first error is the one that explains the problem.
    await connection.close().catch(() => {});
    throw openError(error);
  }
  const { name, capabilities, methods, pollMs } = handshake;
  const pid = group.child.pid ?? 0;
  const driver = programDriver(connection, { methods, pollMs, firstPageSize, pid });
  return {
    pid,
    methods,
    driver,
    ended: group.ended.then(() => {}),
    request: (method, params) => connection.request(method, params, () => {}),
    async openBackend() {
      try {
        return await createBackend(driver, {
          name,
          capabilities,
          defaultNamespace: options.defaultNamespace,
        });
      } catch (cause) {
        if (!(cause instanceof TypeError)) throw cause;
        const reason = `the driver program "${label}" sent an invalid response to open: ${cause.message}`;
        throw new BackendError("unsupported", reason, { verb: "open", cause });
      }
    },
  };
}

function parseHandshake(result: JsonObject): Handshake {
  const protocol = requiredField(result, "protocol", "number");
  if (protocol !== PROTOCOL)
    throw new ProtocolError(`"protocol" is ${protocol}, but this host supports only ${PROTOCOL}`);
  const pollMs = optionalField(result, "pollMs", "number") || 1_000;
  if (pollMs < 1 || pollMs >= 2 ** 31)
    throw new ProtocolError('"pollMs" must be between 1 and 2147483647');
  return {
    name: requiredField(result, "name", "string"),
    // createBackend validates them.
    capabilities: withoutNulls(
      optionalField(result, "capabilities", "object") ?? {},
    ) as Handshake["capabilities"],
    methods: new Set(optionalField(result, "methods", "list of strings")),
    pollMs,
  };
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (!isJsonObject(value)) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== null);
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutNulls(field)]));
}

function openError(cause: unknown): BackendError {
  if (BackendError.is(cause)) return BackendError.from(cause, { verb: "open" });
  const details = { verb: "open", outcome: "none", retryable: false, cause } as const;
  return new BackendError("unavailable", (cause as Error).message, details);
}
