/**
 * A store's unit files. They share a directory with other units, and are recognized by a comment in
 * their first line.
 */
import type { Unit } from "./unit.ts";
/** One of the store's unit files, as it is on disk. */
export interface WrittenUnit {
    /** The revision of the resource that the file was written for. */
    readonly revision: string;
    /** The content after the first line. */
    readonly text: string;
    /** Whether the text matches the checksum in the first line. The first release wrote none. */
    readonly isIntact: boolean;
}
/** Removes the first line if it marks the file as some store's. */
export declare function withoutMark(content: string): string;
/**
 * Reads and writes the units of one store. Only fsync is asynchronous: for small files the thread
 * pool is slower.
 */
export declare class UnitFiles {
    #private;
    /** Every directory in which systemd looks for unit files. */
    readonly searchPath: readonly string[];
    constructor(directory: string, searchPath: readonly string[], storeId: string);
    /** Returns undefined if the store has no unit file with this name. */
    read(name: string): WrittenUnit | undefined;
    /**
     * The path of the file or link that systemd finds under this name, whether or not it is the
     * store's.
     */
    locate(name: string): string | undefined;
    /**
     * The content of the file that `locate` finds. Undefined for a link, which may lead out of the
     * machine's root.
     */
    readAny(name: string): string | undefined;
    /**
     * Replaces the file atomically. Like `systemctl enable`, this does not fsync the directory: files
     * that a power loss removes are written again when the store is opened. The name may be that of a
     * drop-in: `web.service.d/limits.conf`.
     */
    write({ name, text }: Unit, revision: string): Promise<void>;
    /** Creates the unit's links. Having systemd do it is slower, and would require a reload. */
    enable(unit: Unit): void;
    missingLinks({ name, links }: Unit): readonly string[];
    remove(name: string): void;
    /** The names of the store's units that match. */
    list(matches: (name: string) => boolean): readonly string[];
    /** The paths of the store's drop-ins that match, relative to the unit directory. */
    listDropIns(matches: (path: string) => boolean): readonly string[];
    /**
     * The path of a file that is not the store's and has this unit's name or alias. That includes a
     * masked unit.
     */
    findForeign(unit: Unit): string | undefined;
    /** The full paths of the unit's drop-ins, including those that are not the store's. */
    dropInsOf(name: string): readonly string[];
    /** Whether the file with this full path is the store's. */
    isOwn(path: string): boolean;
    /** Whether the unit has a drop-in directory, as `systemctl edit` creates. */
    hasDropIns(name: string): boolean;
}
//# sourceMappingURL=unit-files.d.ts.map