/** Opens a single store or a face of a cluster file. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { openFace } from "./cluster-file/open-face.ts";
import { isClusterFile, readClusterFile } from "./cluster-file/read-cluster-file.ts";
import type { Terminal } from "./command.ts";
import { withProgress } from "./progress.ts";
import { openAddress, type OpenOptions, parseAddress } from "./store-address.ts";

/**
 * Opens the store at an address: a path, `memory:`, `etcd://host:2379/prefix`, `kube:context`, `nomad://host:4646`, `systemd:` or
 * `cluster.yaml#face`.
 *
 * @throws BackendError `invalid_reference` for a malformed address, `unsupported` for a backend that is not installed,
 * and the backend's own errors.
 * @example
 * await using store = await openStore("./data");
 */
export async function openStore(address: string, options: OpenOptions = {}): Promise<StoreBackend> {
  const { environment = process.env } = options;
  if (!isClusterFile(address)) return openAddress(parseAddress(address, environment), options);
  const [face, ...others] = await readClusterFile(address, environment);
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
  const { environment } = terminal;
  return withProgress(terminal, `opening ${address}`, (onProgress) =>
    openStore(address, { create: mode === "create", environment, onProgress }),
  );
}
