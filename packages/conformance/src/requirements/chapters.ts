/** Constructors for the requirements of each profile. */

import type { Capabilities } from "@engenho/sdk";
import type { Profile, Requirement } from "./requirement.ts";

/** Creates a MUST that applies if both its profile's condition and its own `appliesTo` hold. */
type Must = (own: Omit<Requirement, "level" | "profile"> & { readonly why: string }) => Requirement;

function mustOf(profile: Profile, applies?: (capabilities: Capabilities) => boolean): Must {
  return (own) => ({
    ...own,
    level: "MUST",
    profile,
    ...(applies && {
      appliesTo: (...setup) => applies(setup[0]) && (own.appliesTo?.(...setup) ?? true),
    }),
  });
}

/** Whether the backend supports `watch`. */
export const watches = ({ verbs }: Capabilities): boolean => verbs.includes("watch");

export const coreMust: Must = mustOf("core");
export const watchMust: Must = mustOf("watch", watches);
export const snapshotMust: Must = mustOf("snapshot");
export const concurrencyMust: Must = mustOf("concurrency");
export const durabilityMust: Must = mustOf("durability", ({ durability }) => durability !== "none");
export const externalMust: Must = mustOf("external", ({ externalWrites }) => externalWrites);
