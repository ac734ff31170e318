/** Checks that a strategy, a face and a topology are compatible. */

import { faceError } from "../face-error.ts";
import type { FaceDeclaration } from "./face-kinds.ts";
import { checkStrategy, type Strategy, wholeNumber } from "./strategy.ts";

/** The shape of a cluster. You can define your own: `{ name: "five", minNodes: 5 }`. */
export interface Topology {
  /** Appears in ids and health. */
  readonly name: string;
  /** The minimum number of nodes. */
  readonly minNodes: number;
}

/**
 * The topologies of the Rust implementation. Only `quorum3M` and `cluster3MNW` guarantee three
 * voters.
 */
export const topologies: Readonly<
  Record<"solo" | "pair" | "quorum3M" | "cluster3MNW" | "meshAllPeers" | "phalanx", Topology>
> = {
  solo: { name: "solo", minNodes: 1 },
  pair: { name: "pair", minNodes: 2 },
  quorum3M: { name: "quorum_3m", minNodes: 3 },
  cluster3MNW: { name: "cluster_3m_nw", minNodes: 3 },
  meshAllPeers: { name: "mesh_all_peers", minNodes: 1 },
  phalanx: { name: "phalanx", minNodes: 1 },
};

/** A cluster as plain data. */
export interface ClusterDeclaration {
  /** The names of the face, the strategy and the topology: `k8s-v1.34/homelab-3node/quorum_3m`. */
  readonly id: string;
  /** The consensus and timing settings. */
  readonly strategy: Strategy;
  /** The face's name and protocol. */
  readonly face: FaceDeclaration;
  /** The cluster's shape. */
  readonly topology: Topology;
}

/** @throws BackendError for the first missing setting, or else for the first check that fails. */
export function declareCluster(parts: Partial<ClusterDeclaration>): ClusterDeclaration {
  const strategy = required("strategy", parts.strategy);
  const face = required("face", parts.face);
  const topology = required("topology", parts.topology);
  checkStrategy(strategy);
  const voters = strategy.consensus.kind.quorum_size;
  if (wholeNumber("minNodes", topology.minNodes) < voters) {
    const reason = `the topology ${topology.name} guarantees ${topology.minNodes} of the ${voters} nodes that quorum_size needs: use a larger one`;
    throw faceError("topology_too_small_for_quorum", reason);
  }
  return { id: `${face.name}/${strategy.name}/${topology.name}`, strategy, face, topology };
}

function required<T>(field: string, part: T | undefined): T {
  if (part !== undefined) return part;
  throw faceError("missing_part", `the cluster has no ${field}: call .${field}(…)`, { field });
}
