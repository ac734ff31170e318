/** A self-signed certificate for 127.0.0.1, which can also be its clients' certificate. */

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { temporaryDirectory } from "./support.ts";

interface TlsFlags {
  /** The flags of `serve`. */
  readonly server: readonly string[];
  readonly cert: string;
  readonly key: string;
}

export async function tlsFlags(): Promise<TlsFlags> {
  const cwd = await temporaryDirectory();
  const newKey = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key";
  const args = `req -x509 ${newKey} -out cert -subj /CN=test -addext subjectAltName=IP:127.0.0.1`;
  execFileSync("openssl", args.split(" "), { cwd, stdio: "pipe" });
  const [cert, key] = [join(cwd, "cert"), join(cwd, "key")];
  return { server: ["--tls-cert", cert, "--tls-key", key], cert, key };
}
