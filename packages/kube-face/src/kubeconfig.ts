/** The file that tells kubectl and client libraries how to reach a face. */

/** As JSON, which is YAML too. It has the token, so keep it from others. */
export function kubeconfigOf(url: string, cert?: string, token?: string): string {
  // @kubernetes/client-node refuses plain HTTP without that flag.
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
    contexts: [{ name, context: { cluster: name, user: name } }],
  };
  return `${JSON.stringify(config, null, 2)}\n`;
}
