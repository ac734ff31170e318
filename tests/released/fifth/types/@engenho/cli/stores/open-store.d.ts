/** Opens a single store or a face of a cluster file. */
import { type StoreBackend } from "@engenho/sdk";
import { type FacePlan } from "../cluster-file/read-cluster-file.ts";
import type { Terminal } from "../command.ts";
import { type OpenMode, type OpenOptions, type OpenPurpose } from "./open-options.ts";
/**
 * Opens the store at an address: a path, `memory:`, `etcd://host:2379/prefix`, `kube:context`,
 * `nomad://host:4646`, `systemd:`, `cluster.yaml#face`, or an address of a plugin.
 *
 * @throws BackendError `invalid_reference` for a malformed address, `unsupported` for a backend
 *   that is not installed, and the backend's own errors.
 * @example
 * await using store = await openStore("./data");
 */
export declare function openStore(address: string, options?: OpenOptions): Promise<StoreBackend>;
/** Opens a store for a command, and shows progress and warnings. */
export declare function openFor(terminal: Terminal, address: string, mode: OpenMode, purpose?: OpenPurpose): Promise<StoreBackend>;
/**
 * Warns of the units that were changed outside the store. What a command reads from the store does
 * not show those changes.
 */
export declare function warnOfDrift(terminal: Terminal, store: Pick<StoreBackend, "diagnostics">): void;
/** Like {@link openFor}, for a face that has already been read. */
export declare function openFaceFor(terminal: Terminal, plan: FacePlan, mode: OpenMode, purpose: OpenPurpose): Promise<StoreBackend>;
//# sourceMappingURL=open-store.d.ts.map