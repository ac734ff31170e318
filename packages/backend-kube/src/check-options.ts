/** Validates the options before any request is sent. */

import type { KubeBackendOptions } from "./kube-options.ts";

interface Rule {
  readonly accepts: (value: unknown) => boolean;
  /** Completes the sentence "<option> must be …". */
  readonly expected: string;
}

const isString = (value: unknown): boolean => typeof value === "string" && value !== "";

const string: Rule = { accepts: isString, expected: "a non-empty string" };
const boolean: Rule = { accepts: (value) => typeof value === "boolean", expected: "true or false" };
const strings: Rule = {
  accepts: (value) => Array.isArray(value) && value.length > 0 && value.every(isString),
  expected: "a list of one or more strings",
};

const rules: { readonly [Name in keyof KubeBackendOptions]-?: Rule } = {
  kubeconfig: string,
  context: string,
  endpoint: {
    accepts: (value) =>
      typeof value === "string" && value.startsWith("https://") && URL.canParse(value),
    expected: "a URL that begins with https://",
  },
  bearerToken: string,
  tls: {
    accepts: (value) => typeof value === "object" && value !== null,
    expected: "{ ca, cert, key }, each in PEM",
  },
  apiVersion: {
    accepts: (value) => /^1\.\d+$/.test(String(value)),
    expected: "a version such as 1.35",
  },
  store: {
    accepts: (value) => /^[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$/.test(String(value)),
    expected: "a valid label value: at most 63 letters, digits, -, _ and .",
  },
  kinds: strings,
  namespaces: strings,
  adopt: boolean,
  createNamespaces: boolean,
  reads: {
    accepts: (value) => value === "linearizable" || value === "read-your-writes",
    expected: '"linearizable" or "read-your-writes"',
  },
  timeoutMs: {
    accepts: (value) => typeof value === "number" && value > 0 && value < 2 ** 31,
    expected: "a positive number below 2^31",
  },
};

/** @throws TypeError that names the option. It never quotes the value, which may be a token. */
export function checkOptions(options: KubeBackendOptions): void {
  if (typeof options !== "object" || options === null)
    throw new TypeError("the options must be an object");
  for (const [name, value] of Object.entries(options)) {
    // Ignoring a misspelled `context` would open the wrong cluster.
    if (!Object.hasOwn(rules, name)) throw new TypeError(`unknown option ${name}`);
    const { accepts, expected } = rules[name as keyof KubeBackendOptions];
    if (value !== undefined && !accepts(value)) throw new TypeError(`${name} must be ${expected}`);
  }
  const { endpoint, kubeconfig, context, bearerToken, tls } = options;
  if (endpoint !== undefined && (kubeconfig ?? context) !== undefined)
    throw new TypeError("give either endpoint or a kubeconfig and context, not both");
  if (endpoint === undefined && (bearerToken ?? tls) !== undefined)
    throw new TypeError(
      "bearerToken and tls require endpoint; a kubeconfig has its own credentials",
    );
}
