/** Mixes, which combine several stores into one, and faces, clusters and federations. */

export { Cluster, ClusterBuilder, type ClusterHealth } from "./cluster/cluster.ts";
export { type ClusterDeclaration, type Topology, topologies } from "./cluster/declaration.ts";
export { type FaceDeclaration, type FaceKind, faces } from "./cluster/face-kinds.ts";
export { Face } from "./cluster/face.ts";
export { prescribedHomelab, type Strategy } from "./cluster/strategy.ts";
export { Federation, type FederationOptions } from "./federation/federation.ts";
export type { FederatedWatch, FromMember } from "./federation/member.ts";
export type { RoutingPolicy } from "./federation/routing-policy.ts";
export { mix, type MixOptions } from "./mix/mix.ts";
export type { Route } from "./mix/routing.ts";
