/** Debian's podman and docker, unpacked and not installed: a tree that a machine has over its own. */

import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cacheDirectory, withDirectoryLock } from "../servers/cache-directory.ts";
import { mustRun, runProgram } from "../servers/run-program.ts";

/** podman, docker and what they need beyond a minimal Debian, and busybox, of which an image is made. */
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
 * runc, because crun raises a limit that only the machine's own root may raise. No limit of processes, because a machine
 * whose controllers are those of the first version of control groups has none to set.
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

/** Makes the image \`localhost/busybox:1\`, which sleeps, without a registry. Its argument is the runtime. */
const imageScript = `#!/bin/sh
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

/** The path of the tree, which is made once and kept where servers are. Throws an Error where apt cannot have the packages. */
export async function podmanTree(environment: NodeJS.ProcessEnv = process.env): Promise<string> {
  const place = join(cacheDirectory(environment), "podman-debian");
  const tree = join(place, "tree-2");
  await withDirectoryLock(place, async () => {
    if (existsSync(tree)) return;
    const fresh = await mkdtemp(join(place, "unfinished-"));
    try {
      await unpack(fresh);
      await rename(join(fresh, "tree"), tree);
    } finally {
      await rm(fresh, { recursive: true, force: true });
    }
  });
  return tree;
}

async function unpack(place: string): Promise<void> {
  const download = ["download", ...packages];
  const options = { cwd: place, timeoutMs: 300_000 };
  // The lists of a new machine are empty, and those of an old one name what is there no more.
  if ((await runProgram("apt-get", download, options)).code !== 0) {
    await mustRun("apt-get", ["update"], options);
    await mustRun("apt-get", download, options);
  }
  const tree = join(place, "tree");
  for (const name of await readdir(place))
    if (name.endsWith(".deb")) await mustRun("dpkg-deb", ["--extract", join(place, name), tree]);
  // In the machine these are links into /usr.
  for (const name of ["bin", "sbin", "lib"]) {
    if (!existsSync(join(tree, name))) continue;
    await cp(join(tree, name), join(tree, "usr", name), { recursive: true });
    await rm(join(tree, name), { recursive: true });
  }
  for (const name of ["iptables", "ip6tables"]) {
    await rm(join(tree, "usr/sbin", name), { force: true });
    await symlink("xtables-nft-multi", join(tree, "usr/sbin", name));
  }
  // Debian's units want a group that its installation makes, load kernel modules and raise limits.
  for (const name of ["docker.socket", "containerd.service"])
    await rm(join(tree, "usr/lib/systemd/system", name));
  await writeFile(join(tree, "usr/lib/systemd/system/docker.service"), dockerUnit);
  await mkdir(join(tree, "etc/containers"), { recursive: true });
  await writeFile(join(tree, "etc/containers/containers.conf"), configuration);
  await writeFile(join(tree, "usr/bin/make-busybox-image"), imageScript, { mode: 0o755 });
}
