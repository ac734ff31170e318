/** Creates a certificate for a test's server with openssl. */

import { execFile } from "node:child_process";
import { mkdtempDisposable, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

/** A self-signed certificate for 127.0.0.1, in PEM. */
export async function certificate(): Promise<{ readonly key: string; readonly cert: string }> {
  await using directory = await mkdtempDisposable(join(tmpdir(), "engenho-certificate-"));
  const key = join(directory.path, "key");
  const cert = join(directory.path, "cert");
  await promisify(execFile)("openssl", [
    "req",
    "-x509",
    "-newkey",
    "ec",
    "-pkeyopt",
    "ec_paramgen_curve:prime256v1",
    "-nodes",
    "-subj",
    "/CN=test",
    "-addext",
    "subjectAltName=IP:127.0.0.1",
    "-keyout",
    key,
    "-out",
    cert,
  ]);
  return { key: await readFile(key, "utf8"), cert: await readFile(cert, "utf8") };
}
