/** Probes a root and checks it against a profile, before the store writes anything. */
import { type PlatformAdmission, type PromisedDurability } from "./admission.ts";
import type { PlatformEvidence } from "./platform-evidence.ts";
import { type PlatformProfile } from "./profile-content.ts";
/** What is known about the filesystem of an open store. */
export interface PlatformFindings {
    /** The probe results. */
    readonly evidence: PlatformEvidence;
    /** The guarantees derived from the probe results. */
    readonly admission: PlatformAdmission;
    /** The path of the profile that the root was checked against, or null. */
    readonly profile: string | null;
    /**
     * The profile fields that could not be probed because the disk is full. They are not compared.
     */
    readonly untried: readonly string[];
}
/** A profile and the path that it was read from. */
export interface PinnedProfile {
    readonly path: string;
    readonly content: PlatformProfile;
}
/**
 * Probes a root that this process has locked.
 *
 * @throws BackendError `unsupported` if the filesystem cannot hold a store, or `profile_mismatch`.
 */
export declare function examinePlatform(root: string, durability: PromisedDurability, pinned: PinnedProfile | undefined, gather?: (root: string) => Promise<PlatformEvidence>): Promise<PlatformFindings>;
//# sourceMappingURL=examine-platform.d.ts.map