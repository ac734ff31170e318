/** The stubs of the backends that are planned, each under the name that the real one will have. */
import { StubBackend } from "./stub-backend.ts";
/**
 * Stands in for the backend that replicates through Raft, `etcd-raft`.
 *
 * @example
 * const backend: StoreBackend = raftStub();
 * await backend.get(ref, "yaml"); // rejects: [unsupported] etcd-raft: get: this is a stub …
 */
export declare function raftStub(): StubBackend;
/** Stands in for the backend on a Kubernetes API server, `kube-apiserver`. */
export declare function kubeApiserverStub(): StubBackend;
/** Stands in for the backend on Nomad's HTTP API, `nomad-http`. */
export declare function nomadHttpStub(): StubBackend;
/** Stands in for the backend that drives systemd over D-Bus, `systemd-dbus`. */
export declare function systemdDbusStub(): StubBackend;
/** Stands in for the backend whose containers systemd supervises, `supervised-systemd`. */
export declare function supervisedSystemdStub(): StubBackend;
//# sourceMappingURL=named-stubs.d.ts.map