# shellcheck shell=bash
# The commands that stop a container and record its end.

# Sends the stop signal, and kills the container after this many seconds.
stop_within() { "$runtime" stop -t "$1" "$container" >/dev/null; }

stop_container() {
  # systemd also calls this after the container has exited.
  [[ -n ${MAINPID-} ]] || return 0
  stop_gracefully
}

# systemd skips ExecStop= for a unit that has not reported ready, although its container may be running. It sends
# SIGTERM to the start command instead. When that exits, ExecStopPost= removes the container by force.
stop_starting_container() {
  if is_running "$name"; then stop_gracefully; fi
  exit 0
}

stop_gracefully() {
  local watcher
  # The unit's main process outlives the container, and a container that has ended was not interrupted.
  case $("$runtime" inspect --type=container --format '{{.State.Status}}' "$container" 2>/dev/null) in
    exited | stopped) return 0 ;;
  esac
  # A container that exits with 0 because the host shuts down has not done its work.
  [[ -e $state/finished || -e $state/$name.interrupted ]] || write_durable_state "$name.interrupted" ""
  [[ ! -e $state/grace ]] || grace_seconds=$(<"$state/grace")
  enforce_shorter_grace &
  watcher=$!
  stop_within "$grace_seconds"
  kill "$watcher" 2>/dev/null || true
}

# A delete can shorten the grace period of a stop that has already begun.
enforce_shorter_grace() {
  local seconds deadline=""
  until [[ -n $deadline ]] && ((SECONDS > deadline)); do
    nap 0.5
    [[ -e $state/grace ]] || continue
    seconds=$(<"$state/grace")
    ((seconds < grace_seconds)) || continue
    if [[ -z $deadline ]] || ((SECONDS + seconds < deadline)); then deadline=$((SECONDS + seconds)); fi
  done
  "$runtime" kill "$container" >/dev/null
}

# Records how the container ended, and removes it. Returns 1 to trigger Restart=on-failure where systemd has seen no
# failure: it can miss the exit code of a container that exits at once, and one that failed its probe can exit with 0.
remove_container() {
  local has_run=false
  rm -f "$state/$name".{env,waiting}
  if is_running "$name"; then
    has_run=true
    record_exit
    remove_by_force "$container"
  else
    remove_own_container "$container" >/dev/null
  fi
  unpin_sub_paths
  if [[ -e $state/finished ]]; then
    systemctl stop --no-block "$pod.service"
  elif "$has_run" && [[ ! -e $state/$name.done && $SERVICE_RESULT == success ]]; then
    if "$is_init" || [[ $restart_policy == OnFailure ]]; then return 1; fi
  fi
}

record_exit() {
  local id status code is_out_of_memory reason=Error
  local format='{{.ID}} {{.State.Status}} {{.State.ExitCode}} {{.State.OOMKilled}}'
  read -r id status code is_out_of_memory < <("$runtime" inspect --type=container --format "$format" "$container" 2>/dev/null)
  case $status:$code in
    exited:[0-9]* | stopped:[0-9]* | created:[1-9]*) ;;
    # There is no exit code if the monitor process was killed. systemd then kills the container.
    *) code=137 ;;
  esac
  if ((code == 0)); then
    reason=Completed
  elif [[ $is_out_of_memory == true || $SERVICE_RESULT == oom-kill ]]; then
    reason=OOMKilled
  fi
  head -c 4096 "$state/$name.termination-log" >"$state/$name.message"
  if [[ ! -s $state/$name.message && -e $state/$name.interrupted ]]; then
    printf %s "$(<"$state/$name.interrupted")" >"$state/$name.message"
  fi
  if ((code != 0)) && "$falls_back_to_logs" && [[ ! -s $state/$name.message ]]; then
    "$runtime" logs --tail 80 "$container" 2>&1 | tail -c 2048 >"$state/$name.message"
  fi
  if is_restart_for_new_image; then mv -f "$state/$name.may-restart" "$state/$name.new-image"; fi
  # Readers take the log of an ended run to be complete. A journal that hangs must not lose the result.
  timeout 20 journalctl --sync
  finish_run "$name" "$code" "$reason" "$id"
}

is_restart_for_new_image() {
  [[ -e $state/$name.may-restart && -e $state/$name.interrupted ]] &&
    [[ $(systemctl list-jobs --no-legend "$container.service") == *" restart "* ]]
}
