# shellcheck shell=bash
# The commands of the sandbox's unit.

# Returns 1 if the Pod has finished, which makes systemd skip the unit.
await_sandbox() {
  local name
  for name in "${init_containers[@]}" "${main_containers[@]}"; do
    # A run without an end was cut off by a crash of the host.
    if is_running "$name"; then
      finish_run "$name" 255 Unknown
    elif read_run "$name"; then
      apply_restart_policy "$name"
    fi
    rm -f "$state/$name".{backoff,waiting}
  done
  [[ ! -e $state/finished ]] || return 1
  # As in Kubernetes, a new sandbox runs its init containers again.
  for name in "${init_containers[@]}"; do rm -f "$state/$name.done"; done
  [[ -e $state/start-time ]] || write_state start-time "$(now)"
  [[ ! -e $state/_sandbox.backoff ]] || nap "$(<"$state/_sandbox.backoff")"
}

start_sandbox() {
  local output delay=0
  if ! output=$(create_sandbox 2>&1); then
    [[ ! -e $state/_sandbox.backoff ]] || delay=$(next_backoff "$(<"$state/_sandbox.backoff")")
    write_state _sandbox.backoff "$delay"
    set_waiting _sandbox ContainerCreating "$output"
    return 1
  fi
  rm -f "$state"/_sandbox.{backoff,waiting}
  [[ $runtime == docker ]] || return 0
  report_ready
  exec docker wait "$pod"
}

create_sandbox() {
  local holder=$pod claim_mounts=() addresses='{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}'
  remove_own_sandbox || return 1
  # No container of this Pod is from an earlier release.
  [[ -e $state/addresses ]] || write_state labelled ""
  mkdir -p "$data/_volumes" && prepare_volumes || return 1
  ((${#claims[@]} == 0)) || locked hold_volumes "${claims[@]}" || return 1
  if [[ $runtime == docker ]]; then
    docker run --detach --name="$pod" --label="$label=$pod" --ipc=shareable --stop-timeout=0 "${sandbox_options[@]}" \
      "${claim_mounts[@]}" "$pause_image" >/dev/null || return 1
  else
    # A container's name in the spec cannot start with an underscore, so this name is free.
    holder=${pod}__infra
    "$uses_host_network" || add_default_sysctls
    podman pod create --name="$pod" --label="$label=$pod" --infra-name="$holder" --exit-policy=continue \
      --infra-conmon-pidfile="/run/$pod.pid" "${sandbox_options[@]}" >/dev/null &&
      podman pod start "$pod" >/dev/null || return 1
  fi
  host_ip=$(find_host_ip)
  pod_ip=$host_ip
  "$uses_host_network" || pod_ip=$("$runtime" inspect --type=container --format "$addresses" "$holder") || return 1
  write_state addresses "$host_ip ${pod_ip%% *}"
}

# As with containerd 2 and docker, any user may listen on low ports and send pings. The Pod's own
# sysctls come later, and so override these.
add_default_sysctls() {
  local group_count defaults=(--sysctl=net.ipv4.ip_unprivileged_port_start=0)
  # In a user namespace, the kernel refuses a range with groups that are not mapped.
  read -r _ _ group_count </proc/self/gid_map
  if ((group_count > 2147483647)); then defaults+=("--sysctl=net.ipv4.ping_group_range=0 2147483647"); fi
  sandbox_options=("${defaults[@]}" "${sandbox_options[@]}")
}

# Prints the source address of the default route. Looking up a route sends nothing.
find_host_ip() {
  if [[ $(ip -4 route get 203.0.113.1 2>/dev/null) =~ src\ ([0-9.]+) ]]; then
    echo "${BASH_REMATCH[1]}"
  else
    echo 127.0.0.1
  fi
}

stop_sandbox() {
  if [[ $runtime == docker ]]; then
    docker rm --force "$pod" >/dev/null 2>&1
  else
    podman pod stop --ignore "$pod" >/dev/null
  fi
  return 0
}

remove_own_sandbox() {
  if [[ $runtime == docker ]]; then remove_own_container "$pod"; else remove_own_pod; fi
}

remove_sandbox() {
  remove_own_sandbox >/dev/null
  unmount_memory
  unmount_claims
  return 0
}
