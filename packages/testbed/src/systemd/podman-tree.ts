/**
 * Debian's podman and docker, extracted into a directory that is added to a test machine. Nothing
 * is installed on the host.
 */

import { existsSync } from "node:fs";
import { cp, mkdir, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { mustRun, runProgram } from "../servers/run-program.ts";
import { cachedTree } from "../debian/cached-tree.ts";

/** podman, docker, their dependencies beyond a minimal Debian, and busybox for the test image. */
const packages = [
  "podman",
  "docker.io",
  "busybox-static",
  "catatonit",
  "conmon",
  "containerd",
  "containernetworking-plugins",
  "golang-github-containers-common",
  "golang-github-containers-image",
  "iptables",
  "libgpgme11",
  "libip6tc2",
  "libnetfilter-conntrack3",
  "libnfnetlink0",
  "libnftnl11",
  "libsubid4",
  "libyajl2",
  "runc",
  "tini",
];

/**
 * Uses runc, because crun raises a limit that only the host's root may raise. Sets no process
 * limit, because that controller is unavailable if the host uses cgroup v1 controllers.
 */
const configuration = `[containers]
pids_limit=0
[engine]
runtime="runc"
`;

const dockerUnit = `[Service]
Type=notify
ExecStart=/usr/sbin/dockerd --data-root=/var/lib/containers/docker --group=root
Delegate=yes
KillMode=mixed
`;

/**
 * Builds the image `localhost/busybox:1`, whose default command sleeps, without a registry. Its
 * argument is the runtime.
 */
export const imageScript: string = `#!/bin/sh
set -e
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"
mkdir bin tmp etc proc sys dev
cp /bin/busybox bin/
for name in $(bin/busybox --list); do [ "$name" = busybox ] || ln -s busybox "bin/$name"; done
echo root:x:0:0::/:/bin/sh >etc/passwd
tar -c . | "$1" import --change 'CMD ["/bin/sleep", "1000d"]' - localhost/busybox:1
`;

/**
 * Returns the path of the directory, which is created once and cached. Throws an Error if apt
 * cannot download the packages.
 */
export function podmanTree(): Promise<string> {
  return cachedTree("podman-debian", "tree-2", unpack);
}

async function unpack(tree: string, place: string): Promise<void> {
  const download = ["download", ...packages];
  const options = { cwd: place, timeoutMs: 300_000 };
  // apt's package lists are empty on a new machine, and can be out of date on an old one.
  if ((await runProgram("apt-get", download, options)).code !== 0) {
    await mustRun("apt-get", ["update"], options);
    await mustRun("apt-get", download, options);
  }
  for (const name of await readdir(place))
    if (name.endsWith(".deb")) await mustRun("dpkg-deb", ["--extract", join(place, name), tree]);
  // In the test machine, these directories are links into /usr.
  for (const name of ["bin", "sbin", "lib"]) {
    if (!existsSync(join(tree, name))) continue;
    await cp(join(tree, name), join(tree, "usr", name), { recursive: true });
    await rm(join(tree, name), { recursive: true });
  }
  for (const name of ["iptables", "ip6tables"]) {
    await rm(join(tree, "usr/sbin", name), { force: true });
    await symlink("xtables-nft-multi", join(tree, "usr/sbin", name));
  }
  // Replace Debian's units: they need a group that the package's installer creates, load kernel
  // modules and raise limits.
  for (const name of ["docker.socket", "containerd.service"])
    await rm(join(tree, "usr/lib/systemd/system", name));
  await writeFile(join(tree, "usr/lib/systemd/system/docker.service"), dockerUnit);
  await mkdir(join(tree, "etc/containers"), { recursive: true });
  await writeFile(join(tree, "etc/containers/containers.conf"), configuration);
  await writeFile(join(tree, "usr/bin/make-busybox-image"), imageScript, { mode: 0o755 });
}
