/** The options for `tls.connect` that an address asks for. */

import { readFile } from "node:fs/promises";
import { TlsFiles } from "../files/tls-files.ts";
import { invalidAddress } from "../plugin/index.ts";
import type { Settings } from "./address.ts";
import type { SqlLogin } from "./sql-system.ts";

type Paths = NonNullable<Settings["tls"]>;

/** The connections of one address share these, because a pipe can be read only once. */
const tlsFiles = new WeakMap<Paths, TlsFiles>();

/** Reads the files for each login, so that renewed certificates need no restart. */
export async function readTlsOptions({
  host,
  tls,
  tlsServerName,
}: Settings): Promise<SqlLogin["tls"]> {
  if (tls === undefined) return undefined;
  const files = tlsFiles.get(tls) ?? new TlsFiles(tls, await readFirst(tls));
  tlsFiles.set(tls, files);
  return {
    ...files.read(),
    host: tlsServerName ?? host,
    rejectUnauthorized: true,
  };
}

async function readFirst(paths: Paths): Promise<Record<string, string>> {
  const contents: Record<string, string> = {};
  for (const [name, path] of Object.entries(paths)) {
    const text = await readFile(path, "utf8").catch(({ code }: NodeJS.ErrnoException) => {
      throw invalidAddress(`the ${name} file cannot be read (${code}): check its path`);
    });
    // With an empty `ca`, Node would trust the public authorities instead.
    if (!text.includes("-----BEGIN "))
      throw invalidAddress(`the ${name} file is not in PEM format: check its path`);
    contents[name] = text;
  }
  return contents;
}
