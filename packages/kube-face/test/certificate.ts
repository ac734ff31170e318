/** Keys and certificates for tests, made by openssl. */

import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

function opensslRequest(...args: string[]): KeyPair {
  using directory = mkdtempDisposableSync(join(tmpdir(), "engenho-face-"));
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
  const files = ["-keyout", "key.pem", "-out", "cert.pem", "-subj", "/CN=face"];
  execFileSync("openssl", ["req", ...args, ...key, ...files], {
    cwd: directory.path,
    stdio: "pipe",
  });
  return {
    cert: readFileSync(join(directory.path, "cert.pem"), "utf8"),
    key: readFileSync(join(directory.path, "key.pem"), "utf8"),
  };
}

/** A self-signed certificate for 127.0.0.1. */
export function certificate(): KeyPair {
  return opensslRequest("-x509", "-addext", "subjectAltName=IP:127.0.0.1");
}

/** A certificate signing request in PEM format. */
export function signingRequest(): string {
  return opensslRequest("-new").cert;
}
