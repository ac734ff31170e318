# shellcheck shell=bash
# The command of the unit that probes a container.

probe_container() {
  # Every initial delay counts from the start of the container.
  probing_since=$(now)
  if declare -F startup_probe >/dev/null && [[ ! -e $state/$name.started ]]; then
    startup_probe || return 0
    write_state "$name.started" "$(now)"
  fi
  if declare -F liveness_probe >/dev/null; then liveness_probe & fi
  if declare -F readiness_probe >/dev/null; then readiness_probe & fi
  wait
}

# run_probe KIND DELAY PERIOD TIMEOUT SUCCESS-THRESHOLD FAILURE-THRESHOLD GRACE HANDLER...
# A handler that fails puts the reason in $failure.
# Returns 0 when a startup probe has succeeded, and 1 when the probe has stopped the container.
run_probe() {
  local kind=$1 period=$3 timeout=$4 needed_successes=$5 allowed_failures=$6 grace=$7
  local successes=0 failures=0 is_ready=false failure reported="" due=$((probing_since + $2 * 1000000))
  shift 7
  # This unit may have been restarted while the container was ready.
  [[ ! -e $state/$name.readiness ]] || read -r is_ready _ <"$state/$name.readiness"
  while true; do
    nap_until "$due"
    due=$((${EPOCHREALTIME/./} + period * 1000000))
    if "$@"; then
      ((failures == 0)) || rm -f "$state/$name.probe-failure"
      failures=0 successes=$((successes + 1))
    else
      successes=0 failures=$((failures + 1))
      if ((failures == 1 || failures == allowed_failures)) || [[ $failure != "$reported" ]]; then
        reported=$failure
        say "the $kind probe failed: $failure"
        write_state "$name.probe-failure" "the $kind probe failed: $failure"
      fi
    fi
    if [[ $kind == readiness ]]; then
      update_readiness
    elif ((failures >= allowed_failures)); then
      say "stopping the container, because its $kind probe has reached its failure threshold"
      write_state "$name.interrupted" "the $kind probe failed: $failure"
      stop_within "$grace"
      return 1
    elif [[ $kind == startup ]] && ((successes > 0)); then
      return 0
    fi
  done
}

update_readiness() {
  if ! "$is_ready" && ((successes >= needed_successes)); then
    is_ready=true
    write_state "$name.readiness" "true $(now)"
  elif "$is_ready" && ((failures >= allowed_failures)); then
    is_ready=false
    write_state "$name.readiness" "false $(now)"
  fi
}

nap_until() {
  local remaining=$(($1 - ${EPOCHREALTIME/./})) seconds
  ((remaining > 0)) || return 0
  printf -v seconds '%d.%06d' $((remaining / 1000000)) $((remaining % 1000000))
  nap "$seconds"
}

# The runtime can take longer to start the command than the whole timeout, so the time counts from the command's own start.
# A variable marks its processes, which are killed when the time is up.
probe_exec() {
  local mark="ENGENHO_PROBE=$BASHPID-$EPOCHREALTIME" result code client interval=$timeout extra_waits=0
  exec {result}< <("$runtime" exec --env="$mark" "$container" "$@" >/dev/null 2>&1 </dev/null; echo $?)
  client=$!
  until read -r -t "$interval" -u "$result" code; do
    interval=0.25
    if has_timed_out "$mark" || ((++extra_waits > 40)); then
      code=timeout
      kill_probe "$mark" "$client" 2>/dev/null
      break
    fi
  done
  exec {result}<&-
  if [[ $code == timeout ]]; then failure="no result within ${timeout}s"; else failure="exit code $code"; fi
  [[ $code == 0 ]]
}

marked_processes() { grep -lxzF "$1" /proc/[0-9]*/environ 2>/dev/null | cut -d / -f 3; }

has_timed_out() {
  local pid uptime line fields
  read -r uptime _ </proc/uptime
  for pid in $(marked_processes "$1"); do
    { read -r line <"/proc/$pid/stat"; } 2>/dev/null || continue
    # The start time is the 20th field after the name. Both times are in hundredths of a second.
    read -r -a fields <<<"${line##*) }"
    ((10#${uptime/./} - fields[19] < timeout * 100)) || return 0
  done
  return 1
}

# kill_probe MARK CLIENT-PID
kill_probe() {
  local pids
  mapfile -t pids < <(marked_processes "$1")
  # Without a marked process, the runtime itself hangs.
  ((${#pids[@]} > 0)) || read -r -a pids <"/proc/$2/task/$2/children"
  kill -KILL "${pids[@]}"
}

# probe_tcp HOST PORT
probe_tcp() {
  failure="cannot connect to port $2"
  # shellcheck disable=SC2016 # The inner shell expands its arguments.
  timeout "$timeout" bash -c 'exec 3<>"/dev/tcp/$1/$2"' bash "$1" "$2" 2>/dev/null
}
