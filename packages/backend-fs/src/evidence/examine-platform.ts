/** Probes a root and checks it against a profile, before the store writes anything. */

import { type PlatformAdmission, type PromisedDurability, admit } from "./admission.ts";
import { gatherEvidence } from "./gather-evidence.ts";
import type { PlatformEvidence } from "./platform-evidence.ts";
import { compareProfiles, profileOf } from "./platform-profile.ts";
import { type PlatformProfile, untriedFields } from "./profile-content.ts";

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
export async function examinePlatform(
  root: string,
  durability: PromisedDurability,
  pinned: PinnedProfile | undefined,
  gather: (root: string) => Promise<PlatformEvidence> = gatherEvidence,
): Promise<PlatformFindings> {
  const evidence = await gather(root);
  const admission = admit(root, evidence, durability);
  const found = profileOf(evidence, admission);
  if (pinned !== undefined) compareProfiles(pinned.path, root, pinned.content, found);
  return { evidence, admission, profile: pinned?.path ?? null, untried: untriedFields(found) };
}
