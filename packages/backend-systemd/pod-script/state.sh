# shellcheck shell=bash
# Functions for the files in _state. The class PodDirectory reads those files.

# Prints the time in microseconds.
now() { echo "${EPOCHREALTIME/./}"; }

# Logs one line to the unit's journal, as a notice.
say() { echo "<5>${1//$'\n'/ }"; }

# Tells systemd that the unit has started, and waits until systemd has processed that. podman's own notification is lost if
# systemd is reloading, because podman exits before systemd can see which unit it belonged to.
report_ready() {
  local attempt
  # Each attempt waits for five seconds.
  for attempt in {1..24}; do systemd-notify --ready "$@" && return 0; done
  say "systemd has not answered $attempt notifications"
}

# Sleeps without a child process, so that waiting in a loop is cheap.
nap() {
  [[ -n ${silent_pipe-} ]] || exec {silent_pipe}<> <(:)
  read -r -t "$1" -u "$silent_pipe" || true
}

# write_state FILE TEXT
write_state() {
  local temporary=$state/.$1.$BASHPID
  printf '%s\n' "$2" >"$temporary" && mv -f "$temporary" "$state/$1"
}

# For what must survive a power loss, such as the end of a container that must not run again.
write_durable_state() {
  local temporary=$state/.$1.$BASHPID
  printf '%s\n' "$2" >"$temporary" && sync "$temporary" && mv -f "$temporary" "$state/$1" && sync "$state"
}

# Runs a command while no other command of this Pod holds the lock. A daemon that it starts does not inherit the lock.
locked() { (flock 9 && "$@" 9>&-) 9>"$state/lock"; }

# set_waiting NAME REASON MESSAGE
set_waiting() {
  [[ ${last_waiting-} != "$*" ]] || return 0
  last_waiting=$*
  write_state "$1.waiting" "$2 $3"
  say "$2: $3"
}

# Prints the delay that follows this one: 10 seconds, doubling up to 5 minutes.
next_backoff() {
  if (($1 == 0)); then echo 10; elif (($1 > 150)); then echo 300; else echo $(($1 * 2)); fi
}

# Sets the fields of a container's latest run. Fails if it has never run.
read_run() {
  [[ -e $state/$1.run ]] && read -r restarts started finished exit_code _ <"$state/$1.run"
}

is_running() { read_run "$1" && ((finished == 0)); }

# finish_run NAME EXIT-CODE REASON [CONTAINER-ID]: records the end of a run, and decides whether another follows.
finish_run() {
  local name=$1 end=${EPOCHREALTIME/./} delay=0
  read_run "$name"
  # As in Kubernetes, the first restart is immediate, and ten minutes of running reset the back-off.
  if [[ -e $state/$name.backoff ]] && ((end - started < 600000000)); then
    delay=$(next_backoff "$(<"$state/$name.backoff")")
  fi
  write_state "$name.backoff" "$delay"
  write_durable_state "$name.run" "$restarts $started $end $2 $3 ${4:--}"
  apply_restart_policy "$name"
}

# Marks a container that has ended as done unless it must restart, and the Pod as finished if nothing is left to run.
apply_restart_policy() {
  local name=$1 other is_init=false has_failed=false
  [[ ! -e $state/$name.new-image ]] || return 0
  read_run "$name"
  [[ " ${init_containers[*]} " != *" $name "* ]] || is_init=true
  if ((exit_code != 0)) || [[ -e $state/$name.interrupted ]]; then has_failed=true; fi
  if [[ $restart_policy != Never ]]; then
    ! "$has_failed" || return 0
    "$is_init" || [[ $restart_policy == OnFailure ]] || return 0
  fi
  # This comes first, because the next container starts as soon as an init container is done.
  if "$is_init" && "$has_failed"; then write_durable_state finished ""; fi
  if "$has_failed"; then
    write_durable_state "$name.done" failed
  else
    write_durable_state "$name.done" succeeded
  fi
  for other in "${main_containers[@]}"; do [[ -e $state/$other.done ]] || return 0; done
  write_durable_state finished ""
}
