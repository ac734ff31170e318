# shellcheck shell=bash
# Keeps a prune from removing the volumes of the Pod's claims. The class ClaimHolder describes the mark, and removes the holder.

# The store's command for a Pod without a holder. It creates no volume.
hold_claims() { locked hold_existing_volumes; }

hold_existing_volumes() {
  local existing volume volumes=()
  existing=$("$runtime" volume ls --quiet) || return 1
  for volume in "${claims[@]}"; do
    if grep -qxF "$volume" <<<"$existing"; then volumes+=("$volume"); fi
  done
  hold_volumes "${volumes[@]}"
}

# hold_volumes VOLUME...
hold_volumes() {
  local mark=${data%/*/*}/held-claims/$pod volume mounts=() held="" witness=""
  [[ ! -e $mark ]] || { read -r _ && read -r held && read -r witness; } <"$mark"
  [[ $held != "$*" || ! -e $witness ]] || return 0
  for volume; do mounts+=(--volume="$volume:/claims/$volume:ro,nocopy"); done
  mkdir -p "${mark%/*}" && echo "$runtime" >"$mark" || return 1
  witness=$("create_${runtime}_holder" "${pod}__claims" "${mounts[@]}") && printf '%s\n' "$*" "$witness" >>"$mark"
}

# A prune spares a pod that has never started, but not a bare container. In the Pod's own pod, the infra container would
# pass its mounts on, and any other would make it "Degraded".
create_podman_holder() {
  podman pod create --replace --name="$1" --infra-name="$1_infra" --network=none --share-parent=false "${@:2}" >/dev/null &&
    podman container inspect --format '{{.StaticDir}}' "$1_infra"
}

create_docker_holder() {
  local id
  docker rm --force "$1" >/dev/null 2>&1
  id=$(docker create --name="$1" --network=none "${@:2}" "$pause_image") &&
    docker info --format "{{.DockerRootDir}}/containers/$id"
}
