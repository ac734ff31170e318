/** A strategy, a face and a topology that fit together. */
import type { FaceDeclaration } from "./face-kinds.ts";
import { type Strategy } from "./strategy.ts";
/** The shape of a cluster. Any such object is one: `{ name: "five", minNodes: 5 }`. */
export interface Topology {
    /** Appears in ids and health. */
    readonly name: string;
    /** The fewest nodes that a cluster of this shape has. */
    readonly minNodes: number;
}
/** The topologies of the Rust implementation. Only `quorum3M` and `cluster3MNW` guarantee three voters. */
export declare const topologies: Readonly<Record<"solo" | "pair" | "quorum3M" | "cluster3MNW" | "meshAllPeers" | "phalanx", Topology>>;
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
export declare function declareCluster(parts: Partial<ClusterDeclaration>): ClusterDeclaration;
//# sourceMappingURL=declaration.d.ts.map