/**
 * Decides from the probe results whether a filesystem can hold a store, and with which guarantees.
 */
import type { PlatformEvidence, StorePathEvidence } from "./platform-evidence.ts";
/** What an acknowledged write must survive: a crash of the process, or a power loss. */
export type PromisedDurability = "process" | "power-loss";
/** The strongest durability of this platform. Windows cannot fsync a directory. */
export declare const defaultDurability: PromisedDurability;
/**
 * The guarantees with which a store was opened. `unproven` means that the disk was too full to
 * probe.
 */
export interface PlatformAdmission {
    /** What an acknowledged write survives. */
    readonly durability: PromisedDurability;
    /**
     * Whether writes survive a power loss: `assured` on a local disk, `unverified` if that depends on
     * the underlying storage (network, FUSE, overlay), and `not-promised` with durability `process`.
     */
    readonly persistence: "assured" | "unverified" | "not-promised";
    /** How files are replaced atomically. */
    readonly replacement: "rename" | "unproven";
    /**
     * Why no symbolic link can lead outside the root: the store refuses them, or the filesystem has
     * none.
     */
    readonly links: "refused" | "absent" | "unproven";
}
/**
 * The reasons why a store cannot be opened here, if any. Each completes the sentence "the
 * filesystem …".
 */
export declare function obstacles(path: StorePathEvidence, durability: PromisedDurability): readonly string[];
/** The guarantees that follow from the probe results, ignoring any obstacles. */
export declare function admissionOf(path: StorePathEvidence, durability: PromisedDurability): PlatformAdmission;
/**
 * Checks that a root supports the requested durability.
 *
 * @throws BackendError `unsupported`, listing every obstacle and suggesting `process` if that would
 *   work.
 */
export declare function admit(root: string, { storePath }: PlatformEvidence, durability: PromisedDurability): PlatformAdmission;
//# sourceMappingURL=admission.d.ts.map