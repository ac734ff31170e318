/** Describes the platform of a run. */

import { availableParallelism } from "node:os";
import { otherRuntime } from "@engenho/sdk/internal";
import type { Environment } from "../verdict/report.ts";

/** The current platform. It identifies neither the user nor the machine. */
export function currentEnvironment(): Environment {
  return {
    node: process.versions.node,
    ...(otherRuntime && { runtime: `${otherRuntime.name} ${otherRuntime.version}` }),
    platform: process.platform,
    arch: process.arch,
    cpus: availableParallelism(),
  };
}
