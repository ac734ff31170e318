/** A named way into a backend, which can be started and shut down. */
import { type Capabilities, type StoreBackend } from "@engenho/sdk";
import { type FaceDeclaration, type FaceKind } from "./face-kinds.ts";
/**
 * Passes every verb to its backend while it runs, and rejects with `not_started` while it does not.
 *
 * @example
 * await using face = new Face(faces.nomad("jobs"), await createNomadBackend({ address })).start();
 * await face.apply("hcl", job);
 */
export declare class Face implements StoreBackend {
    #private;
    /** As declared. Errors and diagnostics of the backend carry the backend's name. */
    readonly name: string;
    /** As declared. */
    readonly kind: FaceKind;
    readonly capabilities: Capabilities;
    readonly live?: NonNullable<StoreBackend["live"]>;
    readonly kinds?: NonNullable<StoreBackend["kinds"]>;
    /**
     * A stopped face, which owns the backend from now on.
     *
     * @throws BackendError `face_backend_mismatch`; the backend stays the caller's then.
     */
    constructor(declaration: FaceDeclaration, backend: StoreBackend);
    /** Whether it takes verbs. */
    get isRunning(): boolean;
    /**
     * Starts it, also after a shutdown.
     *
     * @throws BackendError `already_started`, `closed`.
     */
    start(): this;
    /**
     * Ends its watches and refuses further verbs. The backend stays open and keeps the resources.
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
    /** Stops it for good and closes the backend. Idempotent. */
    close(): Promise<void>;
    /** Closes it. */
    [Symbol.asyncDispose](): Promise<void>;
}
//# sourceMappingURL=face.d.ts.map