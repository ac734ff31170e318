/** Units as a store wants them to be, and what makes them of resources. */
import type { LiveState, ResourceRef, StoredEntry } from "@engenho/sdk";
/** What one unit file is to say, and what is to be done with it. */
export interface Unit {
    /** The name that systemd knows it by: `shop:web.service`. */
    readonly name: string;
    readonly text: string;
    /** The links that enable it: `multi-user.target.wants/web.service`. With any, an apply starts it; otherwise other units do. */
    readonly links: readonly string[];
}
/** What systemd is to run for one resource. */
export interface Rendered {
    /** The first stands for the resource, and starts and stops the others with it. Without any, nothing runs. */
    readonly units: readonly Unit[];
    /** What its programs read, by path below `dataDirectory` and the name of the first unit. */
    readonly data?: ReadonlyMap<string, Uint8Array>;
    /** What must be stored before it can run. */
    readonly waitsFor?: string | undefined;
}
/** Makes units of resources. */
export interface Renderer {
    /** @throws BackendError for an entry that is none of these resources: `invalid_manifest` or `invalid_reference`. */
    render(entry: StoredEntry): Rendered;
    /** The name of the first unit of a resource. Those that have none have such a name too. */
    nameOf(ref: ResourceRef): string;
    /** The name of the first unit of the resource that a unit belongs to. */
    mainOf(unit: string): string;
    /** 0 for what others need when they start, 1 for those. */
    orderOf(ref: ResourceRef): number;
    /** What systemd shows of a resource. */
    look(ref: ResourceRef): Promise<Omit<LiveState, "ref">>;
    /** Is told of each resource that is stored or removed, and gives those that are to be rendered anew. */
    note?(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[];
}
//# sourceMappingURL=unit.d.ts.map