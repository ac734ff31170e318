/**
 * The file from which the Pod's script starts the sandbox. Every other command of the script reads
 * it too.
 */

import type { Pod } from "../pod.ts";
import type { Port } from "../spec/ports.ts";
import { claimVolumes, volumeSteps } from "./mount-steps.ts";
import { assignments, steps } from "./shell.ts";

export function renderSandboxSettings(pod: Pod): string {
  const { spec, context } = pod;
  const settings = assignments({
    pod: pod.name,
    runtime: context.runtime.name,
    pause_image: context.runtime.pauseImage,
    restart_policy: spec.restartPolicy,
    grace_seconds: spec.graceSeconds,
    uses_host_network: spec.usesHostNetwork,
    fs_group: spec.security.fsGroup,
    fs_group_policy: spec.security.fsGroupChangePolicy,
    init_containers: spec.containers.filter(({ isInit }) => isInit).map(({ name }) => name),
    main_containers: spec.containers.filter(({ isInit }) => !isInit).map(({ name }) => name),
    claims: claimVolumes(pod),
    sandbox_options: [
      ...networkOptions(pod),
      ...spec.security.sysctls.map((each) => `--sysctl=${each}`),
    ],
  });
  return settings + steps("prepare_volumes", volumeSteps(pod));
}

function networkOptions({ ref, spec, context }: Pod): readonly string[] {
  if (spec.usesHostNetwork) return ["--network=host", `--hostname=${context.hostname}`];
  const hostname = spec.hostname ?? ref.name.slice(0, 63).replace(/[.-]+$/, "");
  return [
    `--hostname=${hostname}`,
    ...spec.containers.flatMap(({ ports }) => ports).flatMap(publishOption),
  ];
}

function publishOption({ hostIp, hostPort, containerPort, protocol }: Port): readonly string[] {
  if (hostPort === undefined) return [];
  const address = hostIp?.includes(":") === true ? `[${hostIp}]` : hostIp;
  const parts = [...(address === undefined ? [] : [address]), hostPort, containerPort];
  return [`--publish=${parts.join(":")}/${protocol.toLowerCase()}`];
}
