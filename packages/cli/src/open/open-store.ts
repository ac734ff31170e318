/** Opens a single store or a face of a cluster file. */

import { redactAddress, type StoreBackend, type StoreLocation } from "@engenho/sdk";
import { checkRoutes } from "../cluster-file/check-routes.ts";
import { openFace } from "./open-face.ts";
import { type FacePlan, isClusterFile, readOneFace } from "../cluster-file/read-cluster-file.ts";
import type { Terminal } from "../command.ts";
import { openLocation, type OpenMode, type OpenOptions } from "../stores/open-options.ts";
import type { OpenPurpose } from "../mix/purpose.ts";
import { otherKindsOf, withOtherKinds } from "../stores/other-kinds.ts";
import { pluginsOf } from "../stores/plugins.ts";
import { withProgress } from "../terminal/progress.ts";
import { Part } from "../mix/part.ts";
import { asSingleStore } from "../mix/single-store.ts";
import { unitLines } from "../stores/unit-diagnostics.ts";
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
  const purpose = { isProgram: true, onProgress: options.onProgress };
  if (isClusterFile(address)) return openFace(await readOneFace(address, options), mode, purpose);
  const plugins = pluginsOf(options);
  const { location } = await plugins.resolve(address);
  const others = await otherKindsOf(location, plugins);
  const store = await openSingle(address, location, mode, purpose);
  // A program gets the backend itself, until a command has created the store for its other kinds.
  return withOtherKinds(store, others, mode === "create" ? "existing" : mode, options.onProgress);
}

/** Opens a store for a command, and shows progress and warnings. */
export async function openFor(
  terminal: Terminal,
  address: string,
  mode: OpenMode,
  purpose: OpenPurpose = {},
): Promise<StoreBackend> {
  if (isClusterFile(address))
    return openFaceFor(terminal, await readOneFace(address, terminal), mode, purpose);
  const plugins = pluginsOf(terminal);
  const { location } = await plugins.resolve(address);
  const others = await otherKindsOf(location, plugins);
  const report = (line: string): void => terminal.log(visible(line));
  return withProgress(terminal, `opening ${redactAddress(address)}`, async (onProgress) =>
    withOtherKinds(
      await openSingle(address, location, mode, { ...purpose, onProgress, report }),
      others,
      mode,
      onProgress,
    ),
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
  purpose: OpenPurpose,
): Promise<StoreBackend> {
  const report = (line: string): void => terminal.log(visible(line));
  const store = await withProgress(terminal, `opening ${plan.declaration.name}`, (onProgress) =>
    openFace(plan, mode, { ...purpose, onProgress, report, isQuiet: terminal.isQuiet }),
  );
  try {
    for (const problem of await checkRoutes(plan, store, purpose.manifests ?? []))
      terminal.log(visible(`warning: ${problem}`));
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

async function openSingle(
  text: string,
  location: StoreLocation,
  mode: OpenMode,
  purpose: OpenPurpose,
): Promise<StoreBackend> {
  const address = redactAddress(text);
  const plan = { place: address, value: location, address, source: { text } };
  const backend = await openLocation(location, mode, purpose.onProgress);
  return asSingleStore(new Part(plan, backend), purpose);
}
