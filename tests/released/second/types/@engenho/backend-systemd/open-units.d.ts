/** Opens a store on a systemd: what is the same whatever its resources are. */
import { type KindDomain, type StoreBackend } from "@engenho/sdk";
import { type LookAtUnit } from "./live-unit.ts";
import type { Renderer } from "./unit.ts";
/** What every store on systemd takes. */
export interface UnitStoreOptions {
    /** The tree of the machine whose systemd it is: `/proc/4711/root` for a container with that PID 1. Default `/`. */
    readonly root?: string;
    /** Where the records are; made if missing. Default: below `/var/lib/engenho`, with `userUnits` below `~/.local/state/engenho`. */
    readonly directory?: string;
    /** Stands before the name of every unit: `lab-` makes `lab-web.service` of `web`. At most 16 characters. Default: nothing. */
    readonly unitPrefix?: string;
    /**
     * Whether units are started, restarted and stopped as the store changes. With false only their files and links are
     * written, and `systemctl daemon-reload` and the rest are yours. Default true.
     */
    readonly autoReload?: boolean;
    /** Whether unit files that are not the store's are written over. Default false: they are a `conflict`. */
    readonly adopt?: boolean;
    /** How long a delete waits for its unit to stop, in milliseconds; then it is `pending`. Default 10,000. */
    readonly stopTimeoutMs?: number;
}
/** What kind of store to open. */
export interface UnitStoreKind {
    readonly name: string;
    /** Of the records, by default. */
    readonly folder: string;
    readonly kinds: readonly KindDomain[];
    readonly makeRenderer: (look: LookAtUnit) => Promise<Renderer>;
}
/** @throws BackendError with verb `open`. TypeError for options that can't be. */
export declare function openUnits(options: UnitStoreOptions & {
    readonly userUnits?: boolean;
}, { name, folder, kinds, makeRenderer }: UnitStoreKind): Promise<StoreBackend>;
//# sourceMappingURL=open-units.d.ts.map