/** A container as the arguments of `podman run` or `docker run`, and what its unit says beside them. */

import { refuse } from "../manifest.ts";
import type { Lookups } from "./configuration.ts";
import { type Environment, environmentFile, expandAll, readEnvironment } from "./environment.ts";
import type { Fields } from "./fields.ts";
import { image, type Runtime } from "./runtime.ts";

/** Volumes of a pod, by name: what podman mounts. */
export type Volumes = ReadonlyMap<string, Volume>;
export type Volume = Readonly<{ source: string; isReadOnly?: boolean; isEmpty?: boolean }>;

type InPod = Readonly<{ volumes: Volumes; lookups: Lookups; runtime: Runtime }>;

export interface Container {
  readonly name: string;
  /** Options, image and arguments. */
  readonly words: readonly string[];
  /** Settings of its unit: limits of its control group. */
  readonly settings: readonly string[];
  readonly environmentFile: Uint8Array;
  /** To be published by its pod, as `podman pod create` takes them. */
  readonly ports: readonly string[];
}

/** What names of containers and volumes are: a label of DNS. */
export const label: RegExp = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** A path that podman's way of writing volumes can say. */
export const volumePath: RegExp = /^\/[^:\0]*$/;

/** @throws BackendError `invalid_manifest` for whatever podman would not do. */
export function readContainer(fields: Fields, { volumes, lookups, runtime }: InPod): Container {
  const environment = readEnvironment(fields, lookups);
  const pull = fields.text("imagePullPolicy", /^(Always|IfNotPresent|Never)$/) ?? "IfNotPresent";
  const probe = probeOptions(fields.fields("livenessProbe"));
  const settings = limits(fields.fields("resources"));
  // docker leaves an unhealthy container running, and outside the control group of its unit.
  if (runtime.name === "docker" && probe.length + settings.length > 0)
    refuse(fields.path(probe.length > 0 ? "livenessProbe" : "resources.limits"), "needs podman");
  return {
    name: fields.required("name", label),
    words: [
      `--pull=${pull === "IfNotPresent" ? "missing" : pull.toLowerCase()}`,
      ...fields.list("volumeMounts").map((mount) => volumeOption(mount, volumes)),
      ...securityOptions(fields.fields("securityContext")),
      ...probe,
      ...commandWords(fields, environment),
    ],
    settings,
    environmentFile: environmentFile(environment),
    ports: fields.list("ports").flatMap(readPort),
  };
}

/** An option with its value, or alone where that is true; nothing where there is none. */
function option(name: string, value: string | number | boolean | undefined): readonly string[] {
  if (value === undefined || value === false) return [];
  return [value === true ? `--${name}` : `--${name}=${value}`];
}

function commandWords(fields: Fields, environment: Environment): readonly string[] {
  const [command = [], args = []] = ["command", "args"].map((name) =>
    expandAll(fields.texts(name) ?? [], environment, fields.path(name)),
  );
  return [
    ...option("workdir", fields.text("workingDir", volumePath)),
    ...option("entrypoint", command[0]),
    fields.required("image", image),
    ...command.slice(1).concat(args),
  ];
}

function volumeOption(mount: Fields, volumes: Volumes): string {
  const volume = volumes.get(mount.required("name"));
  if (volume === undefined) return refuse(mount.path("name"), "is no volume of this pod");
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

/** podman kills a container that fails its probe, and systemd starts it again. */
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
  const [memory, cpu] = [given?.quantity("memory"), given?.quantity("cpu")];
  // One host has nothing to choose from by requests.
  resources?.ignore("requests");
  return [
    ...(memory === undefined ? [] : [`MemoryMax=${Math.ceil(memory)}`]),
    ...(cpu === undefined ? [] : [`CPUQuota=${Math.ceil(cpu * 100)}%`]),
  ];
}

/** A port without one of the host is reached from inside the pod only. */
function readPort(port: Fields): readonly string[] {
  const [inside, outside] = ["containerPort", "hostPort"].map((name) => port.count(name, 65_535));
  const protocol = port.text("protocol", /^(TCP|UDP)$/) ?? "TCP";
  if (!inside) refuse(port.path("containerPort"), "is missing");
  port.ignore("name");
  return outside ? [`--publish=${outside}:${inside}/${protocol.toLowerCase()}`] : [];
}
