/** A named wrapper around a backend that can be started and shut down. */
import { type Capabilities, type StoreBackend } from "@engenho/sdk";
import { type FaceDeclaration, type FaceKind } from "./face-kinds.ts";
/**
 * Passes every operation to its backend while running. When stopped, it rejects them with
 * `not_started`.
 *
 * @example
 * await using face = new Face(faces.nomad("jobs"), await createNomadBackend({ address })).start();
 * await face.apply("hcl", job);
 */
export declare class Face implements StoreBackend {
    #private;
    /** The declared name. The backend's errors and diagnostics still carry the backend's name. */
    readonly name: string;
    /** The declared protocol. */
    readonly kind: FaceKind;
    readonly capabilities: Capabilities;
    readonly live?: NonNullable<StoreBackend["live"]>;
    readonly logs?: NonNullable<StoreBackend["logs"]>;
    readonly validate?: NonNullable<StoreBackend["validate"]>;
    readonly kinds?: NonNullable<StoreBackend["kinds"]>;
    readonly apiResources?: NonNullable<StoreBackend["apiResources"]>;
    readonly wouldKeep?: NonNullable<StoreBackend["wouldKeep"]>;
    readonly validateRestore?: NonNullable<StoreBackend["validateRestore"]>;
    /**
     * Creates a stopped face that owns the backend.
     *
     * @throws BackendError `face_backend_mismatch`. The caller must then close the backend.
     */
    constructor(declaration: FaceDeclaration, backend: StoreBackend);
    /** Whether the face is started and accepts operations. */
    get isRunning(): boolean;
    /**
     * Starts the face. It can be started again after a shutdown.
     *
     * @throws BackendError `already_started`, `closed`.
     */
    start(): this;
    /**
     * Ends the face's watches and log streams, and rejects further operations. The backend stays open
     * and keeps its resources.
     *
     * @throws BackendError `not_started`, `closed`.
     */
    shutdown(): void;
    readonly apply: StoreBackend["apply"];
    readonly get: StoreBackend["get"];
    readonly list: StoreBackend["list"];
    readonly delete: StoreBackend["delete"];
    readonly snapshot: StoreBackend["snapshot"];
    readonly restore: StoreBackend["restore"];
    readonly watch: StoreBackend["watch"];
    readonly resourceCount: StoreBackend["resourceCount"];
    readonly subscriberCount: StoreBackend["subscriberCount"];
    readonly diagnostics: StoreBackend["diagnostics"];
    /** Stops the face permanently and closes the backend. Idempotent. */
    close(): Promise<void>;
    /** Calls {@link close}. */
    [Symbol.asyncDispose](): Promise<void>;
}
//# sourceMappingURL=face.d.ts.map