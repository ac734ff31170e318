/** A root directory with a current systemd and podman, extracted from Debian's next release. */

import { existsSync } from "node:fs";
import { copyFile, mkdir, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cachedTree } from "../debian/cached-tree.ts";
import { extractPackages } from "../debian/extract-packages.ts";
import { mustRun } from "../servers/run-program.ts";
import { imageScript } from "./podman-tree.ts";

/** The first release with systemd 258 or later, which removed settings that earlier ones have. */
const suite = "forky";

/** apt adds their dependencies, except for the essential packages, which are listed here. */
const packages = [
  "base-files",
  "base-passwd",
  "bash",
  "bsdutils",
  "busybox-static",
  "catatonit",
  "coreutils",
  "dash",
  "dbus",
  "dbus-user-session",
  "findutils",
  "grep",
  "hostname",
  "iproute2",
  "libc-bin",
  "libpam-systemd",
  // For Node, which tests run inside the machine.
  "libstdc++6",
  "mawk",
  "mount",
  "nftables",
  "openssl",
  "podman",
  "runc",
  "sed",
  "systemd",
  "tar",
  "util-linux",
];

/** What the packages' installers would create, and the machine's settings. */
const files: Readonly<Record<string, string>> = {
  "etc/hosts": "127.0.0.1 localhost\n",
  "etc/resolv.conf": "",
  // Without an ID, systemd takes this for a first boot, and enables every service.
  "etc/machine-id": "0123456789abcdef0123456789abcdef\n",
  "etc/pam.d/other": "auth required pam_deny.so\n",
  "etc/pam.d/systemd-user": "account required pam_permit.so\nsession optional pam_systemd.so\n",
  // crun raises a limit that only the host's root may raise.
  "etc/containers/containers.conf": '[engine]\nruntime="runc"\n',
};

/**
 * Returns the path of the directory, which is created once and cached. Throws an Error if apt
 * fails.
 */
export function currentTree(): Promise<string> {
  return cachedTree(`systemd-debian-${suite}`, "tree-3", async (tree, scratch) => {
    await extractPackages({ suite, names: packages, withDependencies: true }, tree, scratch);
    await configure(tree);
  });
}

async function configure(tree: string): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(tree, path)), { recursive: true });
    await rm(join(tree, path), { force: true });
    await writeFile(join(tree, path), text);
  }
  for (const name of ["passwd", "group"])
    await copyFile(join(tree, `usr/share/base-passwd/${name}.master`), join(tree, "etc", name));
  await mustRun("chroot", [tree, "systemd-sysusers"]);
  if (!existsSync(join(tree, "usr/bin/awk"))) await symlink("mawk", join(tree, "usr/bin/awk"));
  await writeFile(join(tree, "usr/bin/make-busybox-image"), imageScript, { mode: 0o755 });
}
