/** Opens a store on systemd. This part is the same for units and for Pods. */
import { type KindDomain, type StoreBackend } from "@engenho/sdk";
import type { Supervisor, SupervisorParts } from "./supervisor.ts";
/** The options of both systemd backends. */
export interface UnitStoreOptions {
    /**
     * The root directory of the machine whose systemd is used: `/proc/4711/root` for a container with
     * that init process. Default `/`.
     */
    readonly root?: string;
    /**
     * The directory of the store's records, created if missing. Default: a directory in
     * `/var/lib/engenho`, or with `userUnits` in `~/.local/state/engenho`.
     */
    readonly directory?: string;
    /**
     * A prefix of up to 16 characters for all unit names: with `lab-`, the Service `web` becomes
     * `lab-web.service`. Default: none.
     */
    readonly unitPrefix?: string;
    /**
     * Whether units are started, restarted and stopped when the store changes. If false, only their
     * files and links are written, and you run `systemctl daemon-reload` and start them yourself.
     * Default true.
     */
    readonly autoReload?: boolean;
    /**
     * Whether unit files that do not belong to the store are overwritten. Default false: the write is
     * a `conflict`.
     */
    readonly adopt?: boolean;
    /**
     * How long a delete waits for its unit to stop, in milliseconds. After that its outcome is
     * `pending`. Default 10,000.
     */
    readonly stopTimeoutMs?: number;
    /**
     * If true, opening the store creates and changes nothing, and writes fail with `unsupported`. A
     * store that does not exist is empty. Several read-only handles can be open at once. Default
     * false.
     */
    readonly readOnly?: boolean;
}
/** What differs between the two backends. */
export interface UnitStoreKind {
    readonly name: string;
    /** The default name of the records' directory. */
    readonly folder: string;
    readonly kinds: readonly KindDomain[];
    readonly createSupervisor: (parts: SupervisorParts) => Promise<Supervisor>;
}
type OpenOptions = UnitStoreOptions & {
    readonly userUnits?: boolean;
};
/** @throws BackendError With the verb `open`. TypeError for an invalid option. */
export declare function openUnits(options: OpenOptions, storeKind: UnitStoreKind): Promise<StoreBackend>;
export {};
//# sourceMappingURL=open-units.d.ts.map