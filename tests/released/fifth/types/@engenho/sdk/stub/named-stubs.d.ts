/**
 * Stubs that carry the names of the Rust implementation's backends. The working backends are in the
 * `@engenho/backend-*` packages.
 */
import { StubBackend } from "./stub-backend.ts";
/**
 * A stub named `etcd-raft`. For a working backend, use `@engenho/backend-raft`.
 *
 * @example
 * const backend: StoreBackend = raftStub();
 * await backend.get(ref, "yaml"); // rejects: [unsupported] etcd-raft: get: this is a stub …
 */
export declare function raftStub(): StubBackend;
/** A stub named `kube-apiserver`. For a working backend, use `@engenho/backend-kube`. */
export declare function kubeApiserverStub(): StubBackend;
/** A stub named `nomad-http`. For a working backend, use `@engenho/backend-nomad`. */
export declare function nomadHttpStub(): StubBackend;
/** A stub named `systemd-dbus`. For a working backend, use `@engenho/backend-systemd`. */
export declare function systemdDbusStub(): StubBackend;
/** A stub named `supervised-systemd`. For a working backend, use `@engenho/backend-systemd`. */
export declare function supervisedSystemdStub(): StubBackend;
//# sourceMappingURL=named-stubs.d.ts.map