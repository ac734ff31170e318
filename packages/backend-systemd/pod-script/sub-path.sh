# shellcheck shell=bash
# Functions for paths inside a volume. On failure, each prints what is wrong.
#
# A running container can put a link to the host's files in the place of any directory, at any time. So these functions
# enter a directory, check where they are, and then use only names in it. Those in parentheses run in a subshell.

# check_inside VOLUME PATH [FULL-PATH]
check_inside() {
  local volume target
  volume=$(realpath -e "$1") && target=$(realpath -m "${3:-$1/$2}") || return 1
  [[ $target/ != "${volume%/}"/* ]] || return 0
  echo "the path $2 is a link that leaves its volume"
  return 1
}

# enter VOLUME DIRECTORY
enter() { cd -P "$2" && check_inside "$1" "$2" /proc/self/cwd; }

# enter_new VOLUME PATH: also creates the missing directories, with the mode of the volume.
enter_new() {
  local mode part parts
  mode=$(stat -c %a "$1/") && cd -P "$1" || return 1
  IFS=/ read -r -d "" -a parts < <(printf '%s\0' "$2")
  for part in "${parts[@]}"; do
    [[ -e ./$part ]] || mkdir -m "$mode" "./$part" || return 1
    enter "$1" "./$part" || return 1
  done
}

# make_sub_path VOLUME PATH IS-CLAIM. A claim's device has not been given to the fsGroup, so a new directory is.
make_sub_path() (
  check_inside "$1" "$2" || return 1
  [[ ! -e $1/$2 ]] || return 0
  enter_new "$1" "$2" || return 1
  if "$3" && [[ -n $fs_group ]]; then chgrp "+$fs_group" . && chmod g+rwxs .; fi
  # A share may not let root do that.
  return 0
)

# make_mount_point VOLUME PATH SOURCE
make_mount_point() (
  check_inside "$1" "$2" || return 1
  [[ ! -e $1/$2 ]] || return 0
  if [[ -d $3 ]]; then
    enter_new "$1" "$2"
  else
    enter_new "$1" "$(dirname "./$2")" && set -o noclobber && : >"./${2##*/}"
  fi
)

# pin_sub_path VOLUME SOURCE: the runtime would follow the path again, so it gets a mount of what was checked.
# That mount is outside the Pod's directory, whose removal must not reach a claim's files.
pin_sub_path() {
  local index pin
  for index in "${!options[@]}"; do
    [[ ${options[index]} == "--volume=$2:"* ]] || continue
    pin=/run/engenho/sub-paths/$container/$index
    (umask 77 && mkdir -p "${pin%/*}") && mount_inside "$1" "$2" "$pin" || return 1
    options[index]=--volume=$pin:${options[index]#"--volume=$2:"}
  done
}

# mount_inside VOLUME SOURCE MOUNT-POINT
mount_inside() (
  local source
  source=$(realpath -e "$2") || return 1
  if [[ -d $source ]]; then
    # As a slave, it passes no unmount on to the volume.
    enter "$1" "$source" && mkdir "$3" && mount --no-canonicalize --rbind --make-rslave /proc/self/cwd "$3"
    return
  fi
  enter "$1" "${source%/*}/" && : >"$3" && mount --no-canonicalize --bind "/proc/self/cwd/${source##*/}" "$3" || return 1
  # Unlike mount, stat does not follow a link.
  [[ $(stat -c %d:%i "./${source##*/}") != "$(stat -c %d:%i "$3")" ]] || return 0
  echo "the file was replaced while it was mounted"
  return 1
)

unpin_sub_paths() {
  local pin pins=/run/engenho/sub-paths/$container
  [[ -d $pins ]] || return 0
  for pin in "$pins"/*; do
    # The script may have been killed before the mount became a slave.
    mount --make-rslave "$pin" 2>/dev/null && umount --lazy "$pin"
    rm -fd "$pin"
  done
  rmdir "$pins"
}
