/** Opens a single store or a face of a cluster file. */
import { type StoreBackend } from "@engenho/sdk";
import type { Terminal } from "./command.ts";
import { type OpenOptions } from "./store-address.ts";
/**
 * Opens the store at an address: a path, `memory:`, `etcd://host:2379/prefix`, `kube:context`, `nomad://host:4646`, `systemd:` or
 * `cluster.yaml#face`.
 *
 * @throws BackendError `invalid_reference` for a malformed address, `unsupported` for a backend that is not installed,
 * and the backend's own errors.
 * @example
 * await using store = await openStore("./data");
 */
export declare function openStore(address: string, options?: OpenOptions): Promise<StoreBackend>;
/** Only commands that add resources say `create`: a mistyped path must not become a store. */
export type OpenMode = "create" | "existing";
/** The same for a command, with progress. */
export declare function openFor(terminal: Terminal, address: string, mode: OpenMode): Promise<StoreBackend>;
//# sourceMappingURL=open-store.d.ts.map