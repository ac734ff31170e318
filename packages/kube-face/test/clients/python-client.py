"""Creates, watches, patches and deletes objects with the official client, and prints what it saw as JSON."""

import json

from kubernetes import client, config, watch

config.load_kube_config()
core = client.CoreV1Api()
seen = {}

core.create_namespaced_config_map("default", {"metadata": {"name": "a"}, "data": {"n": "1"}})
version = core.list_namespaced_config_map("default").metadata.resource_version
seen["patched"] = core.patch_namespaced_config_map("a", "default", {"data": {"n": "2"}}).data
core.delete_namespaced_config_map("a", "default")

seen["events"] = []
watcher = watch.Watch()
for event in watcher.stream(core.list_namespaced_config_map, "default", resource_version=version):
    seen["events"].append([event["type"], event["object"].metadata.name])
    if event["type"] == "DELETED":
        watcher.stop()

containers = [{"name": "web", "image": "web:1"}]
core.create_namespaced_pod("default", {"metadata": {"name": "pod"}, "spec": {"containers": containers}})
seen["deletedPod"] = core.delete_namespaced_pod("pod", "default").spec.containers[0].image

core.create_namespaced_service("default", {"metadata": {"name": "web"}, "spec": {"ports": [{"port": 80}]}})
seen["deletedService"] = core.delete_namespaced_service("web", "default").spec.ports[0].port

print(json.dumps(seen))
