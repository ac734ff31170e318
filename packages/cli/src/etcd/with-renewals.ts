/** Gives an etcd face its certificates again when their files change, as etcd does. */

import { statSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { EtcdFace, EtcdFaceTls } from "@engenho/etcd-face";
import { BackendError } from "@engenho/sdk";
import { visible } from "../terminal/visible.ts";
import { type EtcdSettings, tlsOf } from "./etcd-settings.ts";

/** Polling also sees a swapped link or directory, which is how mounted Secrets change. */
const checkMs = 1_000;

/** Returns the face, with a `close` that also stops the checks. */
export function withRenewals(
  face: EtcdFace,
  first: EtcdFaceTls,
  settings: EtcdSettings,
  log: (line: string) => void,
): EtcdFace {
  // A pipe can be read only once.
  const paths = [settings["tls-cert"], settings["tls-key"], settings["client-ca"]];
  if (!paths.every((path = "") => statSync(path, { throwIfNoEntry: false })?.isFile())) return face;
  let current = first;
  let failures = 0;
  const check = async (): Promise<void> => {
    try {
      const found = await tlsOf(settings);
      if (found !== undefined && !isDeepStrictEqual(found, current)) {
        face.setTls(found);
        current = found;
        log("the TLS files have changed, and new connections use them");
      }
      failures = 0;
    } catch (error) {
      // One failure is normal, because a renewal writes the certificate and its key in turn.
      if (++failures === 2) {
        const { reason } = BackendError.from(error);
        log(visible(`warning: the earlier TLS files stay in use: ${reason}`));
      }
    }
    if (!isClosed) timer.refresh();
  };
  let isClosed = false;
  const timer = setTimeout(() => void check(), checkMs);
  const close = (): Promise<void> => {
    isClosed = true;
    clearTimeout(timer);
    return face.close();
  };
  return { ...face, close, [Symbol.asyncDispose]: close };
}
