/** Builds the kubeconfig for a running server. */

export interface Connection {
  readonly url: string;
  readonly cert: string | undefined;
  readonly token: string | undefined;
  /** The namespace that clients use when a command names none. */
  readonly namespace: string | undefined;
}

/** Returns JSON, which is also valid YAML. It contains the token, so store it privately. */
export function kubeconfigOf({ url, cert, token, namespace }: Connection): string {
  // @kubernetes/client-node refuses plain HTTP without insecure-skip-tls-verify.
  const authority =
    cert === undefined
      ? { "insecure-skip-tls-verify": true }
      : { "certificate-authority-data": Buffer.from(cert).toString("base64") };
  const name = "engenho";
  const config = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": name,
    clusters: [{ name, cluster: { server: url, ...authority } }],
    users: [{ name, user: token === undefined ? {} : { token } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
  };
  return `${JSON.stringify(config, null, 2)}\n`;
}
