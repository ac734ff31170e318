/** Refuses options that can't be, before anything is asked. */

import type { KubeBackendOptions } from "./kube-options.ts";

/** What an option takes, and the words for it. */
type Rule = readonly [is: (value: unknown) => boolean, what: string];

const text: Rule = [(value) => typeof value === "string" && value !== "", "a text"];
const truth: Rule = [(value) => typeof value === "boolean", "true or false"];
const texts: Rule = [
  (value) => Array.isArray(value) && value.length > 0 && value.every((each) => text[0](each)),
  "a list of texts, with at least one",
];

const rules: { readonly [Name in keyof KubeBackendOptions]-?: Rule } = {
  kubeconfig: text,
  context: text,
  endpoint: [
    (value) => typeof value === "string" && value.startsWith("https://") && URL.canParse(value),
    "a URL that begins with https://",
  ],
  bearerToken: text,
  tls: [(value) => typeof value === "object" && value !== null, "{ ca, cert, key }, each in PEM"],
  apiVersion: [(value) => /^1\.\d+$/.test(String(value)), "a version such as 1.35"],
  store: [
    (value) => /^[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$/.test(String(value)),
    "the value of a label: at most 63 letters, digits, -, _ and .",
  ],
  kinds: texts,
  namespaces: texts,
  adopt: truth,
  createNamespaces: truth,
  reads: [
    (value) => value === "linearizable" || value === "read-your-writes",
    '"linearizable" or "read-your-writes"',
  ],
  timeoutMs: [
    (value) => typeof value === "number" && value > 0 && value < 2 ** 31,
    "a positive number below 2^31",
  ],
};

/** @throws TypeError that names the option and what it takes; never its value, which may be a token. */
export function checkOptions(options: KubeBackendOptions): void {
  if (typeof options !== "object" || options === null)
    throw new TypeError("the options must be an object");
  for (const [name, value] of Object.entries(options)) {
    // A mistyped `context` would open another cluster.
    if (!Object.hasOwn(rules, name)) throw new TypeError(`there is no option ${name}`);
    const [is, what] = rules[name as keyof KubeBackendOptions];
    if (value !== undefined && !is(value)) throw new TypeError(`${name} must be ${what}`);
  }
  const { endpoint, kubeconfig, context, bearerToken, tls } = options;
  if (endpoint !== undefined && (kubeconfig ?? context) !== undefined)
    throw new TypeError("give endpoint or kubeconfig, not both");
  if (endpoint === undefined && (bearerToken ?? tls) !== undefined)
    throw new TypeError("bearerToken and tls are for endpoint: a kubeconfig has its own");
}
