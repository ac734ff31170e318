/** Translates a container into arguments for `podman run` or `docker run`, and settings for its unit. */

import { refuse } from "../manifest.ts";
import type { Lookups } from "./configuration.ts";
import { type Environment, environmentFile, expandAll, readEnvironment } from "./environment.ts";
import type { Fields } from "./fields.ts";
import { imageName, type Runtime } from "./runtime.ts";

/** A Pod's volumes, by name. */
export type Volumes = ReadonlyMap<string, Volume>;

export interface Volume {
  /** The path on the host. */
  readonly source: string;
  readonly isReadOnly?: boolean;
  /** True for an `emptyDir`, which is created when the Pod starts. */
  readonly isEmpty?: boolean;
}

/** What a container gets from its Pod. */
interface ContainerContext {
  readonly volumes: Volumes;
  readonly lookups: Lookups;
  readonly runtime: Runtime;
}

export interface Container {
  readonly name: string;
  /** The options of `run`, the image and the arguments, not yet quoted. */
  readonly words: readonly string[];
  /** Lines for its unit file that set resource limits. */
  readonly settings: readonly string[];
  readonly environmentFile: Uint8Array;
  /** The `--publish` options that the Pod's sandbox needs for it. */
  readonly ports: readonly string[];
}

/** The pattern of container and volume names. */
export const dnsLabel: RegExp = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** An absolute path without a colon, which separates the parts of a `--volume` option. */
export const volumePath: RegExp = /^\/[^:\0]*$/;

/** @throws BackendError `invalid_manifest` if the runtime cannot run the container as written. */
export function readContainer(
  fields: Fields,
  { volumes, lookups, runtime }: ContainerContext,
): Container {
  const environment = readEnvironment(fields, lookups);
  const pull = fields.text("imagePullPolicy", /^(Always|IfNotPresent|Never)$/) ?? "IfNotPresent";
  const probe = probeOptions(fields.fields("livenessProbe"));
  const settings = limits(fields.fields("resources"));
  // docker does not stop an unhealthy container, and runs containers outside their unit's control group.
  if (runtime.name === "docker" && probe.length + settings.length > 0)
    refuse(fields.path(probe.length > 0 ? "livenessProbe" : "resources.limits"), "needs podman");
  return {
    name: fields.required("name", dnsLabel),
    words: [
      `--pull=${pull === "IfNotPresent" ? "missing" : pull.toLowerCase()}`,
      ...fields.list("volumeMounts").map((mount) => volumeOption(mount, volumes)),
      ...securityOptions(fields.fields("securityContext")),
      ...probe,
      ...imageAndCommand(fields, environment),
    ],
    settings,
    environmentFile: environmentFile(environment),
    ports: fields.list("ports").flatMap(readPort),
  };
}

/** Returns `--name=value`, `--name` for true, and nothing for false or undefined. */
function option(name: string, value: string | number | boolean | undefined): readonly string[] {
  if (value === undefined || value === false) return [];
  return [value === true ? `--${name}` : `--${name}=${value}`];
}

function imageAndCommand(fields: Fields, environment: Environment): readonly string[] {
  const command = expandAll(fields.texts("command") ?? [], environment, fields.path("command"));
  const args = expandAll(fields.texts("args") ?? [], environment, fields.path("args"));
  return [
    ...option("workdir", fields.text("workingDir", volumePath)),
    ...option("entrypoint", command[0]),
    fields.required("image", imageName),
    ...command.slice(1),
    ...args,
  ];
}

function volumeOption(mount: Fields, volumes: Volumes): string {
  const volume = volumes.get(mount.required("name"));
  if (volume === undefined)
    return refuse(mount.path("name"), "does not name a volume in spec.volumes");
  const isReadOnly = mount.flag("readOnly") === true || volume.isReadOnly;
  const path = mount.required("mountPath", volumePath);
  return `--volume=${volume.source}:${path}${isReadOnly ? ":ro" : ""}`;
}

function securityOptions(context: Fields | undefined): readonly string[] {
  const capabilities = context?.fields("capabilities");
  const isConfined = context?.flag("allowPrivilegeEscalation") === false;
  return [
    ...option("user", context?.count("runAsUser")),
    ...option("read-only", context?.flag("readOnlyRootFilesystem")),
    ...option("security-opt", isConfined ? "no-new-privileges" : undefined),
    ...(capabilities?.texts("drop") ?? []).map((each) => `--cap-drop=${each}`),
    ...(capabilities?.texts("add") ?? []).map((each) => `--cap-add=${each}`),
  ];
}

/** podman kills a container that fails its probe, and systemd restarts it. */
function probeOptions(probe: Fields | undefined): readonly string[] {
  if (probe === undefined) return [];
  const command = probe.fields("exec")?.texts("command");
  if (command === undefined) refuse(probe.path("exec.command"), "is missing");
  return [
    `--health-cmd=${JSON.stringify(command)}`,
    "--health-on-failure=kill",
    `--health-interval=${probe.count("periodSeconds") ?? 10}s`,
    `--health-timeout=${probe.count("timeoutSeconds") ?? 1}s`,
    `--health-retries=${probe.count("failureThreshold") ?? 3}`,
    `--health-start-period=${probe.count("initialDelaySeconds") ?? 0}s`,
  ];
}

function limits(resources: Fields | undefined): readonly string[] {
  const given = resources?.fields("limits");
  const memory = given?.quantity("memory");
  const cpu = given?.quantity("cpu");
  // Requests only affect scheduling, and there is only one host.
  resources?.ignore("requests");
  return [
    ...(memory === undefined ? [] : [`MemoryMax=${Math.ceil(memory)}`]),
    ...(cpu === undefined ? [] : [`CPUQuota=${Math.ceil(cpu * 100)}%`]),
  ];
}

/** A port without `hostPort` is reachable only from inside the Pod. */
function readPort(port: Fields): readonly string[] {
  const containerPort = port.count("containerPort", 65_535);
  const hostPort = port.count("hostPort", 65_535);
  const protocol = port.text("protocol", /^(TCP|UDP)$/) ?? "TCP";
  if (!containerPort) refuse(port.path("containerPort"), "is missing");
  port.ignore("name");
  return hostPort ? [`--publish=${hostPort}:${containerPort}/${protocol.toLowerCase()}`] : [];
}
