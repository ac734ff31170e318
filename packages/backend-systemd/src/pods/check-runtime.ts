/** Keeps a handle with another `runtime` from changing a Pod that is on the host. */

import { BackendError } from "@engenho/sdk";
import type { UnitFiles } from "../unit-files.ts";
import { hasLegacyUnits } from "./legacy-units.ts";
import { isMarkedForDeletion, type Pod, sandboxUnitName } from "./pod.ts";

/**
 * With the other runtime's settings, the Pod's script could not stop its containers, and would
 * start new ones on empty claims. A delete uses the settings that the host has, so it always works.
 *
 * @throws BackendError `conflict` if the Pod's units are for another runtime.
 */
export function checkRuntime(pod: Pod, files: UnitFiles): void {
  const sandbox = files.read(sandboxUnitName(pod.name));
  if (sandbox === undefined || hasLegacyUnits(sandbox) || isMarkedForDeletion(pod)) return;
  // An administrator can edit other lines, but the sandbox starts only with its runtime's type.
  const installed = /^Type\s*=\s*forking/m.test(sandbox.text) ? "podman" : "docker";
  if (installed === pod.context.runtime.name) return;
  throw new BackendError(
    "conflict",
    `the Pod ${pod.ref.namespace}/${pod.ref.name} runs with ${installed}: open the store with that runtime (in an address: ?runtime=${installed})`,
    { outcome: "none" },
  );
}
