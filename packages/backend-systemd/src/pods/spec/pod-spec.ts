/**
 * Reads a Pod's `spec` into plain data with all defaults, so that two specs with the same meaning
 * are equal.
 */

import type { Mapping } from "../../manifest.ts";
import type { RuntimeName } from "../runtime.ts";
import { type Container, type ContainerContext, readContainer } from "./container.ts";
import { Fields } from "./fields.ts";
import { dnsLabel } from "./patterns.ts";
import { readClusterFields } from "./scheduling.ts";
import { type PodSecurity, readPodSecurity } from "./security.ts";
import { readVolumes, type Volume } from "./volumes.ts";

export interface PodSpec {
  readonly restartPolicy: "Always" | "OnFailure" | "Never";
  readonly graceSeconds: number;
  /** Undefined: the Pod's name. */
  readonly hostname: string | undefined;
  readonly usesHostNetwork: boolean;
  readonly usesHostPids: boolean;
  readonly serviceAccount: string;
  readonly security: PodSecurity;
  readonly volumes: readonly Volume[];
  /** The init containers in their order, and then the others. */
  readonly containers: readonly Container[];
}

/** The machine that runs the Pods. */
export interface PodHost {
  /** A Pod with a different `nodeName` is refused. */
  readonly hostname: string;
  readonly runtime: RuntimeName;
}

/**
 * A plain `podman login` is stored in the session's runtime directory, which a unit does not read.
 */
const noPullSecrets: Readonly<Record<RuntimeName, string>> = {
  podman:
    "is not supported by the systemd backend: remove it, and as root run podman login --authfile ~root/.config/containers/auth.json REGISTRY",
  docker:
    "is not supported by the systemd backend: remove it, and as root run docker login REGISTRY",
};

/** @throws BackendError `invalid_manifest` that names every field that cannot be run as written. */
export function readPodSpec(
  manifest: Mapping,
  host: PodHost,
): { readonly spec: PodSpec; readonly warnings: readonly string[] } {
  const pod = new Fields(manifest);
  pod.ignore("apiVersion", "kind", "metadata", "status");
  const fields = pod.fields("spec") ?? new Fields(new Map(), "spec", pod);

  const initFields = fields.list("initContainers");
  const mainFields = fields.list("containers");
  if (mainFields.length === 0) fields.refuse("containers", "is missing");
  const containerNames: string[] = [];
  for (const container of [...initFields, ...mainFields]) {
    const name = container.required("name", dnsLabel);
    if (containerNames.includes(name))
      container.refuse("name", "is already the name of another container");
    containerNames.push(name);
  }

  const context: ContainerContext = {
    runtime: host.runtime,
    containerNames,
    volumes: readVolumes(fields, containerNames),
    security: readPodSecurity(fields),
    usesHostNetwork: fields.flag("hostNetwork") ?? false,
  };
  const spec: PodSpec = {
    restartPolicy: fields.oneOf("restartPolicy", "Always", "OnFailure", "Never") ?? "Always",
    graceSeconds: fields.count("terminationGracePeriodSeconds") ?? 30,
    hostname: fields.text("hostname", dnsLabel),
    usesHostNetwork: context.usesHostNetwork,
    usesHostPids: fields.flag("hostPID") ?? false,
    serviceAccount: readClusterFields(fields, host.hostname),
    security: context.security,
    volumes: context.volumes,
    containers: [
      ...initFields.map((container) => readContainer(container, true, context)),
      ...mainFields.map((container) => readContainer(container, false, context)),
    ],
  };
  if (fields.has("imagePullSecrets"))
    fields.refuse("imagePullSecrets", noPullSecrets[host.runtime]);
  fields.onlyDefault("hostIPC", false);
  fields.onlyDefault("hostUsers", true);
  fields.onlyDefault("shareProcessNamespace", false);
  return { spec, warnings: pod.end() };
}
