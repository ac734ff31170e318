/** The file from which the Pod's script starts and probes one container. */

import type { FindConfiguration } from "../configuration.ts";
import type { Pod } from "../pod.ts";
import type { Container } from "../spec/container.ts";
import { expand, secretInArgument, type Variable } from "../spec/expansion.ts";
import { invalidSubPath, isSubPath } from "../spec/mounts.ts";
import {
  claimSteps,
  mountOption,
  type MountPoint,
  mountPointsOf,
  mountSteps,
  pinSteps,
  relabel,
  type ResolvedMount,
} from "./mount-steps.ts";
import { probeFunctions } from "./probe-steps.ts";
import { assignments, option, steps } from "./shell.ts";
import { resolveVariables } from "./variables.ts";

export interface ContainerSettings {
  readonly text: string;
  readonly variables: ReadonlyMap<string, Variable>;
  readonly mountPoints: readonly MountPoint[];
  /** Why the container cannot start with the current ConfigMaps and Secrets. */
  readonly problems: readonly string[];
}

export function renderContainerSettings(
  pod: Pod,
  container: Container,
  find: FindConfiguration,
): ContainerSettings {
  const { variables, problems: variableProblems } = resolveVariables(pod, container, find);
  const problems = [...variableProblems];
  const expandArgument = (template: string): string => {
    const { text, isSecret } = expand(template, variables);
    if (isSecret) problems.push(`the container ${container.name} ${secretInArgument}`);
    return text;
  };
  const [entrypoint, ...commandArguments] = container.command.map(expandArgument);
  const args = container.args.map(expandArgument);
  const mounts = container.mounts.map(({ subPathTemplate, ...mount }): ResolvedMount => {
    if (subPathTemplate === undefined) return mount;
    const subPath = expandArgument(subPathTemplate);
    if (isSubPath(subPath)) return { ...mount, subPath };
    problems.push(`the subPathExpr at ${mount.path} ${invalidSubPath}`);
    return mount;
  });

  const { security } = container;
  const earlier = pod.spec.containers.slice(0, pod.spec.containers.indexOf(container));
  const settings = assignments({
    problem: problems[0],
    is_init: container.isInit,
    init_containers_before: earlier.filter(({ isInit }) => isInit).map(({ name }) => name),
    image: container.image,
    qualified_image: qualifiedImage(container.image),
    pull_policy: container.pullPolicy,
    run_as_user: security.user,
    run_as_group: security.group,
    must_not_be_root: security.mustNotBeRoot,
    working_directory: container.workingDirectory,
    falls_back_to_logs: container.fallsBackToLogs,
    mounts_shared_memory:
      security.hasReadOnlyRoot && !mounts.some(({ path }) => ["/dev", "/dev/shm"].includes(path)),
    options: [
      ...option("entrypoint", entrypoint && entrypointValue(pod, entrypoint)),
      ...option("workdir", container.workingDirectory),
      ...option("interactive", container.hasStdin),
      ...option("tty", container.hasTty),
      ...securityOptions(pod, container),
      ...mounts.map((mount) => mountOption(pod, mount)),
      ...messageOption(pod, container),
    ],
    arguments: [...commandArguments, ...args],
    environment: [...variables].map(([name, { text }]) => `${name}=${text}`),
  });
  const text = [
    settings,
    // A container that waits during an upgrade reads this file with the earlier release's script,
    // which calls only `prepare_mounts`. So that must use no function that the script lacks.
    steps("prepare_mounts", mountSteps(pod, mounts)),
    steps("each_claim", claimSteps(pod, mounts)),
    steps("pin_sub_paths", pinSteps(pod, mounts)),
    probeFunctions(pod, container),
  ].join("");
  return { text, variables, mountPoints: mountPointsOf(mounts), problems };
}

/** In Kubernetes, a name without a registry means Docker Hub. The ID of an image stays as it is. */
function qualifiedImage(image: string): string {
  if (/^(sha256:)?[\da-f]{64}$/.test(image)) return image;
  const [first = "", second] = image.split("/");
  if (second === undefined) return `docker.io/library/${image}`;
  return /[.:A-Z]|^localhost$/.test(first) ? image : `docker.io/${image}`;
}

/** podman parses an entrypoint that looks like a JSON array. */
function entrypointValue({ context }: Pod, program: string): string {
  return context.runtime.name === "podman" && program.startsWith("[")
    ? JSON.stringify([program])
    : program;
}

function securityOptions({ spec, context }: Pod, { security }: Container): readonly string[] {
  const { fsGroup, supplementalGroups } = spec.security;
  const groups = fsGroup === undefined ? supplementalGroups : [fsGroup, ...supplementalGroups];
  // podman would otherwise leave /run, /tmp and /var/tmp writable.
  const hasTmpfs = security.hasReadOnlyRoot && context.runtime.name === "podman";
  return [
    ...groups.map((group) => `--group-add=${group}`),
    ...option("privileged", security.isPrivileged),
    ...option("pid", spec.usesHostPids && "host"),
    ...option("read-only", security.hasReadOnlyRoot),
    ...option("read-only-tmpfs", hasTmpfs && "false"),
    ...option("security-opt", !security.allowsEscalation && "no-new-privileges"),
    ...option("security-opt", security.seccomp === "Unconfined" && "seccomp=unconfined"),
    ...security.droppedCapabilities.map((each) => `--cap-drop=${each}`),
    ...security.addedCapabilities.map((each) => `--cap-add=${each}`),
  ];
}

function messageOption(pod: Pod, { name, terminationMessagePath }: Container): readonly string[] {
  if (terminationMessagePath === undefined) return [];
  const source = `${pod.directory}/_state/${name}.termination-log`;
  return [`--volume=${source}:${terminationMessagePath}:${relabel}`];
}
