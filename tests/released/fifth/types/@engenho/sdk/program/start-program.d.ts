/** Starts a driver program and performs the `open` handshake. */
import { type Driver } from "../backend/index.ts";
import { type StoreBackend } from "../contract/index.ts";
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
/**
 * Starts a program and has it open a store.
 *
 * @throws BackendError The program's own error, or `unavailable` if it cannot be started or breaks
 *   the protocol.
 */
export declare function startProgram(options: ProgramOptions): Promise<RunningProgram>;
//# sourceMappingURL=start-program.d.ts.map