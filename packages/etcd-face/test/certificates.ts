/** Creates certificate authorities and certificates with openssl. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "./support.ts";

/** In PEM. */
export interface Identity {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A new authority, and a certificate from it that is valid for the names and as a client. */
export async function newIdentity(names = "IP:127.0.0.1"): Promise<Identity> {
  const cwd = await temporaryDirectory();
  const newKey = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
  const issue = (name: string, ...more: readonly string[]): void => {
    const files = ["-keyout", `${name}.key`, "-out", `${name}.pem`, "-subj", `/CN=${name}`];
    execFileSync("openssl", ["req", "-x509", ...newKey, ...files, ...more], { cwd, stdio: "pipe" });
  };
  issue("ca");
  issue("leaf", "-CA", "ca.pem", "-CAkey", "ca.key", "-addext", `subjectAltName=${names}`);
  const read = (file: string): string => readFileSync(join(cwd, file), "utf8");
  return { ca: read("ca.pem"), cert: read("leaf.pem"), key: read("leaf.key") };
}
