/** Opens a store through a driver program. */
import type { StoreBackend } from "../contract/index.ts";
import { type ProgramOptions } from "./start-program.ts";
/**
 * Starts a program that speaks the driver protocol, and returns its store. Closing the store ends
 * the program. If the program dies, the store fails and must be opened again.
 *
 * @throws BackendError The program's own error, such as `locked`, or `unavailable` if it cannot be
 *   started or breaks the protocol.
 * @example
 * await using store = await openProgramBackend({
 *   command: ["python3", "driver.py"],
 *   address: "/var/lib/shop",
 * });
 */
export declare function openProgramBackend(options: ProgramOptions): Promise<StoreBackend>;
//# sourceMappingURL=open-program-backend.d.ts.map