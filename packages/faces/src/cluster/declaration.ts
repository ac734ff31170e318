/** A strategy, a face and a topology that fit together. */

import { faceError } from "../face-error.ts";
import type { FaceDeclaration } from "./face-kinds.ts";
import { checkStrategy, type Strategy, wholeNumber } from "./strategy.ts";

/** The shape of a cluster. Any such object is one: `{ name: "five", minNodes: 5 }`. */
export interface Topology {
  /** Appears in ids and health. */
  readonly name: string;
  /** The fewest nodes that a cluster of this shape has. */
  readonly minNodes: number;
}

/** The topologies of the Rust implementation. Only `quorum3M` and `cluster3MNW` guarantee three voters. */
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
  /** The three names: `k8s-v1.34/homelab-3node/quorum_3m`. */
  readonly id: string;
  /** How it converges. */
  readonly strategy: Strategy;
  /** What it is for. */
  readonly face: FaceDeclaration;
  /** Its shape. */
  readonly topology: Topology;
}

/** @throws BackendError for the first part that is missing, or else the first rule that is broken. */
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
