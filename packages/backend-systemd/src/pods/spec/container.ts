/** A container or init container of a Pod. */

import type { RuntimeName } from "../runtime.ts";
import { type Environment, readEnvironment } from "./environment.ts";
import { secretInArgument, usesSecret } from "./expansion.ts";
import type { Fields } from "./fields.ts";
import { type Mount, readMounts } from "./mounts.ts";
import { dnsLabel, imageName, volumePath } from "./patterns.ts";
import { type Port, readPorts } from "./ports.ts";
import { type Probe, readProbes } from "./probes.ts";
import { readResources, type Resources } from "./resources.ts";
import { type ContainerSecurity, type PodSecurity, readContainerSecurity } from "./security.ts";
import type { Volume } from "./volumes.ts";

export interface Container {
  readonly name: string;
  readonly isInit: boolean;
  readonly image: string;
  readonly pullPolicy: "Always" | "IfNotPresent" | "Never";
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly workingDirectory: string | undefined;
  readonly hasStdin: boolean;
  readonly hasTty: boolean;
  /** Undefined if it is inside a volume, where creating the file would change that volume. */
  readonly terminationMessagePath: string | undefined;
  /** Whether the end of the log serves as the message of a failed container that wrote none. */
  readonly fallsBackToLogs: boolean;
  readonly environment: Environment;
  readonly mounts: readonly Mount[];
  readonly ports: readonly Port[];
  readonly probes: readonly Probe[];
  readonly resources: Resources;
  readonly security: ContainerSecurity;
}

/** What a container gets from its Pod. */
export interface ContainerContext {
  readonly runtime: RuntimeName;
  readonly containerNames: readonly string[];
  readonly volumes: readonly Volume[];
  readonly security: PodSecurity;
  readonly usesHostNetwork: boolean;
}

export function readContainer(fields: Fields, isInit: boolean, pod: ContainerContext): Container {
  const ports = readPorts(fields, pod.usesHostNetwork);
  const mounts = readMounts(fields, pod.volumes);
  const messagePolicy = fields.oneOf("terminationMessagePolicy", "File", "FallbackToLogsOnError");
  const container: Container = {
    name: fields.required("name", dnsLabel),
    isInit,
    image: fields.required("image", imageName),
    pullPolicy:
      fields.oneOf("imagePullPolicy", "Always", "IfNotPresent", "Never") ?? "IfNotPresent",
    command: fields.texts("command"),
    args: fields.texts("args"),
    workingDirectory: fields.text("workingDir", volumePath),
    hasStdin: fields.flag("stdin") ?? false,
    hasTty: fields.flag("tty") ?? false,
    terminationMessagePath: readMessagePath(fields, mounts),
    fallsBackToLogs: messagePolicy === "FallbackToLogsOnError",
    environment: readEnvironment(fields, pod.containerNames),
    mounts,
    ports,
    // Init containers have no probes, so these fields stay unread and are refused.
    probes: isInit ? [] : readProbes(fields, ports),
    resources: readResources(fields),
    security: readContainerSecurity(fields, pod.security),
  };
  // It only closes stdin after the first attach.
  fields.ignore("stdinOnce");

  for (const field of ["command", "args"] as const)
    if (usesSecret(container[field], container.environment)) fields.refuse(field, secretInArgument);
  const { cpu, memory } = container.resources.limits;
  // docker runs containers outside their unit's control group.
  if (pod.runtime === "docker" && (cpu ?? memory) !== undefined)
    fields.refuse("resources.limits", "needs podman");
  return container;
}

function readMessagePath(fields: Fields, mounts: readonly Mount[]): string | undefined {
  const messagePath = fields.text("terminationMessagePath", volumePath) ?? "/dev/termination-log";
  if (!mounts.some(({ path }) => `${messagePath}/`.startsWith(`${path}/`))) return messagePath;
  fields.warn("terminationMessagePath", "it is inside a volume");
  return undefined;
}
