/** Opens a single store or a face of a cluster file. */

import { BackendError, redactAddress, type StoreBackend } from "@engenho/sdk";
import { checkRoutes } from "../cluster-file/check-routes.ts";
import { openFace } from "../cluster-file/open-face.ts";
import {
  type FacePlan,
  isClusterFile,
  readClusterFile,
} from "../cluster-file/read-cluster-file.ts";
import type { Terminal } from "../command.ts";
import { openLocation, type OpenMode, type OpenOptions } from "./open-options.ts";
import { otherKindsOf, withOtherKinds } from "./other-kinds.ts";
import { pluginsOf, type PluginSources } from "./plugins.ts";
import { withProgress } from "../terminal/progress.ts";
import type { ReadManifest } from "../files/read-files.ts";
import { unitLines } from "../units/unit-diagnostics.ts";
import { visible } from "../terminal/visible.ts";

/**
 * Opens the store at an address: a path, `memory:`, `etcd://host:2379/prefix`, `kube:context`,
 * `nomad://host:4646`, `systemd:`, `cluster.yaml#face`, or an address of a plugin.
 *
 * @throws BackendError `invalid_reference` for a malformed address, `unsupported` for a backend
 *   that is not installed, and the backend's own errors.
 * @example
 * await using store = await openStore("./data");
 */
export async function openStore(address: string, options: OpenOptions = {}): Promise<StoreBackend> {
  const writableMode = options.create === false ? "existing" : "create";
  const mode = options.readOnly === true ? "read" : writableMode;
  if (isClusterFile(address))
    return openFace(await onlyFace(address, options), mode, options.onProgress);
  const plugins = pluginsOf(options);
  const { location } = await plugins.resolve(address);
  const others = await otherKindsOf(location, plugins);
  const store = await openLocation(location, mode, options.onProgress);
  // A program gets the backend itself, until a command has created the store for its other kinds.
  return withOtherKinds(store, others, mode === "create" ? "existing" : mode, options.onProgress);
}

/**
 * Opens a store for a command, and shows progress and warnings.
 *
 * @param manifests Manifests that the command is about to apply.
 */
export async function openFor(
  terminal: Terminal,
  address: string,
  mode: OpenMode,
  manifests: readonly ReadManifest[] = [],
): Promise<StoreBackend> {
  if (isClusterFile(address))
    return openFaceFor(terminal, await onlyFace(address, terminal), mode, manifests);
  const plugins = pluginsOf(terminal);
  const { location } = await plugins.resolve(address);
  const others = await otherKindsOf(location, plugins);
  return withProgress(terminal, `opening ${redactAddress(address)}`, async (onProgress) =>
    withOtherKinds(await openLocation(location, mode, onProgress), others, mode, onProgress),
  );
}

/**
 * Warns of the units that were changed outside the store. What a command reads from the store does
 * not show those changes.
 */
export function warnOfDrift(terminal: Terminal, store: Pick<StoreBackend, "diagnostics">): void {
  for (const line of unitLines(store.diagnostics(), "drift"))
    terminal.log(visible(`warning: ${line}`));
}

/** Like {@link openFor}, for a face that has already been read. */
export async function openFaceFor(
  terminal: Terminal,
  plan: FacePlan,
  mode: OpenMode,
  manifests: readonly ReadManifest[],
): Promise<StoreBackend> {
  const store = await withProgress(terminal, `opening ${plan.declaration.name}`, (onProgress) =>
    openFace(plan, mode, onProgress),
  );
  try {
    for (const problem of await checkRoutes(plan, store, manifests))
      terminal.log(visible(`warning: ${problem}`));
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

async function onlyFace(address: string, sources: PluginSources): Promise<FacePlan> {
  const [face, ...others] = await readClusterFile(address, sources);
  if (face !== undefined && others.length === 0) return face;
  throw new BackendError(
    "invalid_reference",
    `${address} has several faces: name one, as in ${address}#${face?.declaration.name}`,
  );
}
