/** What the units of a pod say to podman, or to docker. */

import { commandWords } from "../words.ts";

/** Gives lines of `[Service]`. Names need no quotes, and `words` are quoted already. */
export interface Runtime {
  /** The program. systemd looks for it in /usr/local/bin and /usr/bin. */
  readonly name: "podman" | "docker";
  /** Options of `run` that put a container into a pod. */
  join(pod: string): string;
  sandbox(pod: string, words: string): string;
  container(name: string, words: string): string;
}

/** The name of an image, which cannot be taken for an option. */
export const image: RegExp = /^[A-Za-z0-9]\S*$/;

/** With `--cgroups=split` a container is in the control group of its unit, so that limits and journal are its own. */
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

/** @throws TypeError */
export function chooseRuntime(runtime = "podman", pauseImage = ""): Runtime {
  if (runtime === "podman") return podman;
  if (runtime !== "docker") throw new TypeError('runtime must be "podman" or "docker"');
  if (!image.test(pauseImage)) throw new TypeError("docker needs pauseImage, an image that sleeps");
  return {
    name: "docker",
    join: (pod) => `--network=container:${pod} --ipc=container:${pod}`,
    sandbox: (pod, words) => `${around(`docker rm --force ${pod}`)}
ExecStartPre=docker run --detach --name=${pod} --ipc=shareable --stop-timeout=0 ${words} ${commandWords([pauseImage])}
ExecStart=docker wait ${pod}`,
    container: (name, words) => `${around(`docker rm --force ${name}`)}
ExecStartPre=docker create ${words}
ExecStart=docker start --attach ${name}`,
  };
}

/** Cleans up after a unit, and before it: a loss of power has skipped that. */
export function around(command: string): string {
  return `ExecStartPre=-${command}\nExecStopPost=-${command}`;
}
