/**
 * Stubs that carry the names of the Rust implementation's backends. The working backends are in the
 * `@engenho/backend-*` packages.
 */

import { StubBackend } from "./stub-backend.ts";

/**
 * A stub named `etcd-raft`. For a working backend, use `@engenho/backend-raft`.
 *
 * @example
 * const backend = raftStub();
 * await backend.get(ref, "yaml"); // rejects: [unsupported] etcd-raft: get: this is a stub …
 */
export function raftStub(): StubBackend {
  return new StubBackend("etcd-raft");
}

/** A stub named `kube-apiserver`. For a working backend, use `@engenho/backend-kube`. */
export function kubeApiserverStub(): StubBackend {
  return new StubBackend("kube-apiserver");
}

/** A stub named `nomad-http`. For a working backend, use `@engenho/backend-nomad`. */
export function nomadHttpStub(): StubBackend {
  return new StubBackend("nomad-http");
}

/** A stub named `systemd-dbus`. For a working backend, use `@engenho/backend-systemd`. */
export function systemdDbusStub(): StubBackend {
  return new StubBackend("systemd-dbus");
}

/** A stub named `supervised-systemd`. For a working backend, use `@engenho/backend-systemd`. */
export function supervisedSystemdStub(): StubBackend {
  return new StubBackend("supervised-systemd");
}
