/** Keeps a handle with another `runtime` from changing a Pod that is on the host. */

import { BackendError } from "@engenho/sdk";
import type { SupervisorParts } from "../supervisor.ts";
import { isMarkedForDeletion, type Pod, sandboxUnitName } from "./pod.ts";
import { PodDirectory } from "./pod-directory.ts";

/**
 * With the other runtime's settings, the Pod's script could not stop its containers, and would
 * start new ones on empty claims. A delete uses the settings that the host has, so it always works.
 *
 * @throws BackendError `conflict` if the Pod's unit and settings are both for another runtime.
 */
export function checkRuntime(pod: Pod, { files, root }: SupervisorParts): void {
  const sandbox = files.read(sandboxUnitName(pod.name));
  if (sandbox === undefined || isMarkedForDeletion(pod)) return;
  const installed = /^Wants=.* docker\.service\b/m.test(sandbox.text) ? "docker" : "podman";
  if (installed === pod.context.runtime.name) return;
  // Either alone can be wrong: a unit can be edited, and earlier releases overwrote the settings.
  if (new PodDirectory(root, pod.name).runtime() !== installed) return;
  throw new BackendError(
    "conflict",
    `the Pod ${pod.ref.namespace}/${pod.ref.name} runs with ${installed}: open the store with that runtime (in an address: ?runtime=${installed})`,
    { outcome: "none" },
  );
}
