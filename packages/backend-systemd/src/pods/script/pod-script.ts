/**
 * The script that a Pod's units call. It does what a kubelet would do and systemd cannot: it waits for init containers and
 * back-offs, prepares volumes, runs probes and records each container's runs. It is written in bash, because Pods must keep
 * running without this process, and even without Node.
 */

import { probeFunctions } from "./probe-functions.ts";
import { sandboxFunctions } from "./sandbox-functions.ts";
import { startFunctions } from "./start-functions.ts";
import { stateFunctions } from "./state-functions.ts";
import { stopFunctions } from "./stop-functions.ts";
import { volumeFunctions } from "./volume-functions.ts";

const main = `
data=\${0%/_run/*}
state=$data/_state
host_ip="" pod_ip=""
[[ ! -e $state/addresses ]] || read -r host_ip pod_ip <"$state/addresses"
source "$data/_run/pod.conf"
if (($# > 1)); then
  name=$2
  container=\${pod}_$name
  source "$data/_run/container-$name.conf"
fi
# A stop while the unit waits is not a failure.
[[ $1 != await-* ]] || trap 'exit 1' TERM
"\${1//-/_}"
`;

/** Its arguments are a command, such as `start-container`, and for a container's commands the container's name. */
export const podScript: string = [
  "# Written by engenho. Changes here are lost.\nset -u\nshopt -s lastpipe\nexport LC_ALL=C\n",
  stateFunctions,
  volumeFunctions,
  sandboxFunctions,
  startFunctions,
  stopFunctions,
  probeFunctions,
  main,
].join("");
