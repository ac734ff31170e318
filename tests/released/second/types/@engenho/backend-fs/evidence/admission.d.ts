/** What the store makes of the evidence: how it stands here, or why it cannot. */
import type { PlatformEvidence, StorePathEvidence } from "./platform-evidence.ts";
/** What an acknowledged write is to survive. */
export type PromisedDurability = "process" | "power-loss";
/** The posture in which a store was opened. `unproven`: the disk was too full to try. */
export interface PlatformAdmission {
    /** What an acknowledged write survives. */
    readonly durability: PromisedDurability;
    /**
     * Why it survives a loss of power: `assured` on a disk of this machine, `unverified` where that is up to
     * what lies behind (a network, FUSE, an overlay), `not-promised` for durability `process`.
     */
    readonly persistence: "assured" | "unverified" | "not-promised";
    /** How a file is replaced at one instant. */
    readonly replacement: "rename" | "unproven";
    /** Why no symbolic link leads out of the root: they are refused, or there are none here. */
    readonly links: "refused" | "absent" | "unproven";
}
/** What keeps a store from being opened here, each ending "the filesystem …"; nothing if it can be. */
export declare function obstacles(path: StorePathEvidence, durability: PromisedDurability): readonly string[];
/** The posture that follows from the evidence, obstacles aside. */
export declare function admissionOf(path: StorePathEvidence, durability: PromisedDurability): PlatformAdmission;
/**
 * Admits a root.
 *
 * @throws BackendError `unsupported` that names every obstacle, and says where `process` would do.
 */
export declare function admit(root: string, { storePath }: PlatformEvidence, durability: PromisedDurability): PlatformAdmission;
//# sourceMappingURL=admission.d.ts.map