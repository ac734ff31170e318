/**
 * A machine on which `kubeadm init` can run a node. It has no route out, and its kubelet cannot
 * change the host's kernel settings or control groups.
 */

import { realpathSync } from "node:fs";
import { dirname } from "node:path";
import type { FoundServer } from "../servers/find-server.ts";
import { startSystemd, type SystemdMachine } from "../systemd/start-systemd.ts";

const nodeAddress = "10.99.0.1";

/**
 * What kubeadm needs to know about the machine. It continues a file that ends in a
 * ClusterConfiguration.
 */
export const nodeMachineConfiguration: string = `imageRepository: localhost
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: ${nodeAddress} }
nodeRegistration:
  imagePullPolicy: Never
  taints: []
  ignorePreflightErrors: [SystemVerification]
skipPhases: [addon]
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: [none]
failSwapOn: false
featureGates: { KubeletInUserNamespace: true }
localStorageCapacityIsolation: false
makeIPTablesUtilChains: false
oomScoreAdj: 0
`;

/** Arguments: the directory of Kubernetes' programs, and their version. */
const setupScript = `
set -eu
programs=$1 version=$2
ln -sf "$programs/kubeadm" "$programs/kubelet" /usr/bin/

# kubeadm looks for a default route. This bridge has no ports, so the route leads nowhere.
hostname node
printf '127.0.0.1 localhost\\n${nodeAddress} node\\n' >/etc/hosts
: >/etc/resolv.conf
ip link add node type bridge
ip address add ${nodeAddress}/24 dev node
ip link set node up
ip route add default via 10.99.0.2
echo 1 >/proc/sys/net/ipv4/ip_forward

mkdir -p /var/lib/kubelet /etc/containerd /etc/cni/net.d
mount -t tmpfs kubelet /var/lib/kubelet
ln -s null /dev/kmsg
# The kubelet insists on these values. The real settings belong to the host, and stay read-only.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \\
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp)
  echo "\${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/\${setting%=*}"
done

rm -f /etc/containerd/config.toml /etc/cni/net.d/*
cat >/etc/containerd/config.toml <<END
version = 2
root = "/var/lib/containers/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/busybox:1"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
END
cat >/etc/cni/net.d/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
  {"type": "bridge", "isGateway": true, "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}
]}
END
systemd-run --unit containerd --service-type notify --property Delegate=yes containerd

cat >/etc/systemd/system/kubelet.service <<END
[Service]
ExecStart=kubelet --kubeconfig /etc/kubernetes/kubelet.conf --config /var/lib/kubelet/config.yaml \\
  --node-ip ${nodeAddress} --enforce-node-allocatable=
Restart=always
RestartSec=1
END
systemctl daemon-reload

# The three servers share one image, with the libraries that they need.
servers="kube-apiserver kube-controller-manager kube-scheduler"
libraries=$(ldd "$programs/kube-apiserver" | grep -o '/[^ ]*' || true)
tar --create --dereference --directory "$programs" $servers $libraries /lib*/ld-linux* |
  podman import --change ENV=PATH=/ - localhost/servers:1
for image in busybox servers; do
  podman save "localhost/$image:1" | ctr --namespace k8s.io images import -
done
podman rmi localhost/servers:1
for name in $servers; do
  ctr --namespace k8s.io images tag localhost/servers:1 "localhost/$name:v$version"
done
`;

/**
 * Boots a machine with containerd, kubeadm, a kubelet's unit, and the control plane's images.
 *
 * @param kubeadm The kubelet and the control plane's programs must be in its directory.
 * @param shared Further directories that the machine must see.
 */
export async function startNodeMachine(
  kubeadm: FoundServer,
  shared: readonly string[],
): Promise<SystemdMachine> {
  const programs = dirname(realpathSync(kubeadm.path));
  const machine = await startSystemd({
    podman: true,
    current: false,
    shared: [dirname(programs), ...shared],
  });
  const { code, complaint } = await machine.run(
    "sh",
    "-c",
    setupScript,
    "sh",
    programs,
    kubeadm.version,
  );
  if (code === 0) return machine;
  await machine.close();
  throw new Error(`the machine cannot be set up as a node: ${complaint}`);
}
