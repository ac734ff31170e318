# shellcheck shell=bash
# The commands that start a container.

# Waits until the container can start. Returns 1 if it must not run again, which makes systemd skip the unit.
await_container() {
  local other output conflict pull_delay=0
  for other in "${init_containers_before[@]}"; do
    until [[ -e $state/$other.done || -e $state/finished ]]; do nap 0.2; done
  done
  [[ ! -e $state/finished && ! -e $state/$name.done ]] || return 1
  [[ -e $state/$name.new-image ]] || await_backoff
  while true; do
    # The store rewrites the settings when a ConfigMap or Secret changes.
    # shellcheck source=example-settings.sh
    source "$data/_run/container-$name.conf"
    if [[ -n $problem ]]; then
      set_waiting "$name" CreateContainerConfigError "$problem"
      nap 1
    elif ! output=$({ each_claim prepare_claim && prepare_mounts; } 2>&1); then
      set_waiting "$name" ContainerCreating "$output"
      nap 2
    elif ! output=$(find_image); then
      pull_delay=$(next_backoff "$pull_delay")
      await_image "$output" "$pull_delay"
    elif read -r _ _ image_user <<<"$output" && "$must_not_be_root" && may_be_root; then
      set_waiting "$name" CreateContainerConfigError \
        "runAsNonRoot is set, and the user is root or not a number: set runAsUser to another user ID"
      nap 10
    elif ! conflict=$(remove_own_container "$container"); then
      set_waiting "$name" CreateContainerError "$conflict"
      nap 2
    else
      write_state "$name.image" "$output"
      return 0
    fi
  done
}

await_backoff() {
  local delay remaining
  [[ -e $state/$name.backoff ]] && read_run "$name" || return 0
  delay=$(<"$state/$name.backoff")
  remaining=$((delay - ($(now) - finished) / 1000000))
  # The clock may have been set back.
  ((remaining <= delay)) || remaining=$delay
  ((remaining > 0)) || return 0
  set_waiting "$name" CrashLoopBackOff "back-off ${delay}s restarting failed container $name"
  nap "$remaining"
}

# await_image ERROR DELAY
await_image() {
  if [[ $pull_policy == Never ]]; then
    set_waiting "$name" ErrImageNeverPull "the image $image is not on this host, and imagePullPolicy is Never"
    nap 5
  else
    set_waiting "$name" ErrImagePull "$1"
    nap 5
    set_waiting "$name" ImagePullBackOff "$1"
    nap $(($2 - 5))
  fi
}

may_be_root() {
  [[ ! ${run_as_user:-${image_user%%:*}} =~ ^0*[1-9][0-9]*$ ]]
}

# Prints the name, ID and user of the image, and pulls it if the policy says so. On failure, prints
# the runtime's error. podman would match a short name with an image of any registry and owner, so
# it is given only full names.
find_image() {
  local output
  if [[ $pull_policy != Always ]]; then
    inspect_image "$qualified_image" 2>/dev/null && return 0
    # This is where "podman build --tag NAME" puts an image.
    if [[ $runtime == podman && $qualified_image != "$image" ]]; then
      inspect_image "localhost/$image" 2>/dev/null && return 0
    fi
  fi
  [[ $pull_policy != Never ]] || return 1
  # A unit of its own keeps the pull from counting against the container's limits.
  if output=$(systemd-run --quiet --wait --pipe --collect --property="PartOf=$container.service" \
    "$runtime" pull --quiet "$qualified_image" 2>&1 </dev/null); then
    inspect_image "$qualified_image" 2>/dev/null && return 0
    output=$(inspect_image "$qualified_image" 2>&1)
  fi
  echo "${output##*$'\n'}"
  return 1
}

# With the spelling ".Id", docker applies a template to the daemon's JSON, where a missing key is an
# error. Docker 29 leaves out empty fields.
inspect_image() {
  local found
  found=$("$runtime" image inspect --format '{{.ID}} {{.Config.User}}' "$1") && echo "$1 $found"
}

