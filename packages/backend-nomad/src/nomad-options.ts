/** The options of `createNomadBackend`, and their validation. */

/** Which store to open, in which cluster, and with which credentials. */
export interface NomadBackendOptions {
  /**
   * The URL of a server or client agent: `http://127.0.0.1:4646` or `unix:///secrets/api.sock`. It
   * may have the path prefix, user and password of a proxy, but not `/v1`.
   */
  readonly address: string;
  /**
   * The secret ID of an ACL token. It never appears in an error. Default: none, for clusters
   * without ACLs.
   */
  readonly token?: string;
  /**
   * The Vault token for a job whose file has an empty one, as every stored file that had one does.
   * It is sent to Nomad, and never stored. Default: none.
   */
  readonly vaultToken?: string;
  /** The same for Consul. Default: none. */
  readonly consulToken?: string;
  /** The region of the store's jobs. Default: the agent's region. */
  readonly region?: string;
  /**
   * Limits the store to one namespace, which is also used for jobs that name none. Default: all
   * namespaces, and `default`.
   */
  readonly namespace?: string;
  /**
   * Certificates for `https`, in PEM. With them, an `http` address is refused. Default: the
   * authorities of Node and the system, and no client certificate.
   */
  readonly tls?: {
    /** The certificates to trust: a root or intermediate authority, or the server's own. */
    readonly ca?: string | Uint8Array;
    /** The client certificate, if the server requires one. */
    readonly cert?: string | Uint8Array;
    /** The private key of the client certificate. */
    readonly key?: string | Uint8Array;
    /**
     * The name that the server's certificate must have, such as `server.global.nomad`. Default: the
     * host in `address`.
     */
    readonly serverName?: string;
    /**
     * Accepts any certificate, so that anyone on the network can pose as the server. Default false.
     */
    readonly skipVerify?: boolean;
  };
  /**
   * The store's name. A job belongs to the store if its `meta` has this value as `engenho_store`.
   * Default `engenho`.
   */
  readonly store?: string;
  /**
   * Whether an apply takes over a running or stopped job that does not belong to the store. Default
   * false: the apply is a `conflict`.
   */
  readonly adopt?: boolean;
  /**
   * Whether an apply creates a missing namespace, which requires a management token. Default false.
   */
  readonly createNamespaces?: boolean;
  /**
   * Whether an apply keeps the current count of each existing group, like
   * `nomad job run -preserve-counts`. Use it with an autoscaler. A job that was only scaled is then
   * still shown as its source. Default false.
   */
  readonly preserveCounts?: boolean;
  /**
   * Whether a write holds a lock in a Nomad variable. Without it, two simultaneous writes with the
   * same `ifRevision` may both succeed. Turn it off only if a single handle writes, or if your
   * servers check `EnforceIndex` atomically. Default true: a write with `ifRevision` is refused if
   * the token may not take the lock.
   */
  readonly lock?: boolean;
  /** How long to wait for each response of the server, in milliseconds. Default 10,000. */
  readonly timeoutMs?: number;
}

/** A test of an option's value, and the description of valid values for the error message. */
type Rule = readonly [isValid: (value: unknown) => boolean, description: string];

const isNonEmptyString = (value: unknown): boolean => typeof value === "string" && value !== "";
const string: Rule = [isNonEmptyString, "a non-empty string"];
const boolean: Rule = [(value) => typeof value === "boolean", "true or false"];

const rules: { readonly [Name in keyof NomadBackendOptions]-?: Rule } = {
  address: [
    (value) => /^(?:https?:\/\/|unix:\/\/\/)/.test(String(value)) && URL.canParse(String(value)),
    "a URL that starts with http://, https:// or unix:///",
  ],
  token: [
    (value) => typeof value === "string" && /^[!-~]+$/.test(value),
    "a secret ID without spaces or line breaks",
  ],
  vaultToken: string,
  consulToken: string,
  region: string,
  namespace: [
    (value) => isNonEmptyString(value) && value !== "*",
    "the name of one namespace; omit it to use all namespaces",
  ],
  tls: [isTls, "{ ca, cert, key } in PEM, with a string as serverName and a boolean as skipVerify"],
  store: string,
  adopt: boolean,
  createNamespaces: boolean,
  preserveCounts: boolean,
  lock: boolean,
  timeoutMs: [
    (value) => typeof value === "number" && value > 0 && value < 2 ** 31,
    "a positive number below 2 ** 31",
  ],
};

function isTls(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const { serverName = "", skipVerify = false } = value as Readonly<Record<string, unknown>>;
  return typeof serverName === "string" && typeof skipVerify === "boolean";
}

/** @throws TypeError That names the invalid option, but never its value, which may be a token. */
export function checkOptions(options: NomadBackendOptions): void {
  if (typeof options !== "object" || options === null)
    throw new TypeError("the options must be an object");
  for (const [name, [isValid, description]] of Object.entries(rules)) {
    const value = options[name as keyof NomadBackendOptions];
    if ((value !== undefined || name === "address") && !isValid(value))
      throw new TypeError(`${name} must be ${description}`);
  }
  if (options.tls !== undefined && new URL(options.address).protocol === "http:")
    throw new TypeError("address is plain text: write https://, or remove `tls`");
}
