/** Creates certificates with openssl, as a company's PKI would. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The paths of PEM files. */
export interface Certificate {
  readonly cert: string;
  readonly key: string;
}

interface Request {
  readonly name: string;
  /** Default: the certificate signs itself. */
  readonly issuer?: Certificate;
  /** Its subject alternative names. Without them it is an authority. */
  readonly hosts?: string;
  /** Default: an elliptic curve. */
  readonly rsaBits?: number;
}

export function issue(directory: string, { name, issuer, hosts, rsaBits }: Request): Certificate {
  const cert = join(directory, `${name}.pem`);
  const key = join(directory, `${name}.key`);
  const curve = ["ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"];
  const args = ["req", "-x509", "-nodes", "-newkey", ...(rsaBits ? [`rsa:${rsaBits}`] : curve)];
  args.push("-subj", `/CN=${name}`, "-keyout", key, "-out", cert);
  if (issuer !== undefined) args.push("-CA", issuer.cert, "-CAkey", issuer.key);
  args.push("-addext", `basicConstraints=critical,CA:${hosts === undefined ? "TRUE" : "FALSE"}`);
  if (hosts !== undefined) args.push("-addext", `subjectAltName=${hosts}`);
  execFileSync("openssl", args, { stdio: "pipe" });
  return { cert, key };
}

/** The contents of several files, one after another. */
export function joined(...paths: readonly string[]): string {
  return paths.map((path) => readFileSync(path, "utf8")).join("");
}
