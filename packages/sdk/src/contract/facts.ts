/** What a store knows about a snapshot that the snapshot's bytes do not say. */

import type { ResourceRef } from "./resource.ts";

/**
 * The facts of a snapshot. They are plain JSON, and hold no time or address. A field is missing if
 * the store does not know it.
 */
export interface SnapshotFacts {
  /**
   * Where the reader could look. The first rule that has a resource's kind decides, and a kind
   * without a rule was not seen. A restore deletes nothing elsewhere. Default: everywhere.
   */
  readonly scope?: readonly ScopeRule[];
  /** The Jobs and Pods that had run to their end. A restore does not start them again. */
  readonly finished?: readonly ResourceRef[];
  /** The volume to which each claim was bound. A restore into a cluster binds them again. */
  readonly volumes?: readonly BoundVolume[];
}

/** The namespaces in which some kinds were seen. `""` stands for resources without a namespace. */
export interface ScopeRule {
  /** Default: every kind. */
  readonly kinds?: readonly string[];
  /** Default: every namespace. */
  readonly namespaces?: readonly string[];
  /** The namespaces that were not seen. Default: none. */
  readonly exceptNamespaces?: readonly string[];
}

/** A PersistentVolumeClaim and its PersistentVolume. The snapshot may hold only one of the two. */
export interface BoundVolume {
  /** The claim. */
  readonly claim: ResourceRef;
  /** The volume's name. */
  readonly volume: string;
  /** Whether the cluster created the volume for this claim. Default: false. */
  readonly isProvisioned?: boolean;
}
