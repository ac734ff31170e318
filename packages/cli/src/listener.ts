/** Where and how a Kubernetes face listens: the same settings as flags and in a cluster file. */

import type { KubeFaceOptions } from "@engenho/kube-face";
import { UsageError } from "./command.ts";
import { readText } from "./read-input.ts";

export const listenerKeys = ["port", "host", "tls-cert", "tls-key", "token-file"] as const;

export type Listener = Partial<Record<(typeof listenerKeys)[number], string | undefined>>;

/** That of `kubectl proxy`. */
export const defaultPort: number = 8001;

export function isPort(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) <= 65_535;
}

/** Reads the files that the settings name. */
export async function faceOptionsOf(listener: Listener): Promise<KubeFaceOptions> {
  const {
    port = `${defaultPort}`,
    host,
    "tls-cert": cert,
    "tls-key": key,
    "token-file": token,
  } = listener;
  if (!isPort(port)) throw new UsageError("--port takes a number from 0 to 65535");
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError("tls-cert and tls-key go together");
  return {
    port: Number(port),
    ...(host !== undefined && { host }),
    ...(cert !== undefined &&
      key !== undefined && { tls: { cert: await readText(cert), key: await readText(key) } }),
    ...(token !== undefined && { token: (await readText(token)).trim() }),
  };
}
