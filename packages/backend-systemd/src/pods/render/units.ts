/**
 * A Pod's units: one for the sandbox, which holds the network, one for each container, and one for
 * each container's probes. They only call the Pod's script. Every user can read a unit, so none
 * contains a command, a variable or a path of the user.
 */

import type { Unit } from "../../unit.ts";
import {
  containerUnitName,
  descriptionOf,
  type Pod,
  probeUnitName,
  sandboxUnitName,
} from "../pod.ts";
import type { Container } from "../spec/container.ts";

/** The path of the script, relative to the Pod's directory. */
export const scriptPath = "_run/pod.sh";

/** The sandbox's unit comes first. It starts and stops the others. */
export function renderUnits(pod: Pod): readonly [Unit, ...Unit[]] {
  const others = pod.spec.containers.flatMap((container) => [
    containerUnit(pod, container),
    ...(container.probes.length > 0 ? [probeUnit(pod, container)] : []),
  ]);
  return [sandboxUnit(pod), ...others];
}

function sandboxUnit(pod: Pod): Unit {
  const name = sandboxUnitName(pod.name);
  const isDocker = pod.context.runtime.name === "docker";
  const needs = `network-online.target${isDocker ? " docker.service" : ""}`;
  const containers = pod.spec.containers.map((container) => containerUnitName(pod, container));
  const script = scriptCommand(pod);
  const text = `[Unit]
Description=${descriptionOf(pod)}
Wants=${needs} ${containers.join(" ")}
After=${needs}
${supervision(pod, "always")}
${isDocker ? "Type=notify\nNotifyAccess=all" : `Type=forking\nPIDFile=/run/${pod.name}.pid`}
SyslogIdentifier=${pod.name}
ExecCondition=${script} await-sandbox
ExecStart=${script} start-sandbox
ExecStop=${script} stop-sandbox
ExecStopPost=${script} remove-sandbox
[Install]
WantedBy=multi-user.target
`;
  return { name, text, links: [`multi-user.target.wants/${name}`] };
}

function containerUnit(pod: Pod, container: Container): Unit {
  const sandbox = sandboxUnitName(pod.name);
  const script = scriptCommand(pod);
  const { cpu, memory } = container.resources.limits;
  const lines = [
    "[Unit]",
    `Description=Container ${container.name} of ${pod.name}`,
    `BindsTo=${sandbox}`,
    `After=${sandbox}`,
    ...(container.probes.length > 0 ? [`Wants=${probeUnitName(pod, container)}`] : []),
    supervision(pod, restartSetting(pod, container)),
    "Type=notify",
    "NotifyAccess=all",
    "Delegate=yes",
    "KillMode=mixed",
    "TasksMax=infinity",
    `SyslogIdentifier=${pod.name}_${container.name}`,
    // The journal would drop a container's output after a burst. systemd 252 reads an interval of 0
    // as "use the default".
    "LogRateLimitIntervalSec=1s",
    "LogRateLimitBurst=100000000",
    ...(memory === undefined ? [] : [`MemoryMax=${BigInt(Math.ceil(memory))}`]),
    ...(cpu === undefined ? [] : [`CPUQuota=${Math.ceil(Number((cpu * 100).toPrecision(15)))}%`]),
    `ExecCondition=${script} await-container ${container.name}`,
    `ExecStart=${script} start-container ${container.name}`,
    `ExecStop=-${script} stop-container ${container.name}`,
    `ExecStopPost=${script} remove-container ${container.name}`,
  ];
  return { name: containerUnitName(pod, container), text: `${lines.join("\n")}\n`, links: [] };
}

/** Probes have a unit of their own, so that they do not count against the container's limits. */
function probeUnit(pod: Pod, container: Container): Unit {
  const probed = containerUnitName(pod, container);
  const text = `[Unit]
Description=Probes of container ${container.name} of ${pod.name}
BindsTo=${probed}
After=${probed}
${supervision(pod, "on-failure")}
SyslogIdentifier=${pod.name}_${container.name}_probes
ExecStart=${scriptCommand(pod)} probe-container ${container.name}
`;
  return { name: probeUnitName(pod, container), text, links: [] };
}

/**
 * Ends `[Unit]` and begins `[Service]`. A start has no time limit, because the script waits out the
 * back-off and pulls images.
 */
function supervision({ spec }: Pod, restart: string): string {
  return `StartLimitIntervalSec=0
[Service]
Restart=${restart}
RestartSec=500ms
TimeoutStartSec=infinity
${stopTimeout(spec.graceSeconds)}`;
}

/** Leaves the runtime time to kill and remove a container after its grace period. */
export function stopTimeout(graceSeconds: number): string {
  return `TimeoutStopSec=${graceSeconds + 30}`;
}

function restartSetting({ spec }: Pod, { isInit }: Container): string {
  if (spec.restartPolicy === "Never") return "no";
  return isInit || spec.restartPolicy === "OnFailure" ? "on-failure" : "always";
}

/** The path needs no quoting, because it consists of validated names. */
function scriptCommand({ directory }: Pod): string {
  return `bash ${directory}/${scriptPath}`;
}
