# shellcheck shell=bash
# Functions that prepare volumes and mounts. On failure, each prints what is wrong.

# Gives a volume to the Pod's fsGroup. Links are not followed.
apply_fs_group() {
  [[ -n $fs_group ]] || return 0
  if [[ $fs_group_policy == OnRootMismatch && -g $1 && $(stat -c %g "$1") == "$fs_group" ]]; then return 0; fi
  chgrp -hR "+$fs_group" "$1" && chmod -R ug+rwX "$1" && find "$1" -type d -exec chmod g+s {} +
}

make_empty_directory() {
  [[ -d $1 ]] || { mkdir -m 777 "$1" && apply_fs_group "$1"; }
}

# mount_memory PATH BYTES, where 0 selects the kernel's default size.
mount_memory() {
  local options=mode=777
  (($2 == 0)) || options+=,size=$2
  mkdir -p "$1" && { mountpoint -q "$1" || mount -t tmpfs -o "$options" tmpfs "$1"; } && apply_fs_group "$1"
}

unmount_memory() {
  local volume
  for volume in "$data"/_volumes/*; do
    if [[ ! -L $volume ]] && mountpoint -q "$volume"; then umount --lazy "$volume"; fi
  done
}

# link_claim LINK VOLUME IS-READ-ONLY: creates the named volume at its first use. Nothing here ever removes it.
# Adds to claim_mounts the option with which docker's pause container uses it, because a prune of containers removes the holder.
link_claim() {
  local directory options=()
  # The mark of a volume that still needs its mode. It must outlive a Pod that is deleted meanwhile.
  local unfinished=${data%/*/*}/new-claims/$2
  # Without an explicit owner, podman resets the volume's owner and mode at its first mount.
  [[ $runtime == docker ]] || options=(--opt "o=uid=0,gid=0")
  if ! "$runtime" volume inspect "$2" >/dev/null 2>&1; then
    mkdir -p "${unfinished%/*}" && : >"$unfinished" && sync "${unfinished%/*}" || return 1
    # This fails if another Pod has just created it.
    "$runtime" volume create "${options[@]}" "$2" >/dev/null
  fi
  directory=$("$runtime" volume inspect --format '{{.Mountpoint}}' "$2") && ln -sfnT "$directory" "$1" || return 1
  if [[ -e $unfinished ]]; then
    chmod 777 "$directory" && sync "$directory" && rm -f "$unfinished" || return 1
  fi
  # docker prunes only plain volumes. For any other, the pause container would mount a device over a subPath's files.
  if [[ $runtime == docker && $(docker volume inspect --format '{{.Driver}} {{len .Options}}' "$2") == "local 0" ]]; then
    claim_mounts+=(--volume="$2:/claims/${1##*/}:ro,nocopy")
  fi
  "$3" || apply_fs_group "$directory"
}

# check_host_path PATH TYPE
check_host_path() {
  case $2 in
    "") [[ -e $1 ]] || mkdir -p "$1" ;;
    DirectoryOrCreate) mkdir -p "$1" ;;
    FileOrCreate) if [[ -e $1 ]]; then [[ -f $1 ]]; else : >>"$1"; fi ;;
    Directory) [[ -d $1 ]] ;;
    File) [[ -f $1 ]] ;;
    Socket) [[ -S $1 ]] ;;
    CharDevice) [[ -c $1 ]] ;;
    BlockDevice) [[ -b $1 ]] ;;
  esac && return 0
  [[ -z $2 ]] || echo "hostPath type check failed: $1 is not a ${2%OrCreate}"
  return 1
}
