# shellcheck shell=bash
# The settings that the store renders for a Pod. Only ShellCheck reads this file, so that it can
# tell a setting from a misspelled variable.

# pod.conf, from sandbox-settings.ts
pod=shop_web
runtime=podman
pause_image=""
restart_policy=Always
grace_seconds=30
uses_host_network=false
fs_group=""
fs_group_policy=Always
init_containers=(prepare)
main_containers=(server)
claims=(shop_data)
sandbox_options=(--hostname=web)

# container-NAME.conf, from container-settings.ts
problem=""
is_init=false
init_containers_before=(prepare)
image=nginx:1.29
qualified_image=docker.io/library/nginx:1.29
pull_policy=IfNotPresent
run_as_user=""
run_as_group=""
must_not_be_root=false
working_directory=""
falls_back_to_logs=false
mounts_shared_memory=true
options=(--read-only)
arguments=(nginx)
environment=(MODE=test)
