/** The five kinds of faces, and what each requires of its backend. */

import type { ResourceFormat, StoreBackend } from "@engenho/sdk";
import { unitGroup } from "@engenho/sdk/internal";
import { faceError } from "../face-error.ts";
import { entryOf, formatsOf, isStub } from "../mix/kinds.ts";

/** The system whose resources a face is for, with the field names of the Rust implementation. */
export type FaceKind =
  | {
      /** Kubernetes objects. */
      readonly protocol: "kubernetes";
      /** Informational only, such as `1.34`. */
      readonly version: string;
      /** Informational only. This package does not certify anything. */
      readonly certified_cncf: boolean;
    }
  | {
      /** Nomad jobs. */
      readonly protocol: "nomad";
      /** Informational only, such as `1.7`. */
      readonly version: string;
    }
  | {
      /** systemd units. */
      readonly protocol: "systemd";
      /** Informational only. The backend's `userUnits` option controls the behaviour. */
      readonly user_units: boolean;
    }
  | {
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
export const faces = {
  /** For Kubernetes objects. */
  kubernetes: (name = "k8s-v1.34", version = "1.34"): FaceDeclaration => ({
    name,
    kind: { protocol: "kubernetes", version, certified_cncf: false },
  }),
  /** For Nomad jobs. */
  nomad: (name: string, version = "1.7"): FaceDeclaration => ({
    name,
    kind: { protocol: "nomad", version },
  }),
  /** For systemd units. */
  systemd: (name: string, userUnits = false): FaceDeclaration => ({
    name,
    kind: { protocol: "systemd", user_units: userUnits },
  }),
  /** For resources that no system acts on. */
  pureRaft: (name: string): FaceDeclaration => ({ name, kind: { protocol: "pure-raft" } }),
  /** For Pods on a single host. */
  bareMetalSupervisor: (name: string): FaceDeclaration => ({
    name,
    kind: { protocol: "bare-metal-supervisor" },
  }),
};

/**
 * A typical resource of each face. The check uses capabilities rather than backend names, so mixes
 * and third-party backends qualify.
 */
const typical: Readonly<Record<FaceKind["protocol"], readonly [kind: string, ResourceFormat]>> = {
  kubernetes: ["ConfigMap", "json"],
  nomad: ["Job", "hcl"],
  systemd: [`Service.${unitGroup}`, "yaml"],
  "pure-raft": ["*", "native"],
  "bare-metal-supervisor": ["Pod", "yaml"],
};

/**
 * @throws BackendError `face_backend_mismatch` if the backend cannot hold the face's typical
 *   resource. A stub fits every face.
 */
export function checkBackend(
  { name, kind: { protocol } }: FaceDeclaration,
  backend: StoreBackend,
): void {
  if (!Object.hasOwn(typical, protocol))
    throw new TypeError(`protocol must be one of ${Object.keys(typical).join(", ")}`);
  if (isStub(backend)) return;
  const [kind, format] = typical[protocol];
  if (entryOf(backend, kind) !== undefined && formatsOf(backend, kind).includes(format)) return;
  const needed = kind === "*" ? "every kind" : `${kind} in ${format}`;
  const reason = `the ${protocol} face ${name} needs a backend that holds ${needed}, and ${backend.name} does not: use another backend or a mix`;
  throw faceError("face_backend_mismatch", reason, { backend: backend.name });
}
