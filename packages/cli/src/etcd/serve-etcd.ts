/** Starts and announces an etcd face for `engenho serve`. */

import type { EtcdFace, EtcdFaceOptions } from "@engenho/etcd-face";
import type { StoreBackend } from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import { shellWord } from "../terminal/shell-word.ts";
import type { Dashes } from "../server/listener.ts";
import { type EtcdSettings, etcdFaceOptionsOf } from "./etcd-settings.ts";
import { limitYoungGeneration } from "./limit-young-generation.ts";
import { withRenewals } from "./with-renewals.ts";

type Listen = (
  store: StoreBackend,
  hooks: Pick<EtcdFaceOptions, "log" | "onStoreFailure">,
) => Promise<EtcdFace>;

/**
 * Checks the settings, so that a mistake opens no store. Returns the function that starts the face.
 */
export async function prepareEtcdFace(settings: EtcdSettings, dashes: Dashes): Promise<Listen> {
  const options = await etcdFaceOptionsOf(settings, dashes);
  limitYoungGeneration();
  // Other commands should not pay for loading HTTP/2.
  const { createEtcdFace } = await import("@engenho/etcd-face");
  return async (store, hooks) => {
    const face = await createEtcdFace(store, { ...options, ...hooks });
    if (options.tls === undefined) return face;
    return withRenewals(face, options.tls, settings, (line) => hooks.log?.(line));
  };
}

/** Only the flags go to standard output, so that a script can use them. */
export function announceEtcdFace(name: string, face: EtcdFace, terminal: Terminal): void {
  const hasTls = face.url.startsWith("https:");
  terminal.log(`${name} is at ${face.url}, until Ctrl-C. Start kube-apiserver with these flags:\n`);
  // Without quotes, the usual flags also work when a script expands them from a variable.
  const words = face.apiServerFlags.map((flag) =>
    /^[\w./:=-]+$/.test(flag) ? flag : shellWord(flag),
  );
  terminal.print(words.join(" "));
  if (hasTls) terminal.log("Add --etcd-cafile, --etcd-certfile and --etcd-keyfile for TLS.");
}
