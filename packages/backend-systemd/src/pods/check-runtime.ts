/** Keeps a handle with another `runtime` from changing a Pod that is on the host. */

import { BackendError } from "@engenho/sdk";
import type { UnitFiles } from "../unit-files.ts";
import { isMarkedForDeletion, type Pod, sandboxUnitName } from "./pod.ts";

/**
 * With the other runtime's settings, the Pod's script could not stop its containers, and would
 * start new ones on empty claims. A delete uses the settings that the host has, so it always works.
 *
 * @throws BackendError `conflict` if the Pod's units are for another runtime.
 */
export function checkRuntime(pod: Pod, files: UnitFiles): void {
  const sandbox = files.read(sandboxUnitName(pod.name));
  if (sandbox === undefined || isMarkedForDeletion(pod)) return;
  const installed = /^Wants=.* docker\.service\b/m.test(sandbox.text) ? "docker" : "podman";
  if (installed === pod.context.runtime.name) return;
  throw new BackendError(
    "conflict",
    `the Pod ${pod.ref.namespace}/${pod.ref.name} runs with ${installed}: open the store with that runtime (in an address: ?runtime=${installed})`,
    { outcome: "none" },
  );
}
