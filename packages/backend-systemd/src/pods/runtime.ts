/** The podman and docker commands in a Pod's units. */

import { commandWords } from "../words.ts";

/** Produces lines for the `[Service]` section. Names never need quoting, and `words` are already quoted. */
export interface Runtime {
  /** The executable. systemd looks for it in /usr/local/bin and /usr/bin. */
  readonly name: "podman" | "docker";
  /** The options of `run` that put a container into a Pod. */
  join(pod: string): string;
  sandbox(pod: string, words: string): string;
  container(name: string, words: string): string;
}

/** The pattern of an image name. It cannot start with a hyphen, so it is never parsed as an option. */
export const imageName: RegExp = /^[A-Za-z0-9]\S*$/;

/** With `--cgroups=split` a container runs in its unit's control group, so the unit's limits and journal apply to it. */
const podman: Runtime = {
  name: "podman",
  join: (pod) => `--pod=${pod}`,
  sandbox: (pod, words) => `Type=forking
PIDFile=/run/${pod}.pid
ExecStartPre=podman pod create --replace --name=${pod} --exit-policy=continue --infra-conmon-pidfile=/run/${pod}.pid ${words}
ExecStart=podman pod start ${pod}
ExecStop=podman pod stop --ignore ${pod}
ExecStopPost=-podman pod rm --ignore --force --time=0 ${pod}`,
  container: (name, words) => `Type=notify
NotifyAccess=all
Delegate=yes
KillMode=mixed
ExecStart=podman run --replace --cgroups=split --sdnotify=conmon --detach --log-driver=passthrough ${words}
ExecStopPost=-podman rm --ignore --force --time=0 ${name}`,
};

/** @throws TypeError For an unknown runtime, or for docker without a pause image. */
export function chooseRuntime(runtime = "podman", pauseImage = ""): Runtime {
  if (runtime === "podman") return podman;
  if (runtime !== "docker") throw new TypeError('runtime must be "podman" or "docker"');
  if (!imageName.test(pauseImage))
    throw new TypeError("docker needs pauseImage, an image that only sleeps");
  return {
    name: "docker",
    join: (pod) => `--network=container:${pod} --ipc=container:${pod}`,
    sandbox: (pod, words) => `${cleanupLines(`docker rm --force ${pod}`)}
ExecStartPre=docker run --detach --name=${pod} --ipc=shareable --stop-timeout=0 ${words} ${commandWords([pauseImage])}
ExecStart=docker wait ${pod}`,
    container: (name, words) => `${cleanupLines(`docker rm --force ${name}`)}
ExecStartPre=docker create ${words}
ExecStart=docker start --attach ${name}`,
  };
}

/** Runs a cleanup command after the unit stops, and also before it starts, in case a power loss skipped the cleanup. */
export function cleanupLines(command: string): string {
  return `ExecStartPre=-${command}\nExecStopPost=-${command}`;
}
