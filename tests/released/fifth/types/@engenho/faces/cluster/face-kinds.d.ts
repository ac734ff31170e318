/** The five kinds of faces, and what each requires of its backend. */
import type { StoreBackend } from "@engenho/sdk";
/** The system whose resources a face is for, with the field names of the Rust implementation. */
export type FaceKind = {
    /** Kubernetes objects. */
    readonly protocol: "kubernetes";
    /** Informational only, such as `1.34`. */
    readonly version: string;
    /** Informational only. This package does not certify anything. */
    readonly certified_cncf: boolean;
} | {
    /** Nomad jobs. */
    readonly protocol: "nomad";
    /** Informational only, such as `1.7`. */
    readonly version: string;
} | {
    /** systemd units. */
    readonly protocol: "systemd";
    /** Informational only. The backend's `userUnits` option controls the behaviour. */
    readonly user_units: boolean;
} | {
    /** Resources that no system acts on, or Pods on a single host. */
    readonly protocol: "pure-raft" | "bare-metal-supervisor";
};
/** A face as plain data. */
export interface FaceDeclaration {
    /** Appears in ids, health and errors. */
    readonly name: string;
    /** The face's protocol. */
    readonly kind: FaceKind;
}
/** Declares a face of each kind: `faces.nomad("jobs")`. */
export declare const faces: {
    /** For Kubernetes objects. */
    kubernetes: (name?: string, version?: string) => FaceDeclaration;
    /** For Nomad jobs. */
    nomad: (name: string, version?: string) => FaceDeclaration;
    /** For systemd units. */
    systemd: (name: string, userUnits?: boolean) => FaceDeclaration;
    /** For resources that no system acts on. */
    pureRaft: (name: string) => FaceDeclaration;
    /** For Pods on a single host. */
    bareMetalSupervisor: (name: string) => FaceDeclaration;
};
/**
 * @throws BackendError `face_backend_mismatch` if the backend cannot hold the face's typical
 *   resource.
 */
export declare function checkBackend({ name, kind: { protocol } }: FaceDeclaration, backend: StoreBackend): void;
//# sourceMappingURL=face-kinds.d.ts.map