start_container() {
  local error
  # bash runs the trap only after the current command, so SIGTERM does not interrupt the runtime.
  trap stop_starting_container TERM
  read -r found_image _ image_user <"$state/$name.image"
  begin_run || return 1
  options+=(--name="$container" --label="$label=$pod" --pull=never --no-healthcheck --stop-timeout="$grace_seconds")
  if [[ -n $run_as_user$run_as_group ]]; then
    image_user=${image_user%%:*}
    options+=(--user="${run_as_user:-${image_user:-0}}${run_as_group:+:$run_as_group}")
  fi
  if ! pass_environment; then
    finish_run "$name" 128 StartError
    return 128
  fi
  unpin_sub_paths
  if ! error=$(pin_sub_paths 2>&1 && "run_with_$runtime" 2>&1 >/dev/null); then
    say "$error"
    write_state "$name.message" "$error"
    finish_run "$name" 128 StartError
    return 128
  fi
  if [[ $runtime == podman ]]; then
    # If the container has already exited, its monitor process is gone, and the unit stops when this script ends.
    report_ready "MAINPID=$(cat "$state/$name.pid" 2>/dev/null)"
    return 0
  fi
  report_ready
  trap - TERM
  # docker logs under its own unit. This copy lets "journalctl --unit" show the output too.
  docker logs --follow "$container" &
  exit "$(docker wait "$container")"
}

begin_run() {
  local count=0
  if read_run "$name"; then
    count=$((restarts + 1))
    cp "$state/$name.run" "$state/$name.previous-run"
    [[ ! -e $state/$name.message ]] || mv -f "$state/$name.message" "$state/$name.previous-message"
  fi
  rm -f "$state/$name".{readiness,started,probe-failure,pid,interrupted,may-restart,termination-log}
  # The store writes this mark before it asks for a restart, which may therefore still be to come.
  if [[ -e $state/$name.new-image ]]; then
    rm -f "$state/$name.backoff"
    mv -f "$state/$name.new-image" "$state/$name.may-restart"
  fi
  (umask 0 && : >"$state/$name.termination-log")
  write_durable_state "$name.run" "$count $(now) 0 0 - -" || return 1
  rm -f "$state/$name.waiting"
}

# Every user can read arguments, so variables go through a file. A value that does not fit on a line of it goes through the
# runtime's own environment, by way of env(1), because bash cannot export every name.
pass_environment() {
  local variable index=0 lines=""
  environment_words=""
  for variable in "${environment[@]}"; do
    if [[ $variable == *[$'\r\n']* ]] || ((${#variable} > 60000)); then
      index=$((index + 1))
      export "ENGENHO_VALUE_$index=${variable#*=}"
      environment_words+=" ${variable%%=*}=\${ENGENHO_VALUE_$index}"
      options+=(--env="${variable%%=*}")
    else
      lines+=$variable$'\n'
    fi
  done
  options+=(--env-file="$state/$name.env")
  printf %s "$lines" >"$state/$name.env"
}

with_environment() { env -S "--$environment_words $runtime" "$@"; }

# With --cgroups=split the container is in its unit's control group, so the unit's limits apply to it. Its monitor
# process, conmon, becomes the unit's main process. With the journald driver the container can open /dev/stdout.
run_with_podman() {
  local error run=(run --detach --pod="$pod" --cgroups=split --sdnotify=ignore --log-driver=journald)
  run+=(--conmon-pidfile="$state/$name.pid" --pids-limit="$(no_process_limit)")
  ! "$mounts_shared_memory" || mount_shared_memory || return 1
  error=$(with_environment "${run[@]}" "${options[@]}" "$found_image" "${arguments[@]}" 2>&1 >/dev/null) && return 0
  # podman refuses a working directory that the image lacks. An anonymous volume provides it.
  if [[ -n $working_directory ]] && remove_own_container "$container" >/dev/null; then
    options+=(--volume="$working_directory")
    with_environment "${run[@]}" "${options[@]}" "$found_image" "${arguments[@]}" 2>/dev/null && return 0
  fi
  echo "$error" >&2
  return 1
}

# A kubelet sets no limit on processes, and podman's default is 2,048. The value -1 lifts it, but
# fails on a host without the pids controller. There, 0 leaves the limit unset.
no_process_limit() {
  if [[ -d /sys/fs/cgroup/pids ]] || grep -qsw pids /sys/fs/cgroup/cgroup.controllers; then
    echo -1
  else
    echo 0
  fi
}

# From podman 4.7, a read-only root makes /dev/shm read-only too, unless it is mounted explicitly.
# The Pod's is next to the configuration of its infra container.
mount_shared_memory() {
  local configuration
  configuration=$(podman container inspect --format '{{.OCIConfigPath}}' "${pod}__infra") || return 1
  if mountpoint -q "${configuration%/*}/shm"; then
    options+=(--volume="${configuration%/*}/shm:/dev/shm:rw,nosuid,nodev,noexec")
  fi
}

run_with_docker() {
  with_environment create --network="container:$pod" --ipc="container:$pod" --log-driver=journald \
    "${options[@]}" "$found_image" "${arguments[@]}" && docker start "$container"
}
