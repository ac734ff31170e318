/** The results of probing a host and a directory, as plain data without conclusions. */
/** Facts about the host. */
export interface HostEvidence {
    /** The value of `process.platform`. */
    readonly platform: string;
    /** The monotonic clock (`process.hrtime`) is meaningful only within this process. */
    readonly monotonicClock: "process-local";
}
/** Where a filesystem type keeps its data. `unknown` means that the type alone does not say. */
export type Storage = "disk" | "memory" | "network" | "unknown";
/**
 * The observed behaviour of a directory. Every fact except the first two comes from a probe. A
 * probe reports `unknown` if it could not run because the disk is full.
 */
export interface StorePathEvidence {
    /** The name of the filesystem's type (`ext`, `xfs`, `tmpfs`), or its number as `0x…`. */
    readonly filesystem: string;
    /** The storage class implied by the filesystem type. */
    readonly storage: Storage;
    /** Whether fsync succeeds on a file. Success alone does not imply durability; see `storage`. */
    readonly fileSync: "accepted" | "refused" | "unknown";
    /** Whether fsync succeeds on a directory. */
    readonly directorySync: "accepted" | "refused" | "unknown";
    /** Whether a file can be renamed over another one. */
    readonly renameOver: "replaces" | "refused" | "unknown";
    /** How `open` with `O_NOFOLLOW` treats a symbolic link. `no-links` if the filesystem has none. */
    readonly noFollow: "refuses-links" | "follows-links" | "no-links" | "unknown";
    /** Whether hard links can be created. */
    readonly hardLinks: "made" | "refused" | "unknown";
    /** Whether reads at arbitrary offsets return the correct bytes. */
    readonly positionalReads: "exact" | "wrong" | "unknown";
    /** The precision of modification times, from which revisions are derived. */
    readonly fileTimes: "microseconds" | "coarse" | "unknown";
    /** The maximum length of a file name in bytes. Lengths above 255 are not probed. */
    readonly nameBytes: number | "unknown";
    /** Whether `A` and `a` name different files. */
    readonly letterCase: "distinct" | "folded";
    /**
     * Whether composed and decomposed `é` name different files. `refused` if the name is not allowed.
     */
    readonly unicode: "distinct" | "folded" | "refused" | "unknown";
}
/** Everything that was probed when a root was opened. */
export interface PlatformEvidence {
    /** When the probes ran, in milliseconds since 1970. */
    readonly observedAt: number;
    /** Facts about the host. */
    readonly host: HostEvidence;
    /** Facts about the root directory. */
    readonly storePath: StorePathEvidence;
}
//# sourceMappingURL=platform-evidence.d.ts.map