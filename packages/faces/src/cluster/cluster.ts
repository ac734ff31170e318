/** A cluster is a face with a validated strategy and topology. */

import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { type ClusterDeclaration, declareCluster, type Topology } from "./declaration.ts";
import { checkBackend, type FaceDeclaration, type FaceKind } from "./face-kinds.ts";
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
export class Cluster extends Face {
  /** The strategy, face and topology that it was built from. */
  readonly declaration: ClusterDeclaration;

  /**
   * Creates a stopped cluster that owns the backend.
   *
   * @throws BackendError as {@link ClusterBuilder.build} does.
   */
  constructor(parts: Omit<ClusterDeclaration, "id">, backend: StoreBackend) {
    const declaration = declareCluster(parts);
    super(declaration.face, backend);
    this.declaration = declaration;
  }

  /** Returns an empty builder. */
  static builder(): ClusterBuilder {
    return new ClusterBuilder();
  }

  /** Returns the current state without any I/O. */
  health(): ClusterHealth {
    return {
      name: this.name,
      kind: this.kind,
      face_running: this.isRunning && this.diagnostics().state === "open",
      cluster_running: this.isRunning,
      resource_count: this.resourceCount(),
      subscriber_count: this.subscriberCount(),
      strategy_name: this.declaration.strategy.name,
      topology_name: this.declaration.topology.name,
    };
  }
}

/** Builds a cluster. Call the setters in any order. Calling one again replaces its value. */
export class ClusterBuilder {
  readonly #parts: { strategy?: Strategy; face?: FaceDeclaration; topology?: Topology } = {};
  #backend: StoreBackend | undefined;

  /** Sets the strategy. Required. */
  strategy(strategy: Strategy): this {
    this.#parts.strategy = strategy;
    return this;
  }

  /** Sets the face. Required. */
  face(face: FaceDeclaration): this {
    this.#parts.face = face;
    return this;
  }

  /** Sets the topology. Required. */
  topology(topology: Topology): this {
    this.#parts.topology = topology;
    return this;
  }

  /** Sets the backend that stores the face's resources. Default: in memory. */
  withFaceBackend(backend: StoreBackend): this {
    this.#backend = backend;
    return this;
  }

  /**
   * Validates the settings without starting anything.
   *
   * @throws BackendError `missing_part`, or the code of the first coherence check that fails.
   */
  build(): ClusterDeclaration {
    const declaration = declareCluster(this.#parts);
    if (this.#backend !== undefined) checkBackend(declaration.face, this.#backend);
    return declaration;
  }

  /**
   * Returns a running cluster. If validation fails, it closes the backend and rejects with the
   * error of {@link build}.
   */
  async start(): Promise<Cluster> {
    const backend = this.#backend ?? (await createInMemoryBackend());
    try {
      return new Cluster(this.build(), backend).start();
    } catch (error) {
      await Promise.allSettled([backend.close()]);
      throw error;
    }
  }
}
