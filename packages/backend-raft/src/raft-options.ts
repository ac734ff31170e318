/** The options of `createRaftBackend`. */

import type { FormatAdapter } from "@engenho/sdk";

/** The options shared by both modes: an existing cluster and a local member. */
export interface RaftStoreOptions {
  /**
   * PEM data for `https`. With it, an `http` endpoint is refused. Default: the authorities of Node
   * and the system, and no client certificate.
   */
  readonly tls?: {
    /** The certificates to trust: a root or intermediate authority, or the members' own. */
    readonly ca?: string | Uint8Array;
    /** The client certificate, if members require one. */
    readonly cert?: string | Uint8Array;
    /** The private key of `cert`. */
    readonly key?: string | Uint8Array;
    /**
     * Accepts any certificate, so that anyone on the network can pose as a member. Default: false.
     */
    readonly skipVerify?: boolean;
  };
  /** The credentials of an etcd user, if the cluster has authentication enabled. */
  readonly auth?: {
    /** The user name. */
    readonly username: string;
    /** The password. It never appears in an error. */
    readonly password: string;
  };
  /**
   * With `linearizable` (the default), a read checks with the cluster and sees every write
   * acknowledged to any client. With `read-your-writes`, it is served from memory and sees at least
   * this handle's writes.
   */
  readonly reads?: "linearizable" | "read-your-writes";
  /** How long an operation waits for the cluster, in milliseconds. Default: 5,000. */
  readonly timeoutMs?: number;
  /**
   * The namespace for namespaced Kubernetes kinds when a manifest or reference has none. Default:
   * no namespace.
   */
  readonly defaultNamespace?: string;
  /** Format adapters that add to or replace the built-in yaml, json, hcl and native. */
  readonly adapters?: readonly FormatAdapter[];
}

/** The options for a store on an existing cluster. */
export interface RaftBackendOptions extends RaftStoreOptions {
  /**
   * The members' client URLs, such as `https://host:2379`. The port is required. If one member
   * fails, the next is used.
   */
  readonly endpoints: readonly string[];
  /**
   * The key prefix of the store: segments of letters, digits, `_`, `.` and `-`, separated by `/`,
   * at most 200 characters. Handles with the same prefix share a store; different prefixes never
   * overlap.
   */
  readonly prefix: string;
}

/** The options for a store whose process runs an etcd member. */
export interface RaftMemberOptions extends RaftStoreOptions {
  /** This node's id: a number, or at most 64 letters, digits, `_`, `.` and `-`. */
  readonly nodeId: string | number;
  /**
   * The peer URL of every founding node by id, including this one, such as
   * `{ 1: "https://10.0.0.1:2380" }`. It must be the same on all nodes.
   *
   * It is required only for the first start. Until the node has joined a quorum it must not change;
   * after that it is ignored. In a new cluster on loopback, the peers use `https` even if their
   * URLs say `http`, with certificates that etcd makes itself.
   */
  readonly peers?: Readonly<Record<string, string>>;
  /**
   * The directory for this node's etcd data and log. It is created if it is missing, and must not
   * be shared.
   */
  readonly logDir: string;
  /**
   * The URL on which the member listens for clients, such as `https://10.0.0.1:2379`. It may change
   * between starts. Default: the peer URL with a port one lower.
   */
  readonly clientUrl?: string;
  /**
   * This node's certificate and key, and the authority that signs all nodes' certificates, in PEM.
   * The certificate must be valid for this host and for both server and client authentication.
   * It is required unless you set `allowLocalUsers` or `insecure`, and needs `https` URLs. The
   * files are written to `logDir` for etcd to read.
   */
  readonly tls?: Required<Omit<NonNullable<RaftStoreOptions["tls"]>, "skipVerify">>;
  /**
   * Allows `http` on loopback, where every user of this machine can read and modify the store. It
   * has no effect with `tls`. Default: false.
   */
  readonly allowLocalUsers?: boolean;
  /**
   * Allows `http` on any address, where anyone who reaches the port can read and modify the store.
   * Default: false.
   */
  readonly insecure?: boolean;
  /** The key prefix of the store, as in `RaftBackendOptions`. Default: `engenho`. */
  readonly prefix?: string;
  /** The path of the etcd executable. Default: `etcd` on PATH. */
  readonly etcd?: string;
  /**
   * The oldest etcd version to accept, such as `3.6`. Default: `3.5.13`, because older watches can
   * lose events.
   */
  readonly minimumVersion?: string;
  /**
   * Extra arguments appended to etcd's command line, such as
   * `["--quota-backend-bytes=8589934592"]`.
   */
  readonly flags?: readonly string[];
  /** How long opening waits for the member to join a quorum, in milliseconds. Default: 60,000. */
  readonly startTimeoutMs?: number;
}
