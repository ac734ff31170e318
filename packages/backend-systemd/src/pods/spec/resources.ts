/** A container's resource limits and requests. */

import type { Fields } from "./fields.ts";

/** CPU in cores, and memory in bytes. */
interface Amounts {
  readonly cpu: number | undefined;
  readonly memory: number | undefined;
}

export interface Resources {
  readonly limits: Amounts;
  /**
   * Requests reserve nothing on a single host. A container can read them through the downward API.
   */
  readonly requests: Amounts;
}

export function readResources(container: Fields): Resources {
  const resources = container.fields("resources");
  const limitFields = resources?.fields("limits");
  const requestFields = resources?.fields("requests");
  const limits = { cpu: limitFields?.quantity("cpu"), memory: limitFields?.quantity("memory") };
  const requests = {
    cpu: requestFields?.quantity("cpu") ?? limits.cpu,
    memory: requestFields?.quantity("memory") ?? limits.memory,
  };
  limitFields?.ignoreWithWarning("ephemeral-storage", "disk usage is not measured");
  requestFields?.ignoreOthers();
  // A change of resources always restarts the Pod.
  container.ignore("resizePolicy");
  return { limits, requests };
}
