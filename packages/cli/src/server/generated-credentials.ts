/** The certificate and token that `serve` generates. */

import { randomBytes, X509Certificate } from "node:crypto";
import type { Stats } from "node:fs";
import { mkdir, open, rm, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { dirname, join } from "node:path";
import { BackendError } from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import { visible } from "../terminal/visible.ts";
import { selfSignedCertificate } from "./self-signed-certificate.ts";

interface GeneratedCredentials {
  readonly tls: { readonly cert: string; readonly key: string };
  readonly token: string;
}

/** A certificate that is used again must outlast the server's run. */
const minValidMs = 365 * 86_400_000;

/** @param hosts The names and addresses for which the certificate is valid. */
export function newCredentials(hosts: readonly string[]): GeneratedCredentials {
  return { tls: selfSignedCertificate(hosts), token: randomBytes(32).toString("base64url") };
}

/**
 * Returns the credentials of this user's last server on the port, so that its clients outlive a
 * restart. No client does on port 0, which therefore gets new ones.
 */
export async function keptCredentials(
  hosts: readonly string[],
  port: number,
  terminal: Terminal,
): Promise<GeneratedCredentials> {
  const created = newCredentials(hosts);
  if (port === 0) return created;
  try {
    const path = join(stateDirectory(terminal.environment), "engenho", `serve-${port}.json`);
    const kept = await readUsable(path);
    if (kept !== undefined) return kept;
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await rm(path, { force: true });
    await writeFile(path, JSON.stringify(created), { flag: "wx", mode: 0o600 });
  } catch (error) {
    const problem = `the token will change at the next start, because it cannot be saved (${BackendError.from(error).reason})`;
    terminal.log(visible(`warning: ${problem}: set XDG_STATE_HOME to a directory of your own`));
  }
  return created;
}

/** Not below HOME: sudo on macOS keeps that variable, and root must not share the user's token. */
function stateDirectory(environment: NodeJS.ProcessEnv): string {
  return environment["XDG_STATE_HOME"] || join(userInfo().homedir, ".local", "state");
}

/**
 * Resolves to undefined if the file is missing, damaged or not private, or if its certificate
 * expires soon.
 */
async function readUsable(path: string): Promise<GeneratedCredentials | undefined> {
  try {
    await using file = await open(path);
    if (!isPrivate(await file.stat())) return undefined;
    const { tls, token } = JSON.parse(await file.readFile("utf8")) as GeneratedCredentials;
    const validMs = new X509Certificate(tls.cert).validToDate.getTime() - Date.now();
    return validMs > minValidMs && token.length > 0 ? { tls, token } : undefined;
  } catch {
    return undefined;
  }
}

/** Another user would know the token. Node shows neither owners nor access rights on Windows. */
function isPrivate({ uid, mode }: Stats): boolean {
  return process.platform === "win32" || (uid === process.geteuid?.() && (mode & 0o077) === 0);
}
