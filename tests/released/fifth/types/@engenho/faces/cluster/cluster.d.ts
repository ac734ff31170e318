/** A cluster is a face with a validated strategy and topology. */
import { type StoreBackend } from "@engenho/sdk";
import { type ClusterDeclaration, type Topology } from "./declaration.ts";
import { type FaceDeclaration, type FaceKind } from "./face-kinds.ts";
import { Face } from "./face.ts";
import type { Strategy } from "./strategy.ts";
/** The state of a cluster as plain data, with the field names of the Rust implementation. */
export interface ClusterHealth {
    /** The face's name. */
    readonly name: string;
    /** The face's kind. */
    readonly kind: FaceKind;
    /** Whether the cluster is started and its backend has neither failed nor been closed. */
    readonly face_running: boolean;
    /** Whether the cluster is started. */
    readonly cluster_running: boolean;
    /** Resources in the backend. */
    readonly resource_count: number;
    /** Open watches. */
    readonly subscriber_count: number;
    /** The strategy's name. */
    readonly strategy_name: string;
    /** The topology's name. */
    readonly topology_name: string;
}
/**
 * A face whose strategy and topology have passed the coherence checks.
 *
 * @example
 * await using cluster = await Cluster.builder()
 *   .strategy(prescribedHomelab)
 *   .face(faces.kubernetes())
 *   .topology(topologies.quorum3M)
 *   .withFaceBackend(await createFsBackend({ root: "./data" }))
 *   .start();
 */
export declare class Cluster extends Face {
    /** The strategy, face and topology that it was built from. */
    readonly declaration: ClusterDeclaration;
    /**
     * Creates a stopped cluster that owns the backend.
     *
     * @throws BackendError as {@link ClusterBuilder.build} does.
     */
    constructor(parts: Omit<ClusterDeclaration, "id">, backend: StoreBackend);
    /** Returns an empty builder. */
    static builder(): ClusterBuilder;
    /** Returns the current state without any I/O. */
    health(): ClusterHealth;
}
/** Builds a cluster. Call the setters in any order. Calling one again replaces its value. */
export declare class ClusterBuilder {
    #private;
    /** Sets the strategy. Required. */
    strategy(strategy: Strategy): this;
    /** Sets the face. Required. */
    face(face: FaceDeclaration): this;
    /** Sets the topology. Required. */
    topology(topology: Topology): this;
    /** Sets the backend that stores the face's resources. Default: in memory. */
    withFaceBackend(backend: StoreBackend): this;
    /**
     * Validates the settings without starting anything.
     *
     * @throws BackendError `missing_part`, or the code of the first coherence check that fails.
     */
    build(): ClusterDeclaration;
    /**
     * Returns a running cluster. If validation fails, it closes the backend and rejects with the
     * error of {@link build}.
     */
    start(): Promise<Cluster>;
}
//# sourceMappingURL=cluster.d.ts.map