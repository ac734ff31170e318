/** Checks that a strategy, a face and a topology are compatible. */
import type { FaceDeclaration } from "./face-kinds.ts";
import { type Strategy } from "./strategy.ts";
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
export declare const topologies: Readonly<Record<"solo" | "pair" | "quorum3M" | "cluster3MNW" | "meshAllPeers" | "phalanx", Topology>>;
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
export declare function declareCluster(parts: Partial<ClusterDeclaration>): ClusterDeclaration;
//# sourceMappingURL=declaration.d.ts.map