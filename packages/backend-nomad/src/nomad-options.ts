/** What `createNomadBackend` takes, and the refusal of what it does not. */

/** Which store, in which cluster, as whom. */
export interface NomadBackendOptions {
  /** The URL of a server or agent: `http://127.0.0.1:4646`. A path before `/v1` is that of a proxy. */
  readonly address: string;
  /** The secret ID of an ACL token. Never stands in an error. Default: none, for clusters without ACLs. */
  readonly token?: string;
  /** Default: that of the agent. */
  readonly region?: string;
  /** The only namespace to look at, and the one of jobs that name none. Default: all, and `default`. */
  readonly namespace?: string;
  /** For `https`, in PEM. Default: the authorities that Node trusts, and no certificate of our own. */
  readonly tls?: {
    /** The authority that vouches for the server. */
    readonly ca?: string | Uint8Array;
    /** Our certificate, where the server asks for one. */
    readonly cert?: string | Uint8Array;
    /** Its key. */
    readonly key?: string | Uint8Array;
  };
  /** The store: its jobs have this value as `engenho_store` in their `meta`, and no others are the store's. Default `engenho`. */
  readonly store?: string;
  /** Whether an apply takes over a job that runs and is not the store's. Default false: that is a `conflict`. */
  readonly adopt?: boolean;
  /** Whether an apply makes the namespace that it needs, which takes a management token. Default false. */
  readonly createNamespaces?: boolean;
  /** How long a verb waits for the server, in milliseconds. Default 10,000. */
  readonly timeoutMs?: number;
}

/** What an option takes, and the words for it. */
type Rule = readonly [is: (value: unknown) => boolean, what: string];

const text: Rule = [(value) => typeof value === "string" && value !== "", "a text"];
const truth: Rule = [(value) => typeof value === "boolean", "true or false"];

const rules: { readonly [Name in keyof NomadBackendOptions]-?: Rule } = {
  address: [
    (value) => /^https?:\/\//.test(String(value)) && URL.canParse(String(value)),
    "a URL that begins with http:// or https://",
  ],
  token: [
    (value) => typeof value === "string" && /^[!-~]+$/.test(value),
    "a secret ID, without blanks or a line break",
  ],
  region: text,
  namespace: [
    (value) => text[0](value) && value !== "*",
    "the name of one namespace: leave it out for all",
  ],
  tls: [(value) => typeof value === "object" && value !== null, "{ ca, cert, key }, each in PEM"],
  store: text,
  adopt: truth,
  createNamespaces: truth,
  timeoutMs: [
    (value) => typeof value === "number" && value > 0 && value < 2 ** 31,
    "a positive number below 2 ** 31",
  ],
};

/** @throws TypeError that names the option and what it takes; never its value, which may be a token. */
export function checkOptions(options: NomadBackendOptions): void {
  if (typeof options !== "object" || options === null)
    throw new TypeError("the options must be an object");
  for (const [name, [is, what]] of Object.entries(rules)) {
    const value = options[name as keyof NomadBackendOptions];
    if ((value !== undefined || name === "address") && !is(value))
      throw new TypeError(`${name} must be ${what}`);
  }
}
