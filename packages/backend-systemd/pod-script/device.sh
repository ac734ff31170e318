# shellcheck shell=bash
# Functions for a claim whose volume is on a device or a share. A runtime mounts it only for a container that names it,
# which a subPath does not. They take the arguments LINK VOLUME, from each_claim, and print what is wrong.

prepare_claim() {
  is_on_device "$2" || return 0
  locked mount_claim "$1" "$2" || return 1
  has_hidden_files "$1" || return 0
  echo "the volume $2 has files on the host's own disk, which its device hides: to move them to the device, run" \
    "bash $0 move-hidden-files $name"
  return 1
}

is_on_device() {
  local format='{{if or (ne .Driver "local") (index .Options "device")}}device{{end}}'
  [[ $("$runtime" volume inspect --format "$format" "$1" 2>/dev/null) == device ]]
}

# The volume stays mounted until the sandbox is removed. The runtime counts its users, so each Pod mounts it once.
mount_claim() {
  local mark=/run/engenho/claims/$pod/$2
  if [[ -e $mark ]] && mountpoint -q "$1/"; then return 0; fi
  if [[ $runtime == podman ]]; then
    podman volume mount "$2" >/dev/null || return 1
  else
    docker rm --force "${pod}__mount_$2" >/dev/null 2>&1
    docker run --detach --name="${pod}__mount_$2" --network=none --volume="$2:/claim:nocopy" "$pause_image" >/dev/null || return 1
  fi
  mkdir -p "${mark%/*}" && : >"$mark"
}

unmount_claims() {
  local mark marks=/run/engenho/claims/$pod
  [[ -d $marks ]] || return 0
  for mark in "$marks"/*; do
    rm "$mark" || continue
    if [[ $runtime == podman ]]; then
      podman volume unmount "${mark##*/}" >/dev/null
    else
      docker rm --force "${pod}__mount_${mark##*/}" >/dev/null 2>&1
    fi
  done
  rmdir "$marks"
}

# below_mount LINK COMMAND...: runs the command in the directory that the device covers. A bind mount leaves out the
# mounts below its source, and this one ends with its namespace.
below_mount() {
  local directory
  directory=$(realpath -e "$1") || return 1
  # shellcheck disable=SC2016 # The inner shell expands its arguments.
  unshare --mount bash -c 'mount --bind "${1%/*}" "$2" && cd "$2/${1##*/}" && exec "${@:3}"' bash "$directory" "$state" "${@:2}"
}

# Directories and empty files may be mere mount points.
has_hidden_files() {
  mountpoint -q "$1/" && [[ -n $(below_mount "$1" find . ! -type d ! -empty -print -quit) ]]
}

# The command that prepare_claim names.
move_hidden_files() {
  local status=0
  each_claim move_to_device || status=1
  systemctl is-active --quiet "$pod.service" || unmount_claims
  return "$status"
}

move_to_device() {
  local entries=(find . -mindepth 1 -maxdepth 1)
  is_on_device "$2" || return 0
  locked mount_claim "$1" "$2" || return 1
  has_hidden_files "$1" || return 0
  if grep -qsF "/$2/_data/" /proc/[0-9]*/mountinfo; then
    echo "a running container still uses the hidden files of $2: stop its Pod with systemctl stop, and repeat this command"
    return 1
  fi
  expect_no_shared_path "$1" "$2" || return 1
  below_mount "$1" "${entries[@]}" -exec cp --archive --target-directory="$1/" {} + &&
    sync --file-system "$1/" && below_mount "$1" find . -mindepth 1 -delete
}

# Only the user knows which of two versions is right, and a mixture of two data directories is neither.
expect_no_shared_path() {
  local path
  while IFS= read -r -d '' path; do
    [[ -e $1/$path || -L $1/$path ]] || continue
    echo "the device of $2 already has $path, so its hidden files were not moved: rename it on the device, with all" \
      "files that belong to it, such as a database's whole directory, and repeat this command"
    return 1
  done < <(below_mount "$1" find . ! -type d -printf '%P\0')
  wait "$!"
}
