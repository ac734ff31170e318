# shellcheck shell=bash
# Functions that free one of the Pod's names in the runtime. If another owner has the name, each fails and prints why.
# What earlier releases started has no label, and is recognized by its settings.

label=dev.engenho.pod

remove_own_pod() {
  local found format="{{index .Labels \"$label\"}} {{range .Containers}}{{.Name}} {{end}}{{.InfraContainerID}}"
  found=$(podman pod inspect --format "$format" "$pod" 2>/dev/null) || return 0
  if [[ $found != "$pod "* && "$found " != *" ${pod}__infra "* ]]; then
    echo "the pod $pod has another owner: remove it, or give this Pod another name"
    return 1
  fi
  # A podman that is stopped while it starts a pod forgets this mount, and then cannot remove the pod.
  findmnt --list --noheadings --output=TARGET | grep "/${found##* }/userdata/shm$" | xargs --delimiter='\n' --no-run-if-empty umount
  podman pod rm --ignore --force --time=0 "$pod" >/dev/null
}

# remove_own_container CONTAINER
remove_own_container() {
  local found setting='{{.HostConfig.IpcMode}}'
  [[ $runtime == docker ]] || setting='{{.ConmonPidFile}}'
  found=$("$runtime" container inspect --format "{{index .Config.Labels \"$label\"}}|$setting" "$1" 2>/dev/null) || return 0
  if ! is_own "$found"; then
    echo "the container $1 has another owner: rename it with $runtime rename, or give this Pod another name"
    return 1
  fi
  remove_by_force "$1"
}

# is_own LABEL|SETTING
is_own() {
  case $1 in
    "$pod|"* | "|$state/"*) return 0 ;;
    "|shareable" | "|container:"*) [[ -e $state/addresses && ! -e $state/labelled ]] ;;
    *) return 1 ;;
  esac
}

remove_by_force() {
  if [[ $runtime == docker ]]; then
    docker rm --force --volumes "$1" >/dev/null 2>&1
  else
    podman rm --ignore --force --volumes --time=0 "$1" >/dev/null
  fi
  return 0
}
