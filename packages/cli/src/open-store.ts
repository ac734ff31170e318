/** Opens a single store or a face of a cluster file. */

import { BackendError, redactAddress, type StoreBackend } from "@engenho/sdk";
import { openFace } from "./cluster-file/open-face.ts";
import { isClusterFile, readClusterFile } from "./cluster-file/read-cluster-file.ts";
import type { Terminal } from "./command.ts";
import { openLocation, type OpenOptions } from "./open-options.ts";
import { pluginsOf } from "./plugins.ts";
import { withProgress } from "./progress.ts";

/**
 * Opens the store at an address: a path, `memory:`, `etcd://host:2379/prefix`, `kube:context`, `nomad://host:4646`, `systemd:`,
 * `cluster.yaml#face`, or an address of a plugin.
 *
 * @throws BackendError `invalid_reference` for a malformed address, `unsupported` for a backend that is not installed,
 * and the backend's own errors.
 * @example
 * await using store = await openStore("./data");
 */
export async function openStore(address: string, options: OpenOptions = {}): Promise<StoreBackend> {
  if (!isClusterFile(address)) {
    const { location } = await pluginsOf(options).resolve(address);
    return await openLocation(location, options);
  }
  const [face, ...others] = await readClusterFile(address, options);
  if (face !== undefined && others.length === 0) return openFace(face, options);
  throw new BackendError(
    "invalid_reference",
    `${address} has several faces: name one, as in ${address}#${face?.declaration.name}`,
  );
}

/** Only commands that add resources say `create`: a mistyped path must not become a store. */
export type OpenMode = "create" | "existing";

/** The same for a command, with progress. */
export function openFor(
  terminal: Terminal,
  address: string,
  mode: OpenMode,
): Promise<StoreBackend> {
  const { environment, backends } = terminal;
  return withProgress(terminal, `opening ${redactAddress(address)}`, (onProgress) =>
    openStore(address, { create: mode === "create", environment, backends, onProgress }),
  );
}
