/** Turns the address of a single store into a backend's options, and opens that backend. */
import { type StoreBackend } from "@engenho/sdk";
/** A parsed address. Equal stores have equal JSON. */
export type StoreAddress = {
    readonly backend: "memory";
} | {
    readonly backend: "fs";
    readonly root: string;
} | {
    readonly backend: "raft" | "kube" | "nomad" | "systemd";
    /** An export of `@engenho/backend-…`. */
    readonly factory: string;
    readonly options: object;
};
/** How a store is opened. */
export interface OpenOptions {
    /** Whether a directory that has no store gets one, and a cluster file's `misplaced: move` is carried out. Default: true. */
    readonly create?: boolean;
    /** Where `NOMAD_ADDR`, `NOMAD_TOKEN` and the like are read. Default: `process.env`. */
    readonly environment?: NodeJS.ProcessEnv;
    /** Receives lines such as `1000 of 5000 files`. */
    readonly onProgress?: (detail: string) => void;
}
/** As kubectl has it. */
export declare const defaultNamespace = "default";
/** What there is, for help texts. */
export declare const addressHelp: readonly (readonly [address: string, meaning: string])[];
/**
 * @param base The directory that paths are relative to.
 * @throws BackendError `invalid_reference`, without the address: it may have a password in it.
 */
export declare function parseAddress(address: string, environment: NodeJS.ProcessEnv, base?: string): StoreAddress;
export declare function openAddress(address: StoreAddress, { create, onProgress }: OpenOptions): Promise<StoreBackend>;
//# sourceMappingURL=store-address.d.ts.map