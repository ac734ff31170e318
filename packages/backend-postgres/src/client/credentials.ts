/** Reads passwords and certificates for each new connection, so that they can be rotated. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { checkServerIdentity, type ConnectionOptions, createSecureContext } from "node:tls";
import { BackendError, invalidAddress, type TcpEndpoint } from "@engenho/sdk";
import { TlsFiles, type TlsTexts } from "@engenho/sdk/internal";
import type { Settings } from "./address.ts";

/** The connections of one address share these, because a pipe can be read only once. */
const tlsFiles = new WeakMap<Settings["files"], TlsFiles>();

/** Returns the given password, or else that of the first matching line of the password file. */
export function passwordFor({ host, port }: TcpEndpoint, settings: Settings): string {
  if (settings.password !== undefined) return settings.password;
  const { path } = settings.files.passfile;
  const mode = statSync(path, { throwIfNoEntry: false })?.mode ?? 0;
  if (process.platform !== "win32" && (mode & 0o077) !== 0)
    throw new BackendError("permission_denied", `others can access ${path}: run chmod 600 on it`);
  const hosts = host.startsWith("/") ? [host, "localhost"] : [host];
  const wanted = [hosts, [`${port}`], [settings.database], [settings.user]];
  for (const line of readSetting("passfile", settings)?.split(/\r?\n/) ?? []) {
    const fields = Array.from(
      `${line}:`.matchAll(/((?:\\.|[^\\:])*):/gy),
      ([, field = ""]) => field,
    );
    const values = fields.map((field) => field.replaceAll(/\\(.)/g, "$1"));
    const isMatch = wanted.every(
      (names, index) => fields[index] === "*" || names.includes(values[index] ?? ""),
    );
    if (isMatch && values[4]) return values[4];
  }
  throw new BackendError(
    "permission_denied",
    `the server needs a password: set PGPASSWORD, or add a line to ${path}`,
  );
}

/** As in libpq, any mode verifies the chain if there is a root certificate. */
export function tlsOptionsFor(host: string, settings: Settings): ConnectionOptions {
  const { sslmode, usesSystemRoots } = settings;
  const { ca, crl, cert, key } = readTlsFiles(settings);
  const hasRoots = usesSystemRoots || ca !== undefined;
  if (sslmode.startsWith("verify-") && !hasRoots)
    throw invalidAddress(
      `sslmode=${sslmode} needs a root certificate: set sslrootcert to a file, or to system`,
    );
  try {
    return {
      // An empty list spares Node the loading of its own roots.
      secureContext: createSecureContext({
        ca: usesSystemRoots ? undefined : ca || [],
        // Node reads only the first list of a text.
        crl: crl?.match(/.*?-----END X509 CRL-----/gs) ?? crl,
        cert,
        key,
        passphrase: settings.sslpassword,
      }),
      rejectUnauthorized: hasRoots,
      checkServerIdentity: (_, certificate) =>
        sslmode === "verify-full" ? checkServerIdentity(host, certificate) : undefined,
    };
  } catch (error) {
    throw invalidAddress(
      `a TLS file cannot be used (${(error as Error).message}): check sslcert, sslkey, sslpassword and sslcrl`,
    );
  }
}

function readTlsFiles(settings: Settings): TlsTexts {
  const { files, usesSystemRoots, sslpassword } = settings;
  const known = tlsFiles.get(files);
  if (known !== undefined) return known.read();
  const ca = usesSystemRoots ? undefined : readPem("sslrootcert", settings);
  const crl = readPem("sslcrl", settings);
  const cert = readPem("sslcert", settings);
  const key = cert === undefined ? undefined : readPem("sslkey", settings);
  const paths = {
    ca: usesSystemRoots ? undefined : files.sslrootcert.path,
    crl: files.sslcrl.path,
    cert: files.sslcert.path,
    key: files.sslkey.path,
  };
  const first = { ca, crl, cert, key };
  tlsFiles.set(files, new TlsFiles(paths, first, sslpassword));
  return first;
}

const pemLabels = {
  sslrootcert: "CERTIFICATE",
  sslcert: "CERTIFICATE",
  sslcrl: "X509 CRL",
  sslkey: "PRIVATE KEY",
};

/** Node ignores some files that it cannot parse, and the server would then get the blame. */
function readPem(name: keyof typeof pemLabels, settings: Settings): string | undefined {
  const text = readSetting(name, settings);
  const label = pemLabels[name];
  if (text === undefined || new RegExp(`-----END [A-Z0-9 ]*${label}-----`).test(text)) return text;
  throw invalidAddress(
    `the file of ${name} has no ${label} in PEM format: name another file, or convert it with openssl`,
  );
}

function readSetting(name: keyof Settings["files"], { files }: Settings): string | undefined {
  const { path, isNamed } = files[name];
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (!isNamed && !existsSync(path)) return undefined;
    const { code } = error as NodeJS.ErrnoException;
    throw invalidAddress(`the file of ${name} cannot be read (${code}): check its path and rights`);
  }
}
