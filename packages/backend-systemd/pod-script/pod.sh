# shellcheck shell=bash
# What a Pod's units call. Arguments: a command, such as start-container, and for a container's
# commands the container's name. The store replaces each "source FILE.sh" with that file.
set -u
shopt -s lastpipe
export LC_ALL=C

source state.sh
source volume.sh
source sub-path.sh
source device.sh
source holder.sh
source names.sh
source sandbox.sh
source start.sh
source stop.sh
source probe.sh
source http.sh

data=${0%/_run/*}
state=$data/_state
host_ip="" pod_ip=""
[[ ! -e $state/addresses ]] || read -r host_ip pod_ip <"$state/addresses"
# shellcheck source=example-settings.sh
source "$data/_run/pod.conf"
if (($# > 1)); then
  name=$2
  container=${pod}_$name
  # shellcheck source=example-settings.sh
  source "$data/_run/container-$name.conf"
fi
# A stop while the unit waits is not a failure.
[[ $1 != await-* ]] || trap 'exit 1' TERM
"${1//-/_}"